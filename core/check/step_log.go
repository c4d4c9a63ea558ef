package check

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
)

// This file checks the changes to a node's log. It computes the log that the node should have after the step, and
// compares it with raft's actual log. The actual log is taken to be raft's unsaved snapshot and entries on top of what
// has really reached the disk. So the comparison also fails if raft treats an entry as saved too early.

func entryID(e *raftpb.Entry) core.LogID {
	return core.LogID{Term: core.Term(e.GetTerm()), Index: core.Index(e.GetIndex())}
}

// previousID returns a message's LogTerm and Index. In a MsgApp they identify the entry before the new ones, and in a
// vote request the candidate's last entry.
func previousID(m *raftpb.Message) core.LogID {
	return core.LogID{Term: core.Term(m.GetLogTerm()), Index: core.Index(m.GetIndex())}
}

// snapshotID returns the last entry that the snapshot in a message covers.
func snapshotID(m *raftpb.Message) core.LogID { return lastCovered(m.GetSnapshot()) }

func lastCovered(snapshot *raftpb.Snapshot) core.LogID {
	meta := snapshot.GetMetadata()
	return core.LogID{Term: core.Term(meta.GetTerm()), Index: core.Index(meta.GetIndex())}
}

// idAt returns the ID of the entry at an index. Its Term is 0 if diskModel.term doesn't find the entry.
func (d *diskModel) idAt(index core.Index) core.LogID {
	term, _ := d.term(index)
	return core.LogID{Term: term, Index: index}
}

func (d *diskModel) lastID() core.LogID { return d.idAt(d.last) }

// matches reports whether the log has this entry. The zero LogID, which precedes index 1, matches every log.
func (d *diskModel) matches(id core.LogID) bool {
	return d.idAt(id.Index) == id && (id.Term != 0 || id.Index == 0)
}

// overwrite replaces everything from the index of the first entry on.
func (d *diskModel) overwrite(entries []*raftpb.Entry) {
	for _, e := range entries {
		id := entryID(e)
		d.truncate(id.Index - 1)
		d.appendEntry(id.Index, id.Term)
	}
}

// actualLog is the log that raft really has, as opposed to the expected one in knowledge.log.
type actualLog struct {
	base    diskModel // the disk, or an unsaved snapshot; must not be modified
	unsaved []*raftpb.Entry
}

func (s *step) actualLog() actualLog {
	actual := actualLog{base: s.stored.disk, unsaved: s.actual.Unsaved()}
	if snapshot := s.actual.Internals().UnstableSnapshot(); snapshot != nil {
		actual.base = diskModel{}
		actual.base.installSnapshot(lastCovered(snapshot))
	}
	return actual
}

// firstUnsaved returns the index after the part of the log that raft reads from base.
func (h *actualLog) firstUnsaved() core.Index {
	if len(h.unsaved) == 0 {
		return h.base.last + 1
	}
	return entryID(h.unsaved[0]).Index
}

func (h *actualLog) last() core.Index { return h.firstUnsaved() + core.Index(len(h.unsaved)) - 1 }

// idAt is like diskModel.idAt.
func (h *actualLog) idAt(index core.Index) core.LogID {
	switch first := h.firstUnsaved(); {
	case index < first:
		return h.base.idAt(index)
	case index <= h.last():
		return entryID(h.unsaved[index-first])
	}
	return core.LogID{Index: index}
}

// difference returns an index at which the two logs differ, or 0 if it finds none. It doesn't compare every entry, only
// the last indexes, the last saved entry, and the first and last entry of each termRun that ends at or after from.
func (h *actualLog) difference(log *diskModel, from core.Index) core.Index {
	if h.last() != log.last {
		return min(h.last(), log.last) + 1
	}
	if saved := h.firstUnsaved() - 1; h.idAt(saved) != log.idAt(saved) {
		return saved
	}
	for i, end := len(log.runs)-1, log.last; i >= 0 && end >= from; i-- {
		for _, index := range [...]core.Index{log.runs[i].first, end} {
			if h.idAt(index) != log.idAt(index) {
				return index
			}
		}
		end = log.runs[i].first - 1
	}
	return 0
}

