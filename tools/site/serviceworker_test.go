package site_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site/internal/filetest"
	"glassraft/tools/site/sitetest"
)

// The service worker knows every other file, so that it can keep the whole site and nothing else. A page that it keeps starts at
// once, and needs no first screens. It stores each list only once.
func TestOfflineListsTheWholeSite(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	found := regexp.MustCompile(`BUILD_FILES_default=(\{[^}]*\});.*version="[0-9a-f]{12}"`).FindSubmatch(filetest.Read(t, b.Dir, "offline.js"))
	require.NotNil(t, found)
	listed, want := map[string]string{}, map[string]string{}
	require.NoError(t, json.Unmarshal(found[1], &listed))
	for _, file := range b.Report.Files {
		if file.Name != "offline.js" && !strings.HasPrefix(file.Name, "first/") {
			want[file.Name] = file.SHA256[:12]
		}
	}
	require.Equal(t, want, listed)
}

// Browsers install the page only if they can read its manifest and load its icons.
func TestManifestRefersToWhatIsThere(t *testing.T) {
	t.Parallel()
	b := sitetest.Shared(t)
	var manifest struct {
		StartURL string `json:"start_url"`
		Icons    []struct{ Src, Sizes string }
	}
	require.NoError(t, json.Unmarshal(b.Read(t, "manifest.json"), &manifest))
	require.NotEmpty(t, filetest.Read(t, b.Dir, manifest.StartURL))
	require.Len(t, manifest.Icons, 2)
	for _, icon := range manifest.Icons {
		require.Regexp(t, hashedIcon, icon.Src)
		require.NotEmpty(t, filetest.Read(t, b.Dir, icon.Src), icon.Src)
	}
}

var hashedIcon = regexp.MustCompile(`^icon(-\d+)?\.[0-9a-f]{12}\.(svg|png)$`)
