package core_test

import (
	"fmt"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// testbed drives nodes that are not in a core.Cluster, and is their network.
type testbed struct {
	nodes []*core.Node // S1, S2, and so on
	queue []*raftpb.Message
	lose  func(*raftpb.Message) bool // reports whether the network loses a message
}

// Send only queues the message, because the sender is in the middle of Ready.
func (b *testbed) Send(_ core.NodeID, m *raftpb.Message, _ []core.HandleID) {
	b.queue = append(b.queue, m)
}

// start starts a node. Every node gets the original voters, even if it isn't one of them.
func (b *testbed) start(id core.NodeID) *core.Node {
	original := core.Membership{Voters: []core.NodeID{1, 2, 3}}
	n, err := core.NewNode(core.NodeConfig{ID: id, Membership: original, Network: b})
	panicOn(err)
	b.nodes = append(b.nodes, n)
	return n
}

// run drives all nodes for 100 ticks.
func (b *testbed) run() {
	for range 100 {
		for _, n := range b.nodes {
			panicOn(n.Tick(1))
			for n.HasReady() {
				panicOn(n.Ready())
			}
			n.TakeEffects()
		}
		for _, m := range b.queue {
			delivered := b.lose == nil || !b.lose(m)
			if delivered {
				_ = b.nodes[m.GetTo()-1].Step(&core.Message{Raft: m}) // An error only means that the message was dropped.
			}
			if m.GetType() == raftpb.MsgSnap {
				panicOn(b.nodes[m.GetFrom()-1].ReportSnapshot(core.NodeID(m.GetTo()), delivered))
			}
		}
		b.queue = nil
	}
}

func panicOn(err error) {
	if err != nil {
		panic(err)
	}
}

// Three nodes run without a Cluster. Two more join later: one catches up from the log, and the other from a snapshot.
func ExampleNewNode() {
	var b testbed
	join := func(id core.NodeID) {
		n := b.start(id)
		_, err := b.nodes[0].ProposeChange(raftpb.ConfChangeAddNode, id)
		panicOn(err)
		b.run()
		x, _ := n.Get("x")
		fmt.Printf("%v has x=%s and the voters %v\n", id, x, n.Membership().Voters)
	}

	leader, _, _ := b.start(1), b.start(2), b.start(3)
	panicOn(leader.Campaign())
	b.run()
	_, err := leader.Propose("set x 5")
	panicOn(err)
	join(4)

	// The leader discards its log, so S5 needs a snapshot. The network loses the first one.
	panicOn(leader.TakeSnapshot())
	panicOn(leader.Compact(leader.Compactable()))
	b.lose = func(m *raftpb.Message) bool {
		if m.GetType() != raftpb.MsgSnap {
			return false
		}
		fmt.Println("a snapshot is lost")
		b.lose = nil
		return true
	}
	join(5)

	// Output:
	// S4 has x=5 and the voters [S1 S2 S3 S4]
	// a snapshot is lost
	// S5 has x=5 and the voters [S1 S2 S3 S4 S5]
}
