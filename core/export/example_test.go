package export_test

import (
	"os"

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
