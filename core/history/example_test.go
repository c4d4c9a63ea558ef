package history_test

import (
	"bytes"
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/schedule"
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

// elected returns a run in which three nodes have elected a leader. A checker observes it.
func elected() *history.History {
	h, _ := history.New(core.Defaults(), func() core.Observer { return check.New() })
	h.SetBudget(history.Budget) // as in the web app
	do := func(e core.Event) error { _, err := h.Do(e); return err }
	_ = do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	_, _ = schedule.Options{}.RunFor(h.Cluster(), do, 300*core.Millisecond, 1000)
	return h
}

// Rewind a run, and replay it up to the election. The marks say where that is.
func ExampleHistory_Forward() {
	h := elected()
	replayUntil := func(wanted history.Milestones) (history.EventID, history.Mark) {
		for !h.Mark(h.At()).Milestones.Has(wanted) {
			if _, err := h.Forward(); err != nil {
				panic(err)
			}
		}
		return h.At(), h.Mark(h.At())
	}
	_ = h.Seek(history.Start)
	id, mark := replayUntil(history.BecameLeader)
	fmt.Printf("%v leads after %q\n", mark.Node, h.Event(id))
	fmt.Print(h.Story(id))
	// Output:
	// S2 leads after "deliver 3.1"
	//    197 ms  S2 won term 1  the first leader
}

// A configuration and a list of events are all that it takes to repeat a run.
func ExampleTraceOf() {
	h := elected()
	fmt.Println(bytes.Equal(h.Trace(), history.TraceOf(h.Config(), h.Events())))
	// Output: true
}
