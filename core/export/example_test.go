package export_test

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"glassraft/core"
	"glassraft/core/export"
)

// To export a history.History, pass its Config and its Events.
func Example() {
	events := []core.Event{
		core.AddNodes{Count: 1, Voters: []core.NodeID{1}},
		core.Crash{Node: 1},
	}
	if err := export.ShiViz(os.Stdout, core.Defaults(), events); err != nil {
		panic(err)
	}
	// Output:
	// S1 added: voters 1
	// S1 {"S1":1}
	// crash 1
	// S1 {"S1":2}
	// S1 crashed
	// S1 {"S1":3}
}

func ExampleTrace() {
	events := []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}, core.Crash{Node: 1}}
	if err := export.Trace(os.Stdout, core.Defaults(), events); err != nil {
		panic(err)
	}
	// Output:
	// {"event":1,"time_us":0,"script":"add-nodes 1 voters=(1)","kind":"add-nodes","effects":[{"kind":"node-added","nodes":["S1"],"text":"S1 added: voters 1"},{"kind":"logged","nodes":["S1"],"text":"S1 INFO 1 switched to configuration voters=(1)"},{"kind":"logged","nodes":["S1"],"text":"S1 INFO 1 became follower at term 0"},{"kind":"logged","nodes":["S1"],"text":"S1 INFO newRaft 1 [peers: [1], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"}]}
	// {"event":2,"time_us":0,"script":"crash 1","kind":"crash","effects":[{"kind":"node-crashed","nodes":["S1"],"text":"S1 crashed"}]}
}

// Porcupine writes a web page that shows the run's requests.
func ExamplePorcupine() {
	events := []core.Event{
		core.AddNodes{Count: 1, Voters: []core.NodeID{1}},
		core.Campaign{Node: 1},
		core.Ready{Node: 1},
		core.Propose{Node: 1, Request: "set x 5"},
		core.Ready{Node: 1},
		core.Ready{Node: 1},
	}
	var page strings.Builder
	if err := export.Porcupine(&page, core.Defaults(), events); err != nil {
		panic(err)
	}
	fmt.Println("the page shows the write:", strings.Contains(page.String(), "set x 5"))
	// Output: the page shows the write: true
}

// TLA needs a program that is built with -tags with_tla. This one falls back to the simulator's own trace.
func ExampleTLA() {
	write := func(w io.Writer, config core.Config, events []core.Event) error {
		if err := export.TLA(w, config, events); !errors.Is(err, core.ErrNoLibraryTrace) {
			return err
		}
		return export.Trace(w, config, events)
	}
	var lines strings.Builder
	err := write(&lines, core.Defaults(), []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}})
	fmt.Println("JSON:", strings.HasPrefix(lines.String(), "{"), "error:", err)
	// Output: JSON: true error: <nil>
}
