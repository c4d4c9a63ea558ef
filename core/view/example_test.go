package view_test

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/view"
)

// Explain an event, and list what it changed.
func Example() {
	cluster, err := core.NewCluster(core.Defaults())
	if err != nil {
		panic(err)
	}
	if _, err := cluster.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}}); err != nil {
		panic(err)
	}
	event, before := core.Campaign{Node: 1}, view.Capture(cluster)
	effects, err := cluster.Do(event)
	if err != nil {
		panic(err)
	}
	explanation := view.Explain(event, effects, before, view.Capture(cluster))
	fmt.Println(explanation.Sentence)
	for _, change := range explanation.Changes {
		fmt.Printf("%s: %s -> %s\n", change.What, change.Before, change.After)
	}
	// Output:
	// S1 is told to campaign, so it becomes a candidate in term 1 and votes for itself.
	// role: follower -> candidate
	// term: 0 -> 1
	// vote: none -> S1
	// votes: none -> 0 of 3, needs 2 (its own vote isn’t counted yet)
}

// Run a cluster until its frame meets a condition.
func ExampleWhen() {
	cluster, err := core.NewCluster(core.Defaults())
	if err != nil {
		panic(err)
	}
	do := func(e core.Event) error { _, err := cluster.Do(e); return err }
	if err := do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}}); err != nil {
		panic(err)
	}
	const eventsMax = 1000
	_, err = schedule.Run(cluster, do, view.When(func(f *view.Frame) bool {
		leader, found := f.Leader()
		return found && leader.Commit == 1
	}), eventsMax)
	if err != nil {
		panic(err)
	}
	leader, _ := view.Capture(cluster).Leader()
	fmt.Printf("%s is %s in term %d and has committed index %d\n", leader.Name, leader.Role, leader.Term, leader.Commit)
	// Output:
	// S2 is leader in term 1 and has committed index 1
}
