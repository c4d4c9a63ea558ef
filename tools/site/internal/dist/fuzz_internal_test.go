package dist

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A build deletes files that build.json names, so no such name may lead out of the folder.
func FuzzReadReport(f *testing.F) {
	sum := strings.Repeat("0a", 32)
	for _, file := range []File{
		{Name: IndexName, Source: IndexName, SHA256: sum},
		{Name: nameWithHash("style.css", sum), Source: "style.css", SHA256: sum},
		{Name: nameWithHash("../style.css", sum), Source: "../style.css", SHA256: sum},
	} {
		text, err := Report{Brotli: 4, Files: []File{file}}.marshal()
		require.NoError(f, err)
		f.Add(string(text))
	}
	f.Fuzz(func(t *testing.T, text string) {
		target := folder{dir: t.TempDir()}
		require.NoError(t, os.WriteFile(target.path(ReportName), []byte(text), 0o600))
		if target.readReport() != nil {
			require.Empty(t, target.last.Files)
			return
		}
		for _, file := range target.last.Files {
			inside, err := filepath.Rel(target.dir, target.path(file.Name))
			require.NoError(t, err)
			require.True(t, filepath.IsLocal(inside) && inside != ".", file.Name)
		}
	})
}
