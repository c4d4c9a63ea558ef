package filetest

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Read returns the contents of a file.
func Read(t *testing.T, dir, name string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	require.NoError(t, err)
	return text
}

// Stat returns the metadata of a file.
func Stat(t *testing.T, dir, name string) os.FileInfo {
	t.Helper()
	info, err := os.Stat(filepath.Join(dir, name))
	require.NoError(t, err)
	return info
}

// Write writes a file, replacing any old one, and creates its folder.
func Write(t *testing.T, dir, name, text string) {
	t.Helper()
	path := filepath.Join(dir, filepath.FromSlash(name))
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
}

// List returns the names of the files below a folder.
func List(t *testing.T, dir string) []string {
	t.Helper()
	var names []string
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			names = append(names, name)
		}
		return err
	}))
	return names
}

// Snapshot describes everything below a folder: short files by their text, long ones by size and hash, links by their
// target.
func Snapshot(t *testing.T, dir string) map[string]string {
	t.Helper()
	contents := make(map[string]string)
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || entry.IsDir():
		case entry.Type() == fs.ModeSymlink:
			var to string
			to, err = os.Readlink(filepath.Join(dir, name))
			contents[name] = "link to " + to
		default:
			text := Read(t, dir, name)
			contents[name] = string(text)
			if len(text) > 100 {
				contents[name] = fmt.Sprintf("%d bytes, %s", len(text), SHA256(text))
			}
		}
		return err
	}))
	return contents
}

// SHA256 returns a hash in hexadecimal.
func SHA256(text []byte) string {
	hash := sha256.Sum256(text)
	return hex.EncodeToString(hash[:])
}
