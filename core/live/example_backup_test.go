package live_test

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"slices"
	"time"

	"glassraft/core"
	"glassraft/core/live"
	"glassraft/fsm"
)

// This takes a backup at a follower, and starts a new cluster from it.
func ExampleNode_View() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	startCluster := func(machine func() fsm.StateMachine) (nodes []*live.Node) {
		peers, network := []core.NodeID{1, 2, 3}, &live.Network{}
		for _, id := range peers {
			node, err := live.Start(live.Config{ID: id, Peers: peers, Transport: network, Machine: machine})
			if err != nil {
				log.Fatal(err)
			}
			nodes = append(nodes, node)
		}
		return nodes
	}
	write := func(nodes []*live.Node, request string) {
		for i := 0; ctx.Err() == nil; i++ {
			if answer, err := nodes[i%len(nodes)].Write(ctx, request); err == nil {
				fmt.Println(answer)
				return
			}
			time.Sleep(10 * time.Millisecond)
		}
	}

	old := startCluster(nil)
	write(old, "@alice/1 append x a")
	follower := old[slices.IndexFunc(old, func(n *live.Node) bool { return !n.IsLeader() })]
	var backup []byte
	var snapshotErr error
	err := follower.View(ctx, func(m fsm.StateMachine) { backup, snapshotErr = m.Snapshot() })
	if err := cmp.Or(err, snapshotErr); err != nil {
		log.Fatal(err)
	}
	for _, node := range old {
		node.Stop()
	}

	restored := startCluster(func() fsm.StateMachine {
		m := fsm.NewKV()
		if err := m.Restore(backup); err != nil {
			panic(err) // Start returns it as an error.
		}
		return m
	})
	for _, node := range restored {
		defer node.Stop()
	}
	write(restored, "@alice/2 append x b")
	fmt.Println(restored[0].Read(ctx, "x"))
	// Output:
	// ok
	// ok
	// ab true <nil>
}
