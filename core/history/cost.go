package history

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/fsm"
)

// The cost of a history is a deterministic estimate of the time and memory that its events took, including replays.
// Unlike Work, it distinguishes cheap events from expensive ones, so that package script can stop loading a saved run
// before it exhausts the memory. One unit is roughly one byte of data, or one visit to an element of a queue.
const (
	effectCost   = 100
	entryCost    = 20     // for an entry that is written or applied, or a link that is cut
	unsentCost   = 2000   // in a copy, for each message that raft has queued for its next Ready
	branchCost   = 20     // for each comparison in findChild
	keyCost      = 500    // for copying a key of a state machine
	memberCost   = 1000   // for each member that a restarted raft adds to its configuration
	lostDiskCost = 20_000 // for a wiped or restored disk, which makes observers copy their list of such disks
)

// ReplayCost returns what all events and replays have cost so far. It is a deterministic estimate of time and
// memory, in which one unit is roughly one byte.
func (h *History) ReplayCost() int64 { return h.cost }

// chargeEvent adds the cost of the current event.
func (h *History) chargeEvent(e core.Event) {
	h.cost += int64(len(h.cluster.InFlight()))
	isRoutine := schedule.IsRoutine(e)
	for _, n := range h.cluster.Nodes() {
		// Routine work uses only the ends of a node's queues, unless its driver has a bug.
		if !isRoutine || n.Options().Breaks != 0 {
			appends, applies := n.Pending()
			h.cost += int64(len(appends) + len(applies))
		}
	}
	for _, fx := range h.effects {
		h.cost += int64(effectCost + h.costOfData(fx))
	}
}

// chargeCopy adds the cost of copying the cluster to or from a checkpoint.
func (h *History) chargeCopy() { h.cost += h.costOfCopy() }

func (h *History) costOfCopy() int64 {
	cost := unsentCost * int64(h.unsentMessages())
	for _, n := range h.cluster.Nodes() {
		if kv, is := n.Machine().(*fsm.KV); is {
			cost += keyCost * int64(kv.Len())
		}
	}
	return cost
}

// costOfData returns the part of an effect's cost that grows with the data that it handles.
func (h *History) costOfData(fx core.Effect) int {
	switch fx := fx.(type) {
	case core.MessageSent:
		m := fx.Message.Raft
		return len(m.GetEntries()) + len(m.GetSnapshot().GetData())
	case core.EntriesAppended:
		return costOfEntries(fx.Entries...)
	case core.Applied:
		return costOfEntries(fx.Entry) + len(fx.Response.Value) + h.costOfAppend(fx)
	case core.RequestDone:
		return len(fx.Result.Response.Value)
	case core.SnapshotTaken:
		return fx.Bytes
	case core.NodeRestarted:
		nodes := h.cluster.Nodes()
		_, snapshotBytes := nodes[fx.Node-1].Disk().SnapshotSize()
		return memberCost*len(nodes) + snapshotBytes
	case core.LinksCut:
		return entryCost * len(fx.Links)
	case core.DiskWiped, core.DiskRestored:
		return lostDiskCost
	}
	return 0
}

// costOfAppend returns the cost of handling the key's value if the applied entry is an fsm.Append command, and otherwise
// 0.
func (h *History) costOfAppend(fx core.Applied) int {
	const bytesPerUnit = 8 // the checker and the frames read the whole value, which takes time but no memory
	kv, isKV := h.cluster.Nodes()[fx.Node-1].Machine().(*fsm.KV)
	request, err := fsm.ParseRequest(fx.Entry.GetData())
	if !isKV || err != nil {
		return 0
	}
	command, err := fsm.ParseCommand(request.Command)
	if err != nil || command.Verb != fsm.Append {
		return 0
	}
	value, _ := kv.Get(command.Key)
	return len(value) / bytesPerUnit
}

func costOfEntries(entries ...*raftpb.Entry) int {
	cost := 0
	for _, e := range entries {
		cost += entryCost + len(e.GetData())
	}
	return cost
}
