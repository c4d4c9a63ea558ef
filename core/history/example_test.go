package history_test

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/history"
)

// Go back in time, do something else there, and return to the first branch.
func Example() {
	h, _ := history.New(core.Defaults(), nil)
	show := func() {
		nodes := h.Cluster().Nodes()
		fmt.Printf("after %q: S1 is a %v, S2 a %v\n", h.Event(h.At()), nodes[0].State().Role, nodes[1].State().Role)
	}

	_, _ = h.Do(core.AddNodes{Count: 2, Voters: []core.NodeID{1, 2}})
	_, _ = h.Do(core.Campaign{Node: 1})
	first := h.At()
	show()

	_ = h.Back()
	show()

	_, _ = h.Do(core.Campaign{Node: 2}) // starts a second branch
	show()

	_ = h.Seek(first)
	show()
	fmt.Println("branches:", len(h.Children(h.Parent(first))))
	// Output:
	// after "campaign 1": S1 is a candidate, S2 a follower
	// after "add-nodes 2 voters=(1,2)": S1 is a follower, S2 a follower
	// after "campaign 2": S1 is a follower, S2 a candidate
	// after "campaign 1": S1 is a candidate, S2 a follower
	// branches: 2
}
