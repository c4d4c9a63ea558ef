package main

import (
	"context"
	"io"
	"log"
	"sync"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/fsm"
)

// environment is a node's access to time, the network and durable storage.
type environment struct {
	ticks    <-chan time.Time
	transmit func(to uint64, data []byte) bool // returns false if the message is known to be lost
	sync     func()                            // makes all writes to the disk durable, atomically
}

// node is one member of the cluster, from its start to its crash. Only its disk outlives it.
type node struct {
	raft    raft.Node
	disk    *disk
	env     environment
	inbox   chan []byte
	waiting sync.Map // the clients' requests: a waiter for each ID
	cancel  context.CancelFunc
	done    chan struct{} // closed when the node has stopped

	// These belong to the goroutine of run.
	machine *fsm.KV
	applied uint64
	members *raftpb.ConfState // as of the index applied
	changes [][]byte          // the IDs of the membership changes that the current Ready has applied
	reads   []raft.ReadState  // confirmed, but ahead of the state machine
}

// startNode starts a node from its disk. The first start is no different from a restart.
func startNode(id uint64, d *disk, env environment) *node {
	ctx, cancel := context.WithCancel(context.Background())
	n := &node{
		disk:    d,
		env:     env,
		inbox:   make(chan []byte, 256),
		cancel:  cancel,
		done:    make(chan struct{}),
		machine: fsm.NewKV(),
	}
	n.startRaft(id)
	go n.run(ctx)
	return n
}

// startRaft rebuilds the state machine from the snapshot. raft then hands out the committed entries after it again.
func (n *node) startRaft(id uint64) {
	snapshot, err := n.disk.Snapshot()
	must(err)
	if !raft.IsEmptySnap(snapshot) {
		// Take the applied index from the same record as the data, so that it can't be ahead of the data.
		// #lesson.applied-too-high
		n.restore(snapshot)
	}
	n.raft = raft.RestartNode(&raft.Config{
		ID:      id,
		Storage: n.disk.Store,
		// Say what the state machine already holds, or raft hands out those entries again. #lesson.applied-unset
		Applied: n.applied,

		ElectionTick:    10,
		HeartbeatTick:   1,
		MaxSizePerMsg:   1 << 20,
		MaxInflightMsgs: 256,

		PreVote:           true,
		CheckQuorum:       true,
		StepDownOnRemoval: true,
		// Step blocks on a forwarded proposal while there is no leader, which would stall the loop.
		DisableProposalForwarding: true,

		Logger: quiet,
	})
}

var quiet = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}

// stop is as good as a crash: it saves nothing.
func (n *node) stop() {
	n.cancel()
	<-n.done
}

// must ends the process. A node must not continue after a failed write.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
