package bench

import (
	"context"
	"fmt"
	"io"

	"glassraft/core"
	"glassraft/core/find"
)

// statesDepth is the maximum length of the event sequences that CountStates explores.
const statesDepth = 10

// CountStates explores every interleaving of events in a small cluster: three nodes that may each begin one election and clients
// that may send one request. It returns the number of different states, which must be the same on every platform.
func CountStates() int {
	small := find.Small{Config: core.Defaults(), Nodes: 3, Campaigns: 1, Proposals: 1}
	unsafe := func(r *find.Run) bool { return len(r.Checker.Violations()) > 0 }
	explored, err := small.Explore(context.Background(), unsafe, statesDepth, nil)
	must(err)
	if explored.Witness != nil {
		panic("invariant: the library keeps its promises in a small world")
	}
	return explored.States
}

func printStates(out io.Writer, platforms []Platform) {
	fmt.Fprintf(out, "\nEvery order of up to %d events of three nodes, with one election each and one request:\n", statesDepth)
	w := newTable(out)
	printHeader(w, platforms)
	fmt.Fprint(w, "different states")
	for _, p := range platforms {
		fmt.Fprintf(w, "\t%d", p.States)
	}
	fmt.Fprintln(w, "\tthe same\t")
	w.Flush()
}
