package say_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// No message may list what is “legal”. A script treats an expected error with that wording as one from release 1.7 or
// earlier, and accepts any error in its place.
func TestNoMessageListsWhatIsLegal(t *testing.T) {
	t.Parallel()
	listsWhatIsLegal := regexp.MustCompile(`(?i).*\blegal( is\b| are\b| verbs\b|:).*`)
	module, files := os.DirFS("../.."), 0
	err := fs.WalkDir(module, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isHidden := name != "." && strings.HasPrefix(entry.Name(), ".")
		if entry.IsDir() && (isHidden || entry.Name() == "node_modules") {
			return fs.SkipDir
		}
		isSource := strings.HasSuffix(name, ".go") || strings.HasSuffix(name, ".js")
		if !isSource || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		files++
		source, err := fs.ReadFile(module, name)
		if strings.Contains(string(source), "egal") { // The pattern is slow.
			require.Empty(t, listsWhatIsLegal.FindAllString(string(source), -1), name)
		}
		return err
	})
	require.NoError(t, err)
	require.Greater(t, files, 100)
}
