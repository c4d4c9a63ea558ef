package imports

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// packageInfo is what the rules need to know about a package.
type packageInfo struct {
	Path       string   // import path
	Imports    []string // of its non-test files
	Constructs []construct
	ClockUses  []construct // see clockUses
}

// construct is a place where a package uses goroutines, channels or the clock.
type construct struct {
	Place string // file:line, relative to the module
	What  string // such as "go statement"
}

// violationsOf returns the packages' violations of the rules, one line each, sorted.
func violationsOf(pkgs []packageInfo) []string {
	var found []string
	for _, pkg := range pkgs {
		name := relativePath(pkg.Path)
		row := slices.IndexFunc(rules, func(r rule) bool { return matches(r.packages, name) })
		if row < 0 {
			found = append(found, fmt.Sprintf("%s: no rule for this package: add a row to the table in tools/internal/imports/rules_test.go", name))
			continue
		}
		found = append(found, rules[row].violations(name, pkg)...)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func (r rule) violations(name string, pkg packageInfo) []string {
	var found []string
	for _, path := range pkg.Imports {
		if problem := r.checkImport(path); problem != "" {
			found = append(found, fmt.Sprintf("%s: imports %s: %s", name, path, problem))
		}
	}
	if r.calendar {
		for _, c := range pkg.ClockUses {
			found = append(found, fmt.Sprintf("%s: %s: %s: of package time it may use only the calendar, in UTC", name, c.Place, c.What))
		}
	}
	if r.pure && !r.goroutines {
		for _, c := range pkg.Constructs {
			found = append(found, fmt.Sprintf("%s: %s: %s: the engine does one thing at a time", name, c.Place, c.What))
		}
	}
	return found
}

// checkImport returns why the package may not import path, or "" if it may.
func (r rule) checkImport(path string) string {
	switch {
	case path == browserAPI && !r.browser:
		return "only wasm talks to the browser"
	case path == "unsafe" && !r.unsafe:
		return "only core/internal/raftstate may bypass the type system"
	case isInModule(path):
		if !matchesAny(r.inside, relativePath(path)) && (!matches(everywhere, relativePath(path)) || r.packages == "memstore" || r.packages == "fsm") {
			return "not among what it may import of this module: " + joinPatterns(r.inside)
		}
	case isStandard(path):
		if r.pure {
			return r.checkPureImport(path)
		}
	case !matchesAny(r.outside, path):
		return "not among what it may import of other modules: " + joinPatterns(r.outside)
	}
	return ""
}

func (r rule) checkPureImport(path string) string {
	if path == "sync" && r.locks || path == "runtime" && r.stacks || path == "time" && r.calendar {
		return ""
	}
	for _, f := range forbidden {
		if matches(f.packages, path) {
			return f.because
		}
	}
	return ""
}

// matches reports whether the path equals the pattern or, if the pattern ends in "...", lies below it.
func matches(pattern, path string) bool {
	if pattern == wildcard {
		return true
	}
	if folder, ok := strings.CutSuffix(pattern, "/"+wildcard); ok {
		return path == folder || strings.HasPrefix(path, folder+"/")
	}
	return path == pattern
}

func matchesAny(patterns []string, path string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, path) })
}

func isInModule(path string) bool { return matches(module+"/...", path) }

// relativePath returns a package's path relative to the module.
func relativePath(path string) string { return strings.TrimPrefix(path, module+"/") }

// isStandard reports whether a path belongs to the standard library: its first element is not a host name.
func isStandard(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return !strings.Contains(first, ".")
}

func joinPatterns(patterns []string) string {
	if len(patterns) == 0 {
		return "nothing"
	}
	return strings.Join(patterns, ", ")
}

// constructsOf returns where a file starts goroutines or uses channels, in file order. name is the file's name in the
// results.
func constructsOf(files *token.FileSet, file *ast.File, name string) []construct {
	var found []construct
	ast.Inspect(file, func(node ast.Node) bool {
		if what := concurrencyKind(node); what != "" {
			place := name + ":" + strconv.Itoa(files.Position(node.Pos()).Line)
			found = append(found, construct{Place: place, What: what})
		}
		return true
	})
	return slices.Compact(found)
}

// concurrencyKind returns the name of a construct that starts a goroutine or uses a channel, or "" for other nodes.
func concurrencyKind(node ast.Node) string {
	switch node := node.(type) {
	case *ast.GoStmt:
		return "go statement"
	case *ast.SelectStmt:
		return "select"
	case *ast.ChanType:
		return "channel type"
	case *ast.SendStmt:
		return "channel send"
	case *ast.UnaryExpr:
		if node.Op == token.ARROW {
			return "channel receive"
		}
	}
	return ""
}
