package site

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStylesGetThePrefixesThatSafariNeeds(t *testing.T) {
	t.Parallel()
	styles, err := bundle("style.css", nil, nil)
	require.NoError(t, err)
	require.Contains(t, string(styles), "-webkit-user-select:none")
}

func TestPageAndManualNameTheOldestBrowsers(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"../../web/src/boot.js", "../../docs/hosting.md"} {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for _, browser := range oldestBrowsers {
			require.Contains(t, string(text), " "+browser.Version, name)
		}
	}
}