// checkLog checks what the step did to the log. A node may always ignore a message, as if it had been lost.
func (s *step) checkLog() {
	actual := s.actualLog()
	changed := actual.difference(&s.log, s.before.Commit) != 0
	// Translators: {when} in "{node} has {held} {when}, where it should have {expected}."
	rule, cause := durableWrite, say.Text("by what it keeps in memory and what its disk has written")
	switch {
	case s.stale():
		// Translators: {when} in "{node} has {held} {when}, where it should have {expected}."
		rule, cause = staleTerm, say.Text("after a message from an earlier term")
	case s.receivedFresh(raftpb.MsgApp) && s.state.Role != core.Leader:
		// Translators: {when} in "{node} has {held} {when}, where it should have {expected}."
		rule, cause = s.followAppend(changed), say.Text("after an append")
	case s.receivedFresh(raftpb.MsgSnap) && s.state.Role != core.Leader:
		// Translators: {when} in "{node} has {held} {when}, where it should have {expected}."
		rule, cause = neededSnapshot, say.Text("after a snapshot")
		s.followSnapshot(changed || actual.base.snapshotIndex > s.log.snapshotIndex)
	case s.ledTerm != 0 && actual.last() > s.log.last:
		// Translators: {when} in "{node} has {held} {when}, where it should have {expected}."
		rule, cause = ownTermAppend, say.Text("as the leader")
		s.followLeaderAppend(&actual)
	}
	if !changed {
		return
	}
	if index := actual.difference(&s.log, s.before.Commit); index != 0 {
		if rule == consistencyCheck {
			s.report(rule, "{node} takes entries that follow entry {entry}, though it has {held}.", previousID(s.input), describeSlot(s.log.idAt(previousID(s.input).Index)))
		} else {
			s.report(rule, "{node} has {held} {when}, where it should have {expected}.", describeSlot(actual.idAt(index)), cause, describeSlot(s.log.idAt(index)))
		}
		s.log = actual.base.clone()
		s.log.overwrite(actual.unsaved)
	}
}

// Translators: what a log or a disk has, as {held} or {expected}.
// describeSlot returns "entry 5 (term 2)", or "nothing at index 5" if the term is 0.
func describeSlot(id core.LogID) string {
	if id.Term == 0 {
		return say.Fill("nothing at index {index}", id.Index)
	}
	return say.Fill("entry {entry}", describeID(id))
}

// followAppend applies a MsgApp to the expected log, provided that the actual log changed. It returns the rule that is
// broken if the two logs still differ afterwards.
func (s *step) followAppend(changed bool) Property {
	last, entries := previousID(s.input), s.input.GetEntries()
	if !s.log.matches(last) {
		return consistencyCheck
	}
	for len(entries) > 0 && s.log.matches(entryID(entries[0])) {
		last, entries = entryID(entries[0]), entries[1:]
	}
	if changed && len(entries) > 0 {
		if first := entryID(entries[0]); first.Index <= s.before.Commit {
			s.report(conflictOnlyCut, "{node} replaces entry {entry} by entry {other}, though its commit index is {index}.", s.log.idAt(first.Index), first, s.before.Commit)
		}
		s.log.overwrite(entries)
		last = s.log.lastID()
	}
	s.matchedUpTo = last.Index
	return conflictOnlyCut
}

// followSnapshot applies a MsgSnap to the expected log, if the node accepted the snapshot.
func (s *step) followSnapshot(taken bool) {
	id := snapshotID(s.input)
	if taken {
		switch {
		case id.Index <= s.before.Commit:
			s.report(neededSnapshot, "{node} replaces its log by a snapshot up to entry {entry}, though its commit index is {index}.", id, s.before.Commit)
		case s.log.matches(id):
			s.report(neededSnapshot, "{node} replaces its log by a snapshot up to entry {entry}, though the log has that entry and ends with entry {last}.", id, s.log.lastID())
		}
		s.log.installSnapshot(id)
		s.config = configurationOf(core.MembershipOf(s.input.GetSnapshot().GetMetadata().GetConfState()))
		s.handedApply = id.Index
	}
	if s.log.matches(id) {
		s.matchedUpTo = id.Index
	}
}

// followLeaderAppend adds a leader's new entries to the expected log, with the term that they should have.
func (s *step) followLeaderAppend(actual *actualLog) {
	for index := max(s.log.last+1, actual.firstUnsaved()); index <= actual.last(); index++ {
		s.log.appendEntry(index, s.ledTerm)
		s.checkNewChange(actual.unsaved[index-actual.firstUnsaved()])
	}
}
