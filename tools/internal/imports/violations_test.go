package imports

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// room is what the rules need to know about a package.
type room struct {
	Path       string   // import path
	Imports    []string // of its non-test files
	Constructs []construct
}

// construct is a place where a package uses goroutines or channels.
type construct struct {
	Place string // file:line, relative to the module
	What  string // such as "go statement"
}

// violationsOf returns the packages' violations of the rules, one line each, sorted.
func violationsOf(pkgs []room) []string {
	var found []string
	for _, pkg := range pkgs {
		name := insideName(pkg.Path)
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

func (r rule) violations(name string, pkg room) []string {
	var found []string
	for _, path := range pkg.Imports {
		if problem := r.judge(path); problem != "" {
			found = append(found, fmt.Sprintf("%s: imports %s: %s", name, path, problem))
		}
	}
	if r.pure && !r.goroutines {
		for _, c := range pkg.Constructs {
			found = append(found, fmt.Sprintf("%s: %s: %s: the engine does one thing at a time", name, c.Place, c.What))
		}
	}
	return found
}

// judge returns why the package may not import path, or "" if it may.
func (r rule) judge(path string) string {
	switch {
	case path == browserAPI && !r.browser:
		return "only wasm talks to the browser"
	case isInside(path):
		if !matchesAny(r.inside, insideName(path)) {
			return "not among what it may import of this module: " + list(r.inside)
		}
	case isStandard(path):
		if r.pure {
			return r.judgePure(path)
		}
	case !matchesAny(r.outside, path):
		return "not among what it may import of other modules: " + list(r.outside)
	}
	return ""
}

func (r rule) judgePure(path string) string {
	if path == "sync" && r.locks || path == "runtime" && r.stacks {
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
	if pattern == everyOf {
		return true
	}
	if folder, ok := strings.CutSuffix(pattern, "/"+everyOf); ok {
		return path == folder || strings.HasPrefix(path, folder+"/")
	}
	return path == pattern
}

func matchesAny(patterns []string, path string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, path) })
}

func isInside(path string) bool { return matches(module+"/...", path) }

// insideName returns a package's path relative to the module.
func insideName(path string) string { return strings.TrimPrefix(path, module+"/") }

// isStandard reports whether a path belongs to the standard library: its first element is not a host name.
func isStandard(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return !strings.Contains(first, ".")
}

func list(patterns []string) string {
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
		if what := concurrent(node); what != "" {
			place := name + ":" + strconv.Itoa(files.Position(node.Pos()).Line)
			found = append(found, construct{Place: place, What: what})
		}
		return true
	})
	return slices.Compact(found)
}

// concurrent returns the name of a construct that starts a goroutine or uses a channel, or "" for other nodes.
func concurrent(node ast.Node) string {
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
