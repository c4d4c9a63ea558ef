package makefile_test

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// module holds the packages by their folders, such as ./core/find.
type module map[string]*sourcePackage

// sourcePackage describes a package. Except for tags, it counts only the files that a plain go test compiles.
type sourcePackage struct {
	code, tests  dependencies
	hasTests     bool
	hasSlowTests bool
	isConcurrent bool     // Its code has goroutines, channels or locks.
	tags         []string // Its build tags that name no platform.
}

// dependencies are the things that some files need from outside their package.
type dependencies struct {
	packages      []string // The folders of the module's packages that they import.
	startPrograms bool     // Slow tests don't count, because they never use the test cache.
}

var (
	buildConstraint = regexp.MustCompile(`(?m)\A(?://.*\n|\n)*//go:build (.*)$`)
	tagName         = regexp.MustCompile(`[\w.]+`)
	platforms       = []string{"darwin", "js", "linux", "unix", "wasm", "windows"}

	// startingLibraries start programs for their callers.
	startingLibraries = []string{"golang.org/x/tools/go/packages", "github.com/chromedp/chromedp"}
	lockingLibraries  = []string{"sync", "sync/atomic", "golang.org/x/sync/errgroup"}

	// harmlessCommand matches the commands whose results can only change together with the tests' own program: the program
	// itself, and the question where a module that it contains is.
	harmlessCommand = regexp.MustCompile(`os\.Args\[0\]|"go", "list", "-m"`)
)

func readModule(t *testing.T) module {
	t.Helper()
	m := module{}
	require.NoError(t, fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		isIgnored := entry.Name()[0] == '.' || entry.Name() == "testdata" || entry.Name() == "node_modules"
		if entry.IsDir() && isIgnored {
			return fs.SkipDir
		}
		if path.Ext(name) == ".go" {
			folder := "./" + path.Dir(name)
			if m[folder] == nil {
				m[folder] = &sourcePackage{}
			}
			m[folder].addFile(t, filepath.Join(root, name))
		}
		return nil
	}))
	return m
}

func (p *sourcePackage) addFile(t *testing.T, name string) {
	t.Helper()
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	if constraint := buildConstraint.FindSubmatch(text); constraint != nil {
		for _, tag := range tagName.FindAllString(string(constraint[1]), -1) {
			if !slices.Contains(platforms, tag) {
				p.tags = append(p.tags, tag)
			}
		}
	}
	isCompiled, err := build.Default.MatchFile(filepath.Split(name))
	require.NoError(t, err)
	if !isCompiled {
		return
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
	require.NoError(t, err)
	if strings.HasSuffix(name, "_test.go") {
		p.hasTests = true
		p.hasSlowTests = p.hasSlowTests || slices.ContainsFunc(file.Decls, isSlowTest)
		p.tests.add(file)
	} else {
		p.isConcurrent = p.isConcurrent || isConcurrent(file)
		p.code.add(file)
	}
}

func (d *dependencies) add(file *ast.File) {
	for _, imported := range importsOf(file) {
		if folder, isOurs := strings.CutPrefix(imported, "glassraft/"); isOurs {
			d.packages = append(d.packages, "./"+folder)
		}
		d.startPrograms = d.startPrograms || slices.Contains(startingLibraries, imported)
	}
	for _, declaration := range file.Decls {
		if !isSlowTest(declaration) && containsNode(declaration, startsProgram) {
			d.startPrograms = true
		}
	}
}

// testsStartPrograms reports whether a package's tests can start a program, also through other packages.
func (m module) testsStartPrograms(p *sourcePackage) bool {
	seen := map[string]bool{}
	var start func(dependencies) bool
	start = func(d dependencies) bool {
		return d.startPrograms || slices.ContainsFunc(d.packages, func(folder string) bool {
			isNew := !seen[folder]
			seen[folder] = true
			return isNew && start(m[folder].code)
		})
	}
	return p.hasTests && (start(p.tests) || start(p.code))
}

func importsOf(file *ast.File) (paths []string) {
	for _, spec := range file.Imports {
		paths = append(paths, strings.Trim(spec.Path.Value, `"`))
	}
	return paths
}

func isSlowTest(declaration ast.Decl) bool {
	function, ok := declaration.(*ast.FuncDecl)
	return ok && strings.HasPrefix(function.Name.Name, "TestSlow")
}

func startsProgram(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return false
	}
	function := types.ExprString(call.Fun)
	isCommand := function == "exec.Command" || function == "exec.CommandContext"
	return isCommand && !harmlessCommand.MatchString(types.ExprString(call))
}

func isConcurrent(file *ast.File) bool {
	hasLocks := slices.ContainsFunc(importsOf(file), func(imported string) bool { return slices.Contains(lockingLibraries, imported) })
	return hasLocks || containsNode(file, func(node ast.Node) bool {
		switch node.(type) {
		case *ast.GoStmt, *ast.ChanType:
			return true
		}
		return false
	})
}

func containsNode(tree ast.Node, matches func(ast.Node) bool) bool {
	for node := range ast.Preorder(tree) {
		if matches(node) {
			return true
		}
	}
	return false
}
