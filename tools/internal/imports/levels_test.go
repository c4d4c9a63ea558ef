package imports

import (
	"go/doc/comment"
	"go/parser"
	"go/token"
	"path"
	"strings"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWebAppFollowsItsDocumentedLevels(t *testing.T) {
	suite.FullOnly(t, "loads the module for the browser")
	t.Parallel()
	const webApp = module + "/wasm/" + wildcard
	levels, used := documentedLevels(t), map[string]int{}
	levelOf := func(importPath string) int {
		name := strings.TrimPrefix(relativePath(importPath), "wasm/")
		if path.Base(name) == "draw" {
			name = ".../draw"
		}
		for levels[name] == 0 {
			name = path.Dir(name)
			require.NotEqual(t, ".", name, "wasm/doc.go gives %s no level", importPath)
		}
		used[name] = levels[name]
		return levels[name]
	}
	for _, p := range load(t, browser...) {
		if !matches(webApp, p.Path) {
			continue
		}
		level := levelOf(p.Path)
		for _, imported := range p.Imports {
			if matches(webApp, imported) {
				assert.LessOrEqual(t, levelOf(imported), level, "%s imports %s from a later level", p.Path, imported)
			}
		}
	}
	require.Equal(t, levels, used, "wasm/doc.go lists a package that doesn't exist")
}

// documentedLevels returns the level of each name in the numbered list in wasm/doc.go, whose items read "Title: name, name".
func documentedLevels(t *testing.T) map[string]int {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), root+"/wasm/doc.go", nil, parser.ParseComments)
	require.NoError(t, err)
	levels := map[string]int{}
	for _, block := range new(comment.Parser).Parse(file.Doc.Text()).Content {
		list, isList := block.(*comment.List)
		if !isList {
			continue
		}
		for i, item := range list.Items {
			text := new(comment.Printer).Text(&comment.Doc{Content: item.Content})
			_, names, _ := strings.Cut(string(text), ":")
			for name := range strings.SplitSeq(names, ",") {
				levels[strings.TrimSpace(name)] = i + 1
			}
		}
	}
	return levels
}
