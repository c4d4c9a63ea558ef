package imports

import (
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

// root is the module's root, relative to this folder, where go test runs the tests.
const root = "../../.."

// browser is the environment in which the go command loads the browser's program.
var browser = []string{"GOOS=js", "GOARCH=wasm"}

func TestViolationsOfMadeUpPackages(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name string
		pkg  packageInfo
		want []string // a part of each violation
	}{
		{"a good memstore", pkg("memstore", "sync", "go.etcd.io/raft/v3", "go.etcd.io/raft/v3/raftpb", "fmt"), nil},
		{"a good core", pkg("core", "sync/atomic", "go.etcd.io/raft/v3/tracker", "glassraft/fsm", "math/bits"), nil},
		{"a stack", pkg("core/internal/stack", "runtime", "runtime/debug"), []string{"imports runtime/debug: the engine knows no machine"}},
		{"a stack elsewhere", pkg("core/view", "runtime"), []string{"imports runtime: the engine knows no machine"}},
		{"a good search", withConstruct(pkg("core/find", "sync", "glassraft/core/script"), "go statement"), nil},
		{"a good main", pkg("wasm", "syscall/js", "honnef.co/go/js/dom/v2", "glassraft/wasm/app", "time"), nil},
		{"good tools", withConstruct(pkg("tools/site", "os", "net/http", "glassraft/web", "example.com/any"), "go statement"), nil},
		{"an arrow upwards", pkg("fsm", "glassraft/core"), []string{"fsm: imports glassraft/core: not among"}},
		{"an arrow sideways", pkg("core/schedule", "glassraft/core/history"), []string{"core/schedule: imports glassraft/core/history"}},
		{"a skipped room", pkg("wasm/scene", "glassraft/core/schedule"), []string{"wasm/scene: imports glassraft/core/schedule:"}},
		{"shared drawing that knows a mode", pkg("wasm/picture/stage/draw", "glassraft/wasm/mode/challenge"), []string{"imports glassraft/wasm/mode/challenge:"}},
		{"state that draws", pkg("wasm/mode/challenge", "glassraft/wasm/vdom"), []string{"imports glassraft/wasm/vdom:"}},
		{"a strange module", pkg("fsm", "go.etcd.io/raft/v3"), []string{"may import of other modules: nothing"}},
		{"a module with a like name", pkg("core", "go.etcd.io/raft/v30"), []string{"imports go.etcd.io/raft/v30"}},
		{"the clock", pkg("core/view", "time"), []string{"imports time: virtual time"}},
		{"the machine", pkg("memstore", "os", "os/signal"), []string{"imports os/signal:", "imports os:"}},
		{"the network", pkg("core", "net", "net/netip"), []string{"imports net/netip:", "imports net:"}},
		{"randomness", pkg("core", "math/rand", "math/rand/v2", "crypto/rand"), []string{"imports crypto/rand:", "imports math/rand/v2:", "imports math/rand:"}},
		{"a lock in core", pkg("core", "sync"), []string{"imports sync: nothing runs at the same time"}},
		{"a goroutine", withConstruct(pkg("fsm"), "go statement"), []string{"fsm: file.go:1: go statement"}},
		{"a channel under core", withConstruct(pkg("core/script"), "channel type"), []string{"core/script: file.go:1: channel type"}},
		{"the browser in app", pkg("wasm/app", "syscall/js"), []string{"only wasm talks to the browser"}},
		{"the browser in tools", pkg("tools/e2e", "syscall/js"), []string{"imports syscall/js"}},
		{"the binding in a scene", pkg("wasm/scene", "honnef.co/go/js/dom/v2"), []string{"not among what it may import of other modules"}},
		{"unsafe in its place", pkg("core/internal/raftstate", "unsafe"), nil},
		{"unsafe in core", pkg("core", "unsafe"), []string{"core: imports unsafe: only core/internal/raftstate"}},
		{"unsafe in the page", pkg("wasm", "unsafe"), []string{"wasm: imports unsafe:"}},
		{"a package without a rule", pkg("util"), []string{"util: no rule for this package"}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			got := violationsOf([]packageInfo{test.pkg})
			require.Len(t, got, len(test.want), "%q", got)
			for i, part := range test.want {
				require.Contains(t, got[i], part)
			}
		})
	}
}

func TestConstructsOfMadeUpFile(t *testing.T) {
	t.Parallel()
	const source = `package p

func f(in <-chan int, out chan<- int) {
	go f(nil, nil)
	out <- <-in
	select {}
}
`
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "p.go", source, 0)
	require.NoError(t, err)
	require.Equal(t, []construct{
		{Place: "p.go:3", What: "channel type"},
		{Place: "p.go:4", What: "go statement"},
		{Place: "p.go:5", What: "channel send"},
		{Place: "p.go:5", What: "channel receive"},
		{Place: "p.go:6", What: "select"},
	}, constructsOf(files, file, "p.go"))
}

