package live_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"maps"
	"slices"
	"strings"
	"time"

	"glassraft/core"
	"glassraft/core/live"
	"glassraft/fsm"
)

// group is the nodes of one cluster, by their IDs.
type group map[core.NodeID]*live.Node

func (g group) start(id core.NodeID, peers []core.NodeID, transport live.Transport) {
	node, err := live.Start(live.Config{ID: id, Peers: peers, Transport: transport, ElectionTimeout: 300 * time.Millisecond})
	if err != nil {
		log.Fatal(err)
	}
	g[id] = node
}

func (g group) stop() {
	for _, node := range g {
		node.Stop()
	}
}

// retry repeats a call until it succeeds at some node. The call must be safe to repeat.
func (g group) retry(ctx context.Context, call func(*live.Node) error) {
	ids := slices.Sorted(maps.Keys(g))
	for i := 0; ; i++ {
		err := call(g[ids[i%len(ids)]])
		if notLeader, ok := errors.AsType[live.NotLeaderError](err); ok && g[notLeader.Leader] != nil {
			err = call(g[notLeader.Leader])
		}
		if err == nil {
			return
		}
		if errors.Is(err, live.ErrRefused) || ctx.Err() != nil {
			log.Fatal(err)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// catchUp waits until a node has applied all acknowledged writes.
func (g group) catchUp(ctx context.Context, id core.NodeID) {
	g.retry(ctx, func(*live.Node) error { return g[id].View(ctx, func(fsm.StateMachine) {}) })
}

// This restarts one node at a time, while the others keep accepting writes.
func ExampleNode_HandOver() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	g, peers, network := group{}, []core.NodeID{1, 2, 3}, &live.Network{}
	defer g.stop()
	for _, id := range peers {
		g.start(id, peers, network)
	}

	for _, id := range peers {
		g.retry(ctx, func(*live.Node) error { return g[id].HandOver(ctx) })
		g[id].Stop()
		request := fmt.Sprintf("@alice/%d append x %v", id, id)
		g.retry(ctx, func(n *live.Node) error { _, err := n.Write(ctx, request); return err })
		if err := g[id].Restart(); err != nil {
			log.Fatal(err)
		}
		g.catchUp(ctx, id)
	}
	var x string
	g.retry(ctx, func(n *live.Node) (err error) { x, _, err = n.Read(ctx, "x"); return err })
	fmt.Println(x)
	// Output: S1S2S3
}

// This replaces S3 with a new node, S4.
func ExampleNode_AddLearner() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	g, peers, network := group{}, []core.NodeID{1, 2, 3}, &live.Network{}
	defer g.stop()
	for _, id := range peers {
		g.start(id, peers, network)
	}

	g.retry(ctx, func(n *live.Node) error { return n.Remove(ctx, 3) })
	for _, id := range []core.NodeID{1, 2} { // Until both have applied the removal, they may need S3's vote.
		for slices.Contains(g[id].Members().Voters, 3) && ctx.Err() == nil {
			time.Sleep(10 * time.Millisecond)
		}
	}
	g[3].Stop()

	g.start(4, nil, network)
	g.retry(ctx, func(n *live.Node) error { return n.AddLearner(ctx, 4) })
	g.catchUp(ctx, 4)
	g.retry(ctx, func(n *live.Node) error { return n.AddVoter(ctx, 4) })
	g.catchUp(ctx, 4)
	fmt.Println(g[4].Members().Voters)
	// Output: [S1 S2 S4]
}

// A program can wait for a change of leader without polling.
func ExampleNode_Status() {
	node, err := live.Start(live.Config{ID: 1, Peers: []core.NodeID{1}})
	if err != nil {
		log.Fatal(err)
	}
	defer node.Stop()
	waitUntil := func(holds func(live.Status) bool) {
		for status := node.Status(); !holds(status); status = node.Status() {
			<-status.LeaderChanged
		}
	}
	waitUntil(func(s live.Status) bool { return s.Leader != 0 })
	fmt.Println(node.Status().Leader, "leads")
	// Output: S1 leads
}

// The error of a write says what to do next. Test for ErrInDoubt first, because it comes together with other errors.
func ExampleNode_Write() {
	node, err := live.Start(live.Config{ID: 1, Peers: []core.NodeID{1}})
	if err != nil {
		log.Fatal(err)
	}
	write := func(request string) {
		switch _, err := node.Write(context.Background(), request); {
		case err == nil:
			fmt.Println("done")
		case errors.Is(err, live.ErrInDoubt):
			fmt.Println("it may have taken effect: resend it only if it has a session")
		case errors.Is(err, live.ErrRefused):
			fmt.Println("refused: don't retry")
		case errors.Is(err, live.ErrStopped):
			fmt.Println("no effect: try another node")
		default:
			fmt.Println("no effect: retry")
		}
	}
	write("@alice/1 set x 5")
	write("@" + strings.Repeat("a", fsm.ClientBytesMax+1) + "/1 set x 6") // The client's name is too long.
	node.Stop()
	write("@alice/2 set x 7")
	// Output:
	// done
	// refused: don't retry
	// no effect: try another node
}
