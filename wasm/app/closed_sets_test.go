package app_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/pagetest"
)

// names returns the names that the predicate picks from the syntax of a file.
func names(t *testing.T, file string, pick func(ast.Node) []ast.Expr) []string {
	t.Helper()
	syntax, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
	require.NoError(t, err)
	var list []string
	for node := range ast.Preorder(syntax) {
		for _, e := range pick(node) {
			list = append(list, strings.Trim(types.ExprString(e), `"`))
		}
	}
	require.NotEmpty(t, list, file)
	return list
}

func receivers(node ast.Node) []ast.Expr {
	if f, is := node.(*ast.FuncDecl); is && f.Recv != nil {
		return []ast.Expr{f.Recv.List[0].Type}
	}
	return nil
}

func cases(node ast.Node) []ast.Expr {
	if c, is := node.(*ast.CaseClause); is {
		return c.List
	}
	return nil
}

// The compiler does not check that a type switch is complete.
func TestEveryMessageAndRequestHasACase(t *testing.T) {
	t.Parallel()
	require.Subset(t, names(t, "update.go", cases), names(t, "messages.go", receivers))
	handled := names(t, "../requests.go", cases)
	for _, request := range names(t, "browser/request.go", receivers) {
		require.Contains(t, handled, "browser."+request)
	}
}

func TestEveryActionIDHasOneActionThatRunsInOneWay(t *testing.T) {
	t.Parallel()
	constants := names(t, "action/ids.go", func(node ast.Node) []ast.Expr {
		if spec, is := node.(*ast.ValueSpec); is {
			return spec.Values
		}
		return nil
	})
	var registered []string
	for _, a := range pagetest.Page(t, 1).Dispatcher.All() {
		registered = append(registered, string(a.ID))
		require.ElementsMatch(t, []bool{true, false}, []bool{a.Commands != nil, a.Do != nil}, a.ID)
	}
	require.ElementsMatch(t, constants, registered)
}
