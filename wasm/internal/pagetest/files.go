package pagetest

import (
	"os"
	"path/filepath"

	"github.com/stretchr/testify/require"
)

// Path converts a file name or pattern that is relative to the repository's root into one that the test can open.
func Path(t require.TestingT, name string) string {
	for folder := "."; ; folder = filepath.Join(folder, "..") {
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil {
			return filepath.Join(folder, name)
		}
		absolute, err := filepath.Abs(folder)
		require.NoError(t, err)
		require.NotEqual(t, filepath.Dir(absolute), absolute, "the test runs outside the repository")
	}
}
