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
	// Only the first node gets the machine. The others join, and receive its snapshot.
	startCluster := func(machine func() fsm.StateMachine) (nodes []*live.Node) {
		network := &live.Network{}
		for _, config := range []live.Config{{ID: 1, Peers: []core.NodeID{1}, Machine: machine}, {ID: 2}, {ID: 3}} {
			config.Transport = network
			node, err := live.Start(config)
			if err != nil {
				log.Fatal(err)
			}
			nodes = append(nodes, node)
			for i := 0; nodes[i%len(nodes)].AddVoter(ctx, config.ID) != nil && ctx.Err() == nil; i++ {
				time.Sleep(10 * time.Millisecond) // Another node may have become the leader.
			}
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
