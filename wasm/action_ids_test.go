package main

import (
	"go/ast"
	"os"
	"path/filepath"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

// An untyped string converts to action.ID silently, so the compiler would accept a misspelt ID.
func TestActionIDsAreNeverStringLiterals(t *testing.T) {
	suite.FullOnly(t, "type-checks the whole browser program")
	pkgs, err := packages.Load(&packages.Config{
		// With NeedDeps, the imported packages are type-checked from their sources, which is far quicker than compiling them.
		Mode: packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo | packages.NeedImports | packages.NeedDeps,
		Env:  append(os.Environ(), "GOOS=js", "GOARCH=wasm"),
	}, "./...")
	require.NoError(t, err)
	declared := 0
	for _, pkg := range pkgs {
		require.Empty(t, pkg.Errors)
		for expr, typed := range pkg.TypesInfo.Types {
			literal, ok := expr.(*ast.BasicLit)
			if !ok || literal.Value == `""` || typed.Type.String() != "glassraft/wasm/app/action.ID" {
				continue
			}
			at := pkg.Fset.Position(literal.Pos())
			if pkg.Types.Name() == "action" && filepath.Base(at.Filename) == "ids.go" {
				declared++
				continue
			}
			t.Errorf("%v: use the constant of package action instead of %s", at, literal.Value)
		}
	}
	require.Positive(t, declared, "the test must find the literals that declare the IDs")
}
