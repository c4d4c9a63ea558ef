package view_test

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/history"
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
	printExplanation(view.Explain(event, effects, before, view.Capture(cluster)))
	// Output:
	// S1 is told to campaign, so it becomes a candidate in term 1 and votes for itself.
	// role: follower -> candidate
	// term: 0 -> 1
	// vote: none -> S1
	// votes: none -> 0 of 3, needs 2 (its own vote isn’t counted yet)
}

func printExplanation(explanation view.Explanation) {
	fmt.Println(explanation.Sentence)
	for _, change := range explanation.Changes {
		fmt.Printf("%s: %s -> %s\n", change.What, change.Before, change.After)
	}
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

// rivals returns a run in which S1 and S3 campaign in the same term, and S2 has voted for S1.
func rivals() *history.History {
	h, err := history.New(core.Defaults(), nil)
	if err != nil {
		panic(err)
	}
	for _, e := range []core.Event{
		core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}},
		core.Campaign{Node: 1}, core.Ready{Node: 1},
		core.Campaign{Node: 3}, core.Ready{Node: 3},
		core.Deliver{Msg: core.MsgID{From: 1, Seq: 1}}, core.Ready{Node: 2},
		core.Deliver{Msg: core.MsgID{From: 2, Seq: 1}},
	} {
		if _, err := h.Do(e); err != nil {
			panic(err)
		}
	}
	return h
}

// Find out why S2 refuses S3 its vote.
func ExampleDecide() {
	h := rivals()
	event, before := core.Deliver{Msg: core.MsgID{From: 3, Seq: 2}}, view.Capture(h.Cluster())
	effects, err := h.Do(event)
	if err != nil {
		panic(err)
	}
	printRefusal(view.Decide(event, effects, before, view.Capture(h.Cluster())))
	// Output: S2 refuses S3: it has voted for S1 in term 1
}

func printRefusal(d *view.Decision) {
	if d != nil && d.Outcome == view.Failed {
		fmt.Printf("%v refuses %v: %s\n", d.Node, d.Peer, reasonOf(d.Decider()))
	}
}

func reasonOf(c view.Check) string {
	if c.Kind == view.CheckVoteFree {
		return fmt.Sprintf("it has voted for %v in term %d", c.Holder, c.Left.Term)
	}
	return "another check has failed"
}

// A band holds the nodes that voted for one candidate.
func ExampleBand() {
	describe := func(b view.Band) string { return fmt.Sprint(b.Members, " voted for ", b.Candidate) }
	for _, band := range rivals().Bands(true) {
		fmt.Println(describe(band))
	}
	// Output: [S1 S2] voted for S1
}

// With asynchronous writes, a frame shows what each node's threads still have to do.
func ExampleOperation() {
	config := core.Defaults()
	config.Options.AsyncStorageWrites = true
	cluster, err := core.NewCluster(config)
	if err != nil {
		panic(err)
	}
	for _, e := range []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}, core.Campaign{Node: 1}, core.Ready{Node: 1}} {
		if _, err := cluster.Do(e); err != nil {
			panic(err)
		}
	}
	show := func(n *view.Node, o view.Operation) { fmt.Printf("%s, %s thread: %s\n", n.Name, o.Thread, o.Label) }
	node, _ := view.Capture(cluster).Node(1)
	for _, operation := range node.Pending {
		show(node, operation)
	}
	// Output: S1, append thread: write term 1, vote S1, commit 0
}
