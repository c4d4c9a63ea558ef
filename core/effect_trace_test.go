package core_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"glassraft/core"
)

// TestTraceGoldens keeps the wording of the trace, which scripts, the page and bug
// reports show. The command run lets time pass until a condition holds, and do applies
// the listed events.
func TestTraceGoldens(t *testing.T) {
	t.Parallel()
	datadriven.Walk(t, "testdata/trace", func(t *testing.T, path string) {
		var w *world
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.HasArg("nodes") {
				var nodes int
				d.ScanArgs(t, "nodes", &nodes)
				w = newWorld(t, nodes)
			}
			shown := len(w.trace)
			if d.HasArg("nodes") {
				shown = 0
			}
			switch d.Cmd {
			case "run":
				var until string
				d.ScanArgs(t, "until", &until)
				w.RunUntil(map[string]func() bool{
					"leader": w.lead,
					"quiet":  func() bool { return len(w.C.InFlight()) == 0 && !w.anyReady() },
				}[until])
			case "do":
				for line := range strings.Lines(d.Input) {
					w.Do(goldenEvent(strings.TrimSpace(line)))
				}
			default:
				d.Fatalf(t, "unknown command %q", d.Cmd)
			}
			return string(w.trace[shown:])
		})
	})
}

func (w *world) anyReady() bool {
	for _, n := range w.C.Nodes() {
		if n.HasReady() {
			return true
		}
	}
	return false
}

// goldenEvent parses the few events in this package's golden files.
func goldenEvent(line string) core.Event {
	var id core.NodeID
	verb, rest, _ := strings.Cut(line, " ")
	_, _ = fmt.Sscan(rest, &id)
	switch verb {
	case core.KindPropose.String():
		_, request, _ := strings.Cut(rest, " ")
		return core.Propose{Node: id, Request: request}
	case core.KindCrash.String():
		return core.Crash{Node: id}
	case core.KindRestart.String():
		return core.Restart{Node: id}
	}
	panic("no such event in goldens: " + line)
}
