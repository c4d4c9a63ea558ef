package imports

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// calendarNames are the names in package time that depend neither on the wall clock nor on the machine's time zone.
// Unix and Parse are missing because their results can be in the local zone.
var calendarNames = strings.Fields(`Date UTC Time Duration Month Weekday
	January February March April May June July August September October November December`)

// clockUses returns where a file uses more of package time than its calendar. name is the file's name in the results.
func clockUses(files *token.FileSet, file *ast.File, name string) []construct {
	var found []construct
	add := func(node ast.Node, what string) {
		found = append(found, construct{Place: fmt.Sprintf("%s:%d", name, files.Position(node.Pos()).Line), What: what})
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.ImportSpec:
			if node.Path.Value == `"time"` && node.Name != nil {
				add(node, "time under another name")
			}
		case *ast.SelectorExpr:
			if x, ok := node.X.(*ast.Ident); ok && x.Name == "time" && !slices.Contains(calendarNames, node.Sel.Name) {
				add(node, "time."+node.Sel.Name)
			} else if node.Sel.Name == "Local" {
				add(node, "the method Local")
			}
		}
		return true
	})
	return found
}

func TestCalendarRuleBansClocksTimersAndTheLocalZone(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]string{
		`import "time"; var _ = time.Date(2026, time.May, 1, 0, 0, 0, 0, time.UTC).UnixMicro()`: "",
		`import "time"; var _ = time.Now()`:                                                     "time.Now",
		`import "time"; var _ = time.Since`:                                                     "time.Since",
		`import "time"; var _ = time.AfterFunc(1, nil)`:                                         "time.AfterFunc",
		`import "time"; var _ = time.Local`:                                                     "time.Local",
		`import "time"; var _ = time.Unix(0, 0).Day()`:                                          "time.Unix",
		`import "time"; var _ = time.Time{}.Local()`:                                            "the method Local",
		`import clock "time"; var _ = clock.Now()`:                                              "time under another name",
	} {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "p.go", "package p; "+source, 0)
		require.NoError(t, err)
		got := violationsOf([]packageInfo{{
			Path: module + "/core/logs/internal/record", Imports: []string{"time"}, ClockUses: clockUses(files, file, "p.go"),
		}})
		if want == "" {
			require.Empty(t, got, source)
			continue
		}
		require.Len(t, got, 1, source)
		require.Contains(t, got[0], "p.go:1: "+want+": ")
	}
	require.NotEmpty(t, violationsOf([]packageInfo{{Path: module + "/core/logs", Imports: []string{"time"}}}), "only one package has the exception")
}
