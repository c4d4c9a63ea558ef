package imports

const (
	module   = "glassraft"
	wildcard = "..." // At the end of a path: that package and all below it. Alone: every package.

	raft       = "go.etcd.io/raft/v3"
	raftpb     = "go.etcd.io/raft/v3/raftpb"
	proto      = "google.golang.org/protobuf/proto" // Clone and Size work on raft's messages.
	porcupine  = "github.com/anishathalye/porcupine"
	testify    = "github.com/stretchr/testify/require"
	browserAPI = "syscall/js"
	domBinding = "honnef.co/go/js/dom/v2"
)

// rule says what the packages that match it may import besides the standard library. Test files are ignored.
type rule struct {
	packages string   // Path inside the module. The first rule that matches a package counts.
	inside   []string // What it may import from this module.
	outside  []string // What it may import from other modules.

	// pure packages may not import the standard packages in forbidden, nor use goroutines or channels, so that their
	// results depend on nothing but their input.
	pure       bool
	locks      bool // Pure, except that it may import sync.
	goroutines bool // Pure, except that it may start goroutines and use channels, to run pure code in parallel.
	calendar   bool // Pure, except that it may use the calendar of package time: see calendar_test.go.
	stacks     bool // Pure, except that it may import runtime, to print the stack of a panic.

	browser bool // May import syscall/js.
	unsafe  bool // May import unsafe.
}

// raftPackages are the library's packages that the whole engine may import: core hands out the library's values unchanged.
var raftPackages = []string{raft + "/...", proto}

// everywhere is what every package in core, wasm and web may import, besides what its row names.
const everywhere = "core/say"

