package main

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

// typeCheck returns a type-checked package p with the given source.
func typeCheck(t *testing.T, source string) *packages.Package {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "p.go", "package p\n"+source, 0)
	require.NoError(t, err)
	config := types.Config{Importer: importer.Default()}
	checked, err := config.Check("glassraft/p", files, []*ast.File{file}, nil)
	require.NoError(t, err)
	return &packages.Package{PkgPath: "glassraft/p", Fset: files, Types: checked}
}

func TestWhatAReleaseExportedStays(t *testing.T) {
	t.Parallel()
	const released = "type Node struct{ ID int }\nfunc Do(n Node) error { return nil }\n"
	dir := t.TempDir()
	require.NoError(t, recordRelease(dir, "first", []*packages.Package{typeCheck(t, released)}))
	for name, row := range map[string]struct {
		source string
		want   []string
	}{
		"the same":             {released, nil},
		"more":                 {"type Node struct{ ID, Term int }\nfunc Do(n Node) error { return nil }\nfunc Undo() {}\n", nil},
		"a function is gone":   {"type Node struct{ ID int }\n", []string{"glassraft/p (first): Do: removed"}},
		"a field changed type": {"type Node struct{ ID string }\nfunc Do(n Node) error { return nil }\n", []string{"glassraft/p (first): Node.ID: changed from int to string"}},
	} {
		got, err := incompatibleChanges(dir, []*packages.Package{typeCheck(t, row.source)})
		require.NoError(t, err)
		require.Equal(t, row.want, got, name)
	}
	got, err := incompatibleChanges(dir, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"glassraft/p (first): package removed"}, got)
	_, err = incompatibleChanges(t.TempDir(), nil)
	require.Error(t, err)
}

func TestInternalPackagesMayChange(t *testing.T) {
	t.Parallel()
	public, internal := typeCheck(t, "func Do() {}\n"), typeCheck(t, "func Help() {}\n")
	internal.PkgPath = "glassraft/p/internal/q"
	dir := t.TempDir()
	require.NoError(t, recordRelease(dir, "first", []*packages.Package{public, internal}))
	got, err := incompatibleChanges(dir, []*packages.Package{public})
	require.NoError(t, err)
	require.Empty(t, got)
}

func TestRecordsNameNoFolderOfAMachine(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("releases/*/*.gz")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		sources := token.NewFileSet()
		_, err := readExportData(file, sources)
		require.NoError(t, err)
		require.Greater(t, sources.Base(), 1, file)
		for source := range sources.Iterate {
			require.False(t, filepath.IsAbs(source.Name()), "%s names %s", file, source.Name())
		}
	}
}
