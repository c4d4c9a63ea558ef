package main

import (
	"context"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// run is the only goroutine that writes to the node's disk or touches its state machine.
func (n *node) run(ctx context.Context) {
	defer close(n.done)
	defer n.raft.Stop()
	for {
		select {
		case <-n.env.ticks:
			n.raft.Tick()
		case data := <-n.inbox:
			// Step messages between two Readys. From another goroutine, a snapshot could overtake a
			// membership change that is still to be applied, even with synchronous writes.
			// #lesson.change-after-snapshot
			n.receive(data)
			// Step the messages that are already waiting, too, so that they share one Ready and one sync. Later
			// ones wait for the next turn, so a flood can't starve ticks and Readys.
			for range len(n.inbox) {
				n.receive(<-n.inbox)
			}
		case rd := <-n.raft.Ready():
			n.handleReady(rd)
		case <-ctx.Done():
			return
		}
	}
}

func (n *node) handleReady(rd raft.Ready) {
	// 1. Write.
	if !raft.IsEmptySnap(rd.Snapshot) {
		must(n.disk.ApplySnapshot(rd.Snapshot))
	}
	must(n.disk.Append(rd.Entries))
	if !raft.IsEmptyHardState(rd.HardState) {
		// Save the whole HardState: the term, the vote and the commit index. #lesson.vote-not-on-disk
		must(n.disk.SetHardState(rd.HardState))
	}
	if needsSync(rd) {
		// A crash must keep all three writes or none of them. #lesson.hard-state-first
		n.env.sync()
	}

	// 2. Send.
	for _, m := range rd.Messages {
		// Send only after the sync: votes and acknowledgements promise that it is done. #lesson.acknowledged-too-early
		n.send(m)
	}

	// 3. Apply.
	if !raft.IsEmptySnap(rd.Snapshot) {
		n.restore(rd.Snapshot)
	}
	for _, e := range rd.CommittedEntries {
		n.apply(e)
	}
	n.serveReads(rd.ReadStates)

	// 4. Advance.
	// This tells raft that the Ready is written and applied. With AsyncStorageWrites, responses take the place of this
	// call, and must keep their order. #lesson.responses-out-of-order
	n.raft.Advance()
	n.maybeSnapshot()
	n.replyToChanges()
}

// needsSync is false for a heartbeat, and for a commit index alone, which the leader repeats after a crash. MustSync
// covers the term, the vote and entries, but not a snapshot.
func needsSync(rd raft.Ready) bool { return rd.MustSync || !raft.IsEmptySnap(rd.Snapshot) }

// send never waits for the receiver: raft copes with lost messages.
func (n *node) send(m *raftpb.Message) {
	// Send bytes, not the pointer: raft keeps and modifies the messages that it is given. #lesson.messages-shared
	data, err := proto.Marshal(m)
	must(err)
	status := raft.SnapshotFinish // On a real network, wait until the transfer has ended.
	if !n.env.transmit(m.GetTo(), data) {
		n.raft.ReportUnreachable(m.GetTo())
		status = raft.SnapshotFailure
	}
	if m.GetType() == raftpb.MsgSnap {
		// Report every snapshot, lost or not. Until then, the leader sends that follower no entries.
		// #lesson.snapshot-not-reported
		n.raft.ReportSnapshot(m.GetTo(), status)
	}
}

func (n *node) receive(data []byte) {
	m := &raftpb.Message{}
	must(proto.Unmarshal(data, m))
	must(n.raft.Step(context.Background(), m))
}
