package story_test

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/story"
)

// Elect a leader, crash it, and print what happened.
func Example() {
	cluster, err := core.NewCluster(core.Defaults())
	if err != nil {
		panic(err)
	}
	var narrator story.Narrator
	do := func(e core.Event) error {
		effects, err := cluster.Do(e)
		if err == nil {
			narrator.Observe(cluster, e, effects, nil)
		}
		return err
	}
	for _, e := range []core.Event{core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}}, core.Crash{Node: 2}} {
		if err := do(e); err != nil {
			panic(err)
		}
		const eventsMax = 1000
		if _, err := (schedule.Options{}).RunFor(cluster, do, 500*core.Millisecond, eventsMax); err != nil {
			panic(err)
		}
	}
	told := narrator.Story()
	for i := range told.Len() {
		fmt.Printf("%s: %s\n", told.Item(i).Text, told.Item(i).Cause)
	}
	// Output:
	// S2 won term 1: the first leader
	// S2 crashed: it was the leader of term 1
	// S1 won term 2: it timed out, because S2 was down
}

// A history keeps its own story. A program that knows who issued the events can say so.
func ExampleItem() {
	h, err := history.New(core.Defaults(), nil)
	if err != nil {
		panic(err)
	}
	for _, e := range []core.Event{core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}}, core.Cut{From: 1, To: 2}} {
		if _, err := h.Do(e); err != nil {
			panic(err)
		}
	}
	told := h.Story(h.At())
	fmt.Print(told.String())
	fmt.Println("You", latest(told).Deed)
	// Output:
	// 0 ms  The link from S1 to S2 was cut  the other direction isn’t cut
	// You cut the link from S1 to S2
}

func latest(s story.Story) story.Item { return s.Item(s.Len() - 1) }
