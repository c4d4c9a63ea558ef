package core_test

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/schedule"
)

// Three nodes elect a leader, replicate a write and lose the leader. Package schedule chooses the events in between: ticks,
// deliveries and disk writes, in the order of virtual time.
func Example() {
	c, _ := core.NewCluster(core.Defaults())
	checker := check.New()
	do := func(e core.Event) error {
		effects, err := c.Do(e)
		if err == nil {
			checker.Observe(c, e, effects)
		}
		return err
	}
	for _, e := range []core.Event{
		core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}},
		core.Campaign{Node: 1},
		core.Propose{Node: 1, Request: "set x 5"},
		core.Crash{Node: 1},
	} {
		_ = do(e)
		_, _ = schedule.Options{}.RunFor(c, do, 1000*core.Millisecond, 100_000)
	}

	for _, n := range c.Nodes()[1:] {
		x, _ := n.Get("x")
		fmt.Printf("%v is a %v and has x=%s\n", n.ID(), n.State().Role, x)
	}
	fmt.Println("violations:", len(checker.Violations()))
	// Output:
	// S2 is a leader and has x=5
	// S3 is a follower and has x=5
	// violations: 0
}

// Without a scheduler, the caller chooses every event, and reads what it did from its
// effects. Here S2 gets the request for a vote, and S3 never does.
func ExampleCluster_Do() {
	c, _ := core.NewCluster(core.Defaults())
	for _, e := range []core.Event{
		core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}},
		core.Campaign{Node: 1},
		core.Ready{Node: 1}, // saves the vote, and sends messages 1.1 and 1.2
		core.Deliver{Msg: core.MsgID{From: 1, Seq: 1}},
		core.Drop{Msg: core.MsgID{From: 1, Seq: 2}},
		core.Ready{Node: 2},
		core.Deliver{Msg: core.MsgID{From: 2, Seq: 1}},
		core.Restart{Node: 1}, // not possible, so it changes nothing
	} {
		effects, err := c.Do(e)
		if err != nil {
			fmt.Println("error:", err)
		}
		for _, fx := range effects {
			if fx, ok := fx.(core.StateChanged); ok {
				fmt.Printf("%v: %v is a %v in term %d\n", e, fx.Node, fx.After.Role, fx.After.Term)
			}
		}
	}
	// Output:
	// campaign 1: S1 is a candidate in term 1
	// deliver 1.1: S2 is a follower in term 1
	// deliver 2.1: S1 is a leader in term 1
	// error: restart 1: node is up: S1
}
