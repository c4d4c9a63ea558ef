package core_test

import (
	"fmt"

	"go.etcd.io/raft/v3/raftpb"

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
	// error: restart 1: S1 is already running; to restart it, crash it first
}

// A leader that is cut off can't finish a write. When the network heals, it learns that the write is lost.
func ExampleHandle() {
	c, _ := core.NewCluster(core.Defaults())
	do := func(e core.Event) error { _, err := c.Do(e); return err }
	run := func(events ...core.Event) {
		for _, e := range events {
			_ = do(e)
			_, _ = schedule.Options{}.RunFor(c, do, 500*core.Millisecond, 100_000)
		}
	}
	show := func(request *core.Handle) { fmt.Println(request.Done(), request.Result()) }

	_ = do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	run(core.Campaign{Node: 1}, core.Partition{Groups: [][]core.NodeID{{1}, {2, 3}}}, core.Propose{Node: 1, Request: "set x 5"})
	write := c.Nodes()[0].Asked()
	show(write)
	run(core.Heal{})
	show(write)
	// Output:
	// false pending
	// true refused: another entry was committed in its place
}

// A trace lists each event with its effects. Here a single node's election timer runs out.
func ExampleAppendTrace() {
	c, _ := core.NewCluster(core.Defaults())
	var trace []byte
	record := func(e core.Event, effects core.Effects) {
		trace = core.AppendTrace(trace, c.Events(), c.Now(), e, effects)
	}
	for _, e := range []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}, core.Tick{Node: 1, Count: 299}} {
		effects, err := c.Do(e)
		panicOn(err)
		record(e, effects)
	}
	fmt.Printf("%s", trace)
	// Output:
	// 1 [0ms] add-nodes 1 voters=(1)
	//   S1 added: voters 1
	//   S1 INFO 1 switched to configuration voters=(1)
	//   S1 INFO 1 became follower at term 0
	//   S1 INFO newRaft 1 [peers: [1], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
	// 2 [299ms] tick 1 count=299
	//   S1 INFO 1 is starting a new election at term 0
	//   S1 INFO 1 became candidate at term 1
	//   S1 timer fired: election=true
	//   S1 state: follower term=0 vote=none leader=none commit=0 -> candidate term=1 vote=S1 leader=none commit=0
}

// Options can switch off a rule of Raft, or inject a bug into the driver.
func ExampleOptions() {
	sabotage := func(o *core.Options, rule core.Rule, bug core.Break) {
		o.Without, o.Breaks = core.RulesOf(rule), core.BreaksOf(bug)
		fmt.Printf("without=%v: %s\n", rule, rule.Says())
		fmt.Printf("break=%v: %s\n", bug, bug.Does())
	}
	config := core.Defaults()
	sabotage(&config.Options, core.RuleOneVote, core.BreakVoteNotPersisted)
	c, err := core.NewCluster(config)
	panicOn(err)
	fmt.Println(c.Options().Without.Has(core.RuleOneVote))
	// Output:
	// without=one-vote: a node votes for at most one candidate in a term
	// break=vote-not-persisted: writes the term and the commit index to disk, but not the vote
	// true
}

// A stub counts what a single node sends.
func ExampleStubNetwork() {
	candidate := func(network core.Network) *core.Node {
		n, err := core.NewNode(core.NodeConfig{ID: 1, Membership: core.Membership{Voters: []core.NodeID{1, 2, 3}}, Network: network})
		panicOn(err)
		panicOn(n.Campaign())
		return n
	}
	var stub core.StubNetwork
	panicOn(candidate(&stub).Ready())
	fmt.Println("vote requests:", stub.Count(raftpb.MsgVote))
	// Output: vote requests: 2
}
