package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// featuresOf returns the features of a package with the given path and source.
func featuresOf(t *testing.T, path, source string) []string {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "p.go", "package p\n"+source, 0)
	require.NoError(t, err)
	config := types.Config{IgnoreFuncBodies: true}
	pkg, err := config.Check(path, files, []*ast.File{file}, nil)
	require.NoError(t, err)
	return features([]*types.Package{pkg})
}

func TestWhatAReleaseExportedStays(t *testing.T) {
	t.Parallel()
	const (
		node     = "type N struct{}; "
		embedded = "type e struct{ ID int }; func (e) Do() {}; "
	)
	for name, row := range map[string]struct{ before, after, missing string }{
		"the same":                    {"func Do()", "func Do()", ""},
		"more":                        {"type N struct{ ID int }", "type N struct{ ID, Term int }; func Undo()", ""},
		"other parameter names":       {"func Do(a func(b int))", "func Do(c func(d int))", ""},
		"an alias in a signature":     {"func Do([]byte, any)", "type B = uint8; func Do([]B, interface{})", ""},
		"a receiver becomes a value":  {node + "func (*N) Do()", node + "func (N) Do()", ""},
		"a sealed interface grows":    {"type I interface{ a() }", "type I interface{ a(); B() }", ""},
		"a field is no longer nested": {"type e struct{ ID int }; type N struct{ e }", "type N struct{ ID int }", ""},

		"the package is empty":         {"func Do()", "", "func Do()"},
		"a parameter changes":          {"func Do(...int)", "func Do([]int)", "func Do(...int)"},
		"a result changes":             {"func Do() (int, error)", "func Do() int", "func Do() (int, error)"},
		"a constraint changes":         {"func Do[T any](T) {}", "func Do[T comparable](T) {}", "func Do[T interface{}](T)"},
		"a variable changes":           {"var V chan int", "var V <-chan int", "var V chan int"},
		"a constant's value changes":   {"const C = 1", "const C = 2", "const C untyped int = 1"},
		"a constant gets a type":       {"const C = 1", "const C int = 1", "const C untyped int = 1"},
		"an underlying type changes":   {"type N [2]int", "type N [3]int", "type N [2]int"},
		"an alias becomes a type":      {"type N = int", "type N int", "type N = int"},
		"a field changes":              {"type N struct{ ID int }", "type N struct{ ID string }", "type N struct, ID int"},
		"a field becomes nested":       {"type N struct{ ID int }", embedded + "type N struct{ e }", "type N struct, ID int"},
		"a struct is not comparable":   {node, "type N struct{ f func() }", "type N struct, comparable"},
		"a method is gone":             {node + "func (*N) Do()", node, "method (*N) Do()"},
		"a receiver becomes a pointer": {node + "func (N) Do()", node + "func (*N) Do()", "method (N) Do()"},
		"a promoted method is gone":    {embedded + "type N struct{ e }", "type N struct{ ID int }", "method (N) Do()"},
		"a promoted field is gone":     {embedded + "type N struct{ *e }", node + "func (N) Do()", "type N struct, ID int (promoted)"},
		"an interface grows":           {"type I interface{ A() }", "type I interface{ A(); B() }", "type I interface{A()}"},
		"an interface becomes sealed":  {"type I interface{ A() }", "type I interface{ A(); b() }", "type I interface{A()}"},
		"a sealed interface shrinks":   {"type I interface{ A(); b() }", "type I interface{ b() }", "method (I) A()"},
		"an unexported result shrinks": {embedded + "func New() e", "type e struct{ ID int }; func New() e", "method (e) Do()"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			require.NoError(t, recordRelease(dir, "first", featuresOf(t, "p", row.before)))
			missing, err := missingFeatures(dir, featuresOf(t, "p", row.after))
			require.NoError(t, err)
			if row.missing == "" {
				require.Empty(t, missing)
			} else {
				require.Equal(t, []string{"first.txt: pkg p, " + row.missing}, missing)
			}
		})
	}
}

func TestARecordHasOnlyWhatItsReleaseAdded(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, recordRelease(dir, "first", featuresOf(t, "p", "func Do()")))
	require.NoError(t, recordRelease(dir, "second", featuresOf(t, "p", "var A int; func Do(); func Undo()")))
	require.ErrorIs(t, recordRelease(dir, "second", nil), os.ErrExist)
	text, err := os.ReadFile(filepath.Join(dir, "second.txt"))
	require.NoError(t, err)
	require.Equal(t, "pkg p, func Undo()\npkg p, var A int\n", string(text))
}

func TestAFolderWithoutRecordsIsAnError(t *testing.T) {
	t.Parallel()
	_, err := missingFeatures(t.TempDir(), nil)
	require.Error(t, err)
}

func TestInternalPackagesMayChange(t *testing.T) {
	t.Parallel()
	require.Empty(t, featuresOf(t, "p/internal/q", "func Help()"))
}

func TestRecordsAreSortedAndNameOnlyOurPackages(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("releases/*")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		lines := slices.Collect(strings.Lines(string(text)))
		require.True(t, slices.IsSorted(lines), file)
		for _, line := range lines {
			require.Regexp(t, `^pkg glassraft/`, line, file)
		}
	}
}
