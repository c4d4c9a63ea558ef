package live_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"glassraft/core"
	"glassraft/core/live"
)

func Example() {
	node, err := live.Start(live.Config{ID: 1, Peers: []core.NodeID{1}})
	if err != nil {
		log.Fatal(err)
	}
	defer node.Stop()
	fmt.Println(node.Write(context.Background(), "set x 5"))
	fmt.Println(node.Read(context.Background(), "x"))
	// Output:
	// ok <nil>
	// 5 true <nil>
}

// A request with a session takes effect once, even if another leader gets it again.
func Example_threeNodes() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	peers, network := []core.NodeID{1, 2, 3}, &live.Network{}
	var nodes []*live.Node
	for _, id := range peers {
		node, err := live.Start(live.Config{ID: id, Peers: peers, Transport: network})
		if err != nil {
			log.Fatal(err)
		}
		defer node.Stop()
		nodes = append(nodes, node)
	}
	write := func(request string) (leader *live.Node) {
		for ; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			for _, node := range nodes {
				_, err := node.Write(ctx, request)
				if errors.Is(err, live.ErrRefused) {
					log.Fatal(err) // A retry would not help.
				}
				if err == nil {
					return node
				}
			}
		}
		panic(ctx.Err())
	}

	leader := write("@alice/1 append x a")
	leader.Stop()
	leader = write("@alice/1 append x a") // as if the first answer had been lost
	fmt.Println(leader.Read(ctx, "x"))
	// Output: a true <nil>
}
