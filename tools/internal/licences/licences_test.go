package licences_test

import (
	"os"
	"regexp"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/licences"
)

// module returns the folder of a module whose program uses example.org/bare only on Windows.
func module(t *testing.T) string {
	files := fstest.MapFS{}
	for name, text := range map[string]string{
		"go.mod": "module program\ngo 1.27\nrequire (\nexample.org/used v1.2.3\nexample.org/bare v1.0.0\n)\n" +
			"replace example.org/used => ./used\nreplace example.org/bare => ./bare\n",
		"LICENSE":             "our own licence",
		"main.go":             "package main\nimport _ \"example.org/used/part\"\n",
		"main_windows.go":     "package main\nimport _ \"example.org/bare\"\n",
		"used/go.mod":         "module example.org/used\n",
		"used/LICENSE.md":     "the module's licence",
		"used/NOTICE":         "the module's notice",
		"used/part/notice.go": "package part\n",
		"used/part/COPYING":   "the package's licence",
		"used/other/LICENSE":  "the licence of a package that is not used",
		"bare/go.mod":         "module example.org/bare\n",
		"bare/bare.go":        "package bare\n",
	} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, files))
	return root
}

func TestLicencesFollowTheImports(t *testing.T) {
	t.Parallel()
	root := module(t)
	text, err := licences.Collect(t.Context(), root, licences.Program{Package: ".", Env: []string{"GOOS=linux", "GOWORK=off"}})
	require.NoError(t, err)
	require.Equal(t, []string{
		"==== example.org/used v1.2.3: LICENSE.md ====\n\nthe module's licence",
		"==== example.org/used v1.2.3: NOTICE ====\n\nthe module's notice",
		"==== example.org/used v1.2.3: part/COPYING ====\n\nthe package's licence",
	}, regexp.MustCompile(`==== example.*\n\n.*`).FindAllString(string(text), -1))
	require.Contains(t, string(text), "The Go Authors")
	require.NotContains(t, string(text), "our own")
	require.NotContains(t, string(text), root)
}

func TestModuleWithoutALicenceIsRefused(t *testing.T) {
	t.Parallel()
	_, err := licences.Collect(t.Context(), module(t), licences.Program{Package: ".", Env: []string{"GOOS=windows", "GOWORK=off"}})
	require.ErrorContains(t, err, "example.org/bare v1.0.0 has no licence")
}
