package dist

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHashedName(t *testing.T) {
	t.Parallel()
	const hash = "2c26b46b68ff" // of foo
	for source, want := range map[string]string{
		"style.css":         "style." + hash + ".css",
		"scripts/a_b.txt":   "scripts/a_b." + hash + ".txt",
		"archive.tar.json":  "archive.tar." + hash + ".json",
		"glassraft.wasm":    "glassraft." + hash + ".wasm",
		"folder.x/file.txt": "folder.x/file." + hash + ".txt",
	} {
		got := hashedName(source, []byte("foo"))
		require.Equal(t, want, got)
		for _, suffix := range []string{"", BrotliSuffix, GzipSuffix} {
			require.True(t, IsHashed(got+suffix))
			require.False(t, IsHashed(source+suffix))
		}
	}
	require.NotEqual(t, hashedName("a.js", []byte("foo")), hashedName("a.js", []byte("bar")))
}