func TestModuleFollowsRules(t *testing.T) {
	suite.FullOnly(t, "loads the module for each platform")
	t.Parallel()
	for name, env := range map[string][]string{"native": nil, "browser": browser} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			pkgs := load(t, env...)
			require.Empty(t, violationsOf(pkgs))
			for _, p := range pkgs {
				require.FileExists(t, filepath.Join(root, relativePath(p.Path), "doc.go"), "every package needs a doc.go")
			}
		})
	}
}

// load returns the module's packages as the go command sees them with additional environment variables such as GOOS=js.
func load(t *testing.T, env ...string) []packageInfo {
	t.Helper()
	listed, err := packages.Load(&packages.Config{
		Mode: packages.NeedName | packages.NeedCompiledGoFiles | packages.NeedImports | packages.NeedSyntax,
		Dir:  root,
		Env:  append(os.Environ(), env...),
	}, "./...")
	require.NoError(t, err)
	require.NotEmpty(t, listed)
	var pkgs []packageInfo
	for _, p := range listed {
		pkg := packageInfo{Path: p.PkgPath, Imports: slices.Collect(maps.Keys(p.Imports))}
		for _, file := range p.Syntax {
			place := path.Join(relativePath(p.PkgPath), filepath.Base(p.Fset.File(file.Pos()).Name()))
			pkg.Constructs = append(pkg.Constructs, constructsOf(p.Fset, file, place)...)
			pkg.ClockUses = append(pkg.ClockUses, clockUses(p.Fset, file, place)...)
		}
		pkgs = append(pkgs, pkg)
	}
	return pkgs
}

// If load found nothing, TestModuleFollowsRules would pass.
func TestLoadSeesImportsAndConstructs(t *testing.T) {
	suite.FullOnly(t, "loads a module for each platform")
	t.Parallel()
	pkgs := load(t)
	command := pkgs[slices.IndexFunc(pkgs, func(p packageInfo) bool { return p.Path == "glassraft/tools/glassraft" })]
	require.Contains(t, command.Imports, "net/http")
	require.NotEmpty(t, command.Constructs)
}

// Raft's messages are registered with the protobuf runtime. A second runtime would have its own registry, and the two could
// panic or disagree.
func TestBrowserProgramHoldsOneProtobufRuntime(t *testing.T) {
	t.Parallel()
	program, err := packages.Load(&packages.Config{
		Mode: packages.NeedName | packages.NeedImports | packages.NeedDeps, Dir: root, Env: append(os.Environ(), browser...),
	}, "./wasm")
	require.NoError(t, err)
	runtimes := map[string]bool{}
	packages.Visit(program, nil, func(p *packages.Package) {
		for _, runtime := range []string{"google.golang.org/protobuf", "github.com/gogo", "github.com/golang/protobuf"} {
			if matches(runtime+"/...", p.PkgPath) {
				runtimes[runtime] = true
			}
		}
	})
	require.Equal(t, map[string]bool{"google.golang.org/protobuf": true}, runtimes)
}

// make package builds the command for Windows, which has files of its own. Checking their types from source is ten times as quick as
// go vet, which compiles every dependency first.
func TestToolsHaveNoTypeErrorsOnWindows(t *testing.T) {
	suite.FullOnly(t, "checks the types of all dependencies")
	t.Parallel()
	tools, err := packages.Load(&packages.Config{
		Mode: packages.LoadAllSyntax, Tests: true, Dir: root, Env: append(os.Environ(), "GOOS=windows"),
	}, "./tools/...")
	require.NoError(t, err)
	require.Zero(t, packages.PrintErrors(tools))
}

// Everything in the repository belongs in one of these folders.
func TestModuleHasNoStrangeFolders(t *testing.T) {
	t.Parallel()
	entries, err := os.ReadDir(root)
	require.NoError(t, err)
	for _, entry := range entries {
		if entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") {
			require.Contains(t, []string{"core", "docs", "fsm", "memstore", "tools", "wasm", "web", "dist"}, entry.Name())
		}
	}
}

// pkg returns a package of this module that has only these imports.
func pkg(name string, paths ...string) packageInfo {
	return packageInfo{Path: "glassraft/" + name, Imports: paths}
}

// withConstruct returns the package with one more construct.
func withConstruct(p packageInfo, what string) packageInfo {
	p.Constructs = append(p.Constructs, construct{Place: "file.go:1", What: what})
	return p
}
