package core

import (
	"slices"

	"glassraft/core/internal/raftstate"
	"glassraft/fsm"
)

// Digest returns a hash of everything that decides what the cluster can do next: what the
// nodes have on disk and in memory, the messages in flight and the links that are cut.
// Clusters with the same digest have the same future, as long as no time passes, no client
// acts, no copy of a disk is restored, and links lose and duplicate nothing by themselves.
//
// It leaves out times, timers, the order in which messages were sent, and the ids of messages,
// operations and requests. So the same state has the same digest however it was reached.
func (c *Cluster) Digest() uint64 {
	h := raftstate.Hash(0)
	for _, n := range c.nodes {
		h = h.AddUint(uint64(n.digest()))
	}
	messages := raftstate.Hash(0)
	for _, m := range c.network.inFlight { // add the hashes, so that the order of the messages does not matter
		messages += raftstate.Hash(0).AddValue(m.Raft).AddBool(m.Held).AddBool(m.Lost())
	}
	h = h.AddUint(uint64(messages))
	for _, id := range c.LinksApart() {
		h = h.AddUint(uint64(id.From)).AddUint(uint64(id.To)).AddBool(c.network.isCut(id.From, id.To))
	}
	return uint64(h)
}

// digest returns a hash of the node's disk and memory, without its timers.
func (n *Node) digest() raftstate.Hash {
	h := raftstate.Hash(0).AddValue(n.config.Options).AddBool(n.Up()).AddBool(n.paused).AddBool(n.stuck)
	h = h.AddBool(n.DiskHangs()).AddValue(n.saved).AddUint(uint64(n.applied)).AddUint(uint64(n.reapplyUpTo))
	h = h.AddValue(n.membership).AddValue(n.durable.membership).AddUint(uint64(n.durable.applied))
	h = hashMachine(hashMachine(h, n.machine), n.durable.machine)

	snapshot, err := n.store.Snapshot()
	panicOnStorageError(err)
	purged, last := n.store.LogState()
	h = h.AddValue(snapshot).AddUint(uint64(purged.Index)).AddUint(uint64(purged.Term))
	if last.Index > purged.Index {
		entries, err := n.store.Entries(uint64(purged.Index)+1, uint64(last.Index)+1, ^uint64(0))
		panicOnStorageError(err)
		h = h.AddValue(entries)
	}
	for _, op := range slices.Concat(n.Pending()) {
		h = h.AddBool(op.Apply).AddValue(op.message)
	}
	h = h.AddValue(n.deferredReports)
	if n.rn == nil {
		return h
	}
	return h.AddNode(n.internals)
}

// hashMachine adds the state of a state machine, which may be nil, to the hash. If the
// machine cannot take snapshots, its state is left out. That loses nothing: the log was then
// never compacted, so it determines the state.
func hashMachine(h raftstate.Hash, m fsm.StateMachine) raftstate.Hash {
	if m == nil {
		return h.AddUint(0)
	}
	var state []byte
	failure := callMachine(func() (err error) {
		state, err = m.Snapshot()
		return err
	})
	if failure != nil {
		return h.AddUint(^uint64(0))
	}
	return h.AddBytes(state)
}
