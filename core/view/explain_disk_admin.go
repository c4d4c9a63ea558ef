package view

import (
	"fmt"

	"glassraft/core"
)

// This file explains what operators do to disks: wiping, copying, restoring, and forcing a new cluster.

// explainWipeDisk says what a node forgets with its disk, and what its driver puts on the new one.
func (s *explainer) explainWipeDisk(e core.WipeDisk) string {
	text := fmt.Sprintf("%v gets a new, empty disk, but keeps its name. It has forgotten any votes it gave and any entries it acknowledged. Raft relies on both.", e.Node)
	if n, _ := s.after.Node(e.Node); len(n.Membership.Voters) > 0 {
		text += fmt.Sprintf(" Its driver sets it up like a new node, with the configuration that it first started with: %s.", membershipText(core.Membership(n.Membership)))
	}
	return text
}

// explainCopyDisk says what the copy of a disk holds.
func (s *explainer) explainCopyDisk(e core.CopyDisk) string {
	fx, _ := s.effects.First(core.KindDiskCopied).(core.DiskCopied)
	text := fmt.Sprintf("Copy %d holds %v’s disk as it is now: %s.", fx.Copy.Number, e.Node, diskCopyText(fx.Copy))
	if n, _ := s.after.Node(e.Node); n.Up && n.Log.Last().Index > n.Log.lastOnDisk() {
		text += " It doesn’t include entries that are still in memory."
	}
	return text
}

// diskCopyText names what a copy of a disk holds.
func diskCopyText(d core.DiskCopy) string {
	return diskContentsText(d.Saved.Vote.Term, d.Saved.Vote.Node, d.Last)
}

// diskContentsText names what a disk holds: "term 2, a vote for S1 and the log up to
// index 3".
func diskContentsText(term core.Term, vote core.NodeID, last core.LogID) string {
	given := "no vote"
	if vote != 0 {
		given = fmt.Sprintf("a vote for %v", vote)
	}
	log := "an empty log"
	if last.Index > 0 {
		log = fmt.Sprintf("the log up to index %d", last.Index)
	}
	return fmt.Sprintf("term %d, %s and %s", term, given, log)
}

// explainRestoreDisk says what the node forgets when it gets another disk.
func (s *explainer) explainRestoreDisk(e core.RestoreDisk) string {
	fx, _ := s.effects.First(core.KindDiskRestored).(core.DiskRestored)
	text := fmt.Sprintf("%v’s disk goes back to copy %d: %s.", e.Node, fx.Copy.Number, diskCopyText(fx.Copy))
	if fx.Copy.Node != e.Node {
		text = fmt.Sprintf("%v gets copy %d of %v’s disk: %s. It keeps its own name.", e.Node, fx.Copy.Number, fx.Copy.Node, diskCopyText(fx.Copy))
	}
	was, _ := s.before.Node(e.Node)
	return text + describeLostState(was, fx.Copy)
}

// describeLostState says which votes and acknowledged entries are missing from the node's restored disk.
func describeLostState(was *Node, d core.DiskCopy) string {
	entries := was.Log.Last().Index > d.Last.Index || !was.Log.hasEntry(d.Last)
	vote := was.Saved.Term > d.Saved.Vote.Term || was.Saved.Term == d.Saved.Vote.Term && was.Saved.Vote != d.Saved.Vote.Node
	switch {
	case entries && vote:
		return " It has forgotten its latest term and vote, and entries that it may have acknowledged. Raft relies on all of them."
	case entries:
		return " It has forgotten entries that it may have acknowledged. Raft relies on them."
	case vote:
		return " It has forgotten its latest term and vote. Raft relies on both."
	}
	return " It hasn’t forgotten any promise."
}

// hasEntry reports whether the log has an entry, or has compacted it.
func (l Log) hasEntry(id core.LogID) bool {
	entry, found := l.At(id.Index)
	return found && entry.ID == id || id.Index <= l.Compacted.Index
}

// explainForceNewCluster says what the driver writes to the node's disk, and what may
// be lost.
func (s *explainer) explainForceNewCluster(e core.ForceNewCluster) string {
	fx, _ := s.effects.First(core.KindClusterForced).(core.ClusterForced)
	text := fmt.Sprintf("%v becomes the only member of a new cluster. Its driver goes behind raft’s back: it writes entries that remove all the others, and treats them as committed.", e.Node)
	if saved, ok := s.effects.First(core.KindHardStateSaved).(core.HardStateSaved); ok {
		text += fmt.Sprintf(" It gives them a new term, %d, so that they can’t be mistaken for older entries.", saved.After.Vote.Term)
	}
	if fx.Discarded > 0 {
		entries := "its last entry"
		if fx.Discarded > 1 {
			entries = fmt.Sprintf("its last %d entries", fx.Discarded)
		}
		text += fmt.Sprintf(" It deletes %s, because it hasn’t heard that anything after index %d is committed.", entries, fx.Committed)
	}
	return text + fmt.Sprintf(" If the others committed anything after index %d, the new cluster has lost it.", fx.Committed)
}
