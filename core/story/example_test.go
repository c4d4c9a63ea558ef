package story_test

import (
	"fmt"

	"glassraft/core"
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
