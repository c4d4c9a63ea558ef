package core_test

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// constructorsByType returns the functions that go doc lists under each type of the package in a folder.
func constructorsByType(t *testing.T, folder string) map[string][]string {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(folder, "*.go"))
	require.NoError(t, err)
	positions := token.NewFileSet()
	var files []*ast.File
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") {
			file, err := parser.ParseFile(positions, name, nil, 0)
			require.NoError(t, err)
			files = append(files, file)
		}
	}
	documented, err := doc.NewFromFiles(positions, files, folder, doc.AllDecls) // the mode of go doc
	require.NoError(t, err)
	constructors := map[string][]string{}
	for _, each := range documented.Types {
		for _, function := range each.Funcs {
			constructors[each.Name] = append(constructors[each.Name], function.Name)
		}
	}
	return constructors
}

// If a struct embeds error, go/doc takes error for a type of the package. A function that returns (*T, error) then seems to
// make two types, and is listed under neither.
func TestGoDocListsConstructorsUnderTheirTypes(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ folder, typeName, constructor string }{
		{".", "Cluster", "NewCluster"},
		{".", "Node", "NewNode"},
		{"history", "History", "New"},
		{"script", "File", "Parse"},
		{"script", "Runner", "NewRunner"},
	} {
		require.Contains(t, constructorsByType(t, row.folder)[row.typeName], row.constructor, row.folder)
	}
}