// rules has one row for each package or group of packages.
var rules = []rule{
	{packages: "memstore", outside: []string{raft, raftpb, proto}, pure: true, locks: true},
	{packages: "fsm", pure: true},
	{packages: "core/say", pure: true},
	{packages: "core/internal/english", pure: true},
	{packages: "core/internal/upstream", outside: []string{testify}}, // only for tests
	{packages: "core/internal/splitmix", pure: true},
	{packages: "core/internal/raftstate", inside: []string{"memstore", "core/internal/splitmix"}, outside: raftPackages, pure: true, unsafe: true},
	{packages: "core/internal/hooks", outside: raftPackages, pure: true},
	{packages: "core/internal/stack", pure: true, stacks: true},
	{packages: "core", inside: []string{"memstore", "fsm", "core/internal/english", "core/internal/hooks", "core/internal/splitmix", "core/internal/raftstate", "core/internal/stack"}, outside: raftPackages, pure: true},
	{packages: "core/internal/votes", inside: []string{"core"}, pure: true},
	{packages: "core/check", inside: []string{"fsm", "core", "core/internal/english", "core/internal/hooks", "core/internal/votes"}, outside: append([]string{porcupine}, raftPackages...), pure: true},
	{packages: "core/schedule", inside: []string{"core"}, outside: raftPackages, pure: true},
	{packages: "core/story", inside: []string{"fsm", "core", "core/check", "core/internal/english", "core/internal/votes"}, outside: raftPackages, pure: true},
	{packages: "core/history", inside: []string{"fsm", "core", "core/check", "core/story", "core/internal/votes"}, outside: raftPackages, pure: true},
	{packages: "core/internal/coretest", inside: []string{"core", "core/schedule", "core/script"}, outside: []string{testify}}, // only for tests
	{packages: "core/paper", pure: true}, // only tests
	{
		packages: "core/view",
		inside:   []string{"memstore", "fsm", "core", "core/check", "core/schedule", "core/history", "core/internal/english", "core/internal/hooks"},
		outside:  raftPackages,
		pure:     true,
	},
	{
		packages: "core/script",
		inside:   []string{"memstore", "fsm", "core", "core/check", "core/schedule", "core/history", "core/view", "core/internal/english", "core/internal/hooks", "core/internal/stack"},
		outside:  raftPackages,
		pure:     true,
	},
	{
		packages: "core/challenge",
		inside:   []string{"core", "core/check", "core/schedule", "core/history", "core/view", "core/script", "core/internal/english"},
		outside:  raftPackages,
		pure:     true,
	},
	{packages: "core/logs/internal/record", outside: []string{"golang.org/x/text/..."}, pure: true, calendar: true},
	{packages: "core/logs/internal/etcdtest"}, // only for tests
	{packages: "core/logs/...", inside: []string{"core", "core/history", "core/view", "core/internal/english", "core/logs/..."}, pure: true},
	{
		packages:   "core/find",
		inside:     []string{"fsm", "core/..."},
		outside:    append([]string{porcupine}, raftPackages...),
		pure:       true,
		locks:      true,
		goroutines: true,
		stacks:     true, // It imports runtime to know the number of cores.
	},
	{
		// porcupine draws the clients' history here and not in core/check, because core/check is compiled into the page and
		// the drawing embeds an HTML page with its own script.
		packages: "core/export",
		inside:   []string{"core/..."},
		outside:  append([]string{porcupine}, raftPackages...),
		pure:     true,
	},
	{packages: "docs/driver", inside: []string{"memstore", "fsm"}, outside: []string{raft, raftpb, proto}}, // Readers copy it without the engine.
	{packages: "web"},
	{packages: "wasm/app", inside: []string{"core/...", "web", "wasm/english", "wasm/mirror", "wasm/app/..."}},
	{packages: "wasm/app/internal/apptest", inside: []string{"core/...", "wasm/app/..."}, outside: []string{testify}},
	// The parts cannot import wasm/app, which imports all of them.
	{packages: "wasm/app/grades", inside: []string{"core/challenge", "core/script", "wasm/app/...", "wasm/grade/table"}},
	{packages: "wasm/app/...", inside: []string{"fsm", "core/...", "web", "wasm/english", "wasm/mirror", "wasm/app/..."}},
	{packages: "wasm/scene", inside: []string{"core", "core/check", "core/view", "core/challenge", "core/history", "core/story", "core/logs/recording", "wasm/english", "wasm/shape", "wasm/grade/table", "wasm/app/..."}, outside: []string{raft + "/raftpb"}}, // From the packages of core it needs only types.
	{packages: "wasm/english", pure: true},
	{packages: "wasm/shape", pure: true},
	{packages: "wasm/catalogue", pure: true},
	{packages: "wasm/mirror", inside: []string{"core", "core/history", "core/script"}, pure: true},
	{packages: "wasm/source/probe", outside: []string{raftpb}, pure: true}, // The traced copy of the library imports it.
	{packages: "wasm/source", inside: []string{"core/...", "wasm/catalogue", "wasm/mirror", "wasm/shape", "wasm/source/..."}, browser: true},
	{
		packages: "wasm/source/...",
		inside:   []string{"fsm", "core/...", "web", "wasm/english", "wasm/mirror", "wasm/shape", "wasm/app/action", "wasm/app/reference", "wasm/source/..."},
		outside:  raftPackages,
		pure:     true,
	},
	{packages: "wasm/filekind", inside: []string{"core/script", "wasm/app/link"}, pure: true},
	{packages: "wasm/grade/table", pure: true},
	{packages: "wasm/grade", inside: []string{"core/challenge", "core/script", "wasm/english", "wasm/filekind", "wasm/app/link", "wasm/grade/table"}, pure: true},
	{packages: "wasm/worker", inside: []string{"core/...", "web", "wasm/catalogue", "wasm/filekind", "wasm/grade/..."}, outside: []string{"rsc.io/qr"}, browser: true},
	{
		packages: "wasm",
		inside:   []string{"memstore", "fsm", "core/...", "web", "wasm/..."},
		outside:  []string{raft + "/...", domBinding},
		browser:  true,
	},
	{packages: "tools/...", inside: []string{wildcard}, outside: []string{wildcard}},
}

// forbidden lists the standard packages that pure packages may not import, and why.
var forbidden = []struct{ packages, because string }{
	{"time", "virtual time is the only time"},
	{"os/...", "the engine knows no machine"},
	{"net/...", "the engine knows no network but its own"},
	{"math/rand/...", "randomness follows from the seed"},
	{"crypto/rand", "randomness follows from the seed"},
	{"sync", "nothing runs at the same time"},
	{"hash/maphash", "its seed is the process's own"},
	{"runtime/...", "the engine knows no machine"},
	{"syscall/...", "the engine knows no machine"},
}
