package live_test

import (
	"context"
	"fmt"
	"log"

	"glassraft/core"
	"glassraft/core/live"
	"glassraft/fsm"
)

// byteCounter adds up the lengths of its requests.
type byteCounter struct{ total, applied uint64 }

func (c *byteCounter) Apply(index uint64, request []byte) (fsm.Response, error) {
	if index <= c.applied {
		return fsm.Response{}, fsm.ErrAlreadyApplied
	}
	c.applied = index
	c.total += uint64(len(request))
	return fsm.Response{Status: fsm.StatusValue, Value: fmt.Sprint(c.total)}, nil
}

func (c *byteCounter) Snapshot() ([]byte, error) { return fmt.Append(nil, c.total, c.applied), nil }

func (c *byteCounter) Restore(snapshot []byte) error {
	var restored byteCounter
	if _, err := fmt.Sscan(string(snapshot), &restored.total, &restored.applied); err != nil {
		return fmt.Errorf("%w: %w", fsm.ErrBadSnapshot, err)
	}
	*c = restored
	return nil
}

func (c *byteCounter) LastApplied() uint64 { return c.applied }

func Example_ownMachine() {
	newMachine := func() fsm.StateMachine { return &byteCounter{} }
	node, err := live.Start(live.Config{ID: 1, Peers: []core.NodeID{1}, Machine: newMachine})
	if err != nil {
		log.Fatal(err)
	}
	defer node.Stop()
	fmt.Println(node.Write(context.Background(), "glass"))
	fmt.Println(node.Write(context.Background(), "raft"))
	// Output:
	// 5 <nil>
	// 9 <nil>
}
