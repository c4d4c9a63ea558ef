package table

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app/session"
)

// Ballot is a node's term and its vote in that term. The zero value means that there is neither.
type Ballot struct {
	Term core.Term
	Vote core.NodeID
}

// Loss is what a node has lost.
type Loss struct {
	Entries []LostEntry // entries that were overwritten, or lost with the memory or the disk
	Memory  Ballot      // the term and vote in memory before a crash
	Disk    Ballot      // the term and vote on the disk before it was wiped or replaced
}

// LostEntry is an entry that a node no longer has.
type LostEntry struct {
	view.Entry
	InCrash bool // it was only in memory when the node crashed
}

// lossBetween returns what a node has lost between two frames. Compacting applied entries is not a loss. If a snapshot
// replaces entries that weren't applied, the frames don't show whether it includes them, so they count as lost here,
// and RecentLoss filters them.
func lossBetween(was, is *view.Node) (loss Loss) {
	hasCrashed := was.Up && !is.Up
	if hasCrashed {
		loss.Memory = Ballot{was.Term, was.Vote}
	}
	forgotVote := is.Saved.Term == was.Saved.Term && was.Saved.Vote != 0 && is.Saved.Vote == 0
	if is.Saved.Term < was.Saved.Term || forgotVote {
		loss.Disk = Ballot{was.Saved.Term, was.Saved.Vote}
	}
	kept := min(is.CoveredIndex(), was.Applied)
	for _, e := range slices.Backward(was.Log.Entries) {
		if e.ID.Index <= kept || TermAt(&is.Log, e.ID.Index) == e.ID.Term {
			break
		}
		loss.Entries = append(loss.Entries, LostEntry{e, hasCrashed && !e.OnDisk})
	}
	return loss
}

// TermAt returns the term at an index of a log, or 0 if the log doesn't know it.
func TermAt(log *view.Log, index core.Index) core.Term {
	if index == log.Compacted.Index {
		return log.Compacted.Term
	}
	e, _ := log.At(index)
	return e.ID.Term
}

// losses holds the recent losses: those after event number since, up to frame. eventID identifies the frame's event.
type losses struct {
	frame   *view.Frame
	eventID history.EventID
	since   int
	list    []nodeLoss // the oldest first; copied on write, because a rollback may restore a model that shares it
}

type nodeLoss struct {
	Loss
	node  core.NodeID
	event int
}

// RecentLoss returns what a node has just lost. The most recently lost entries come first, and entries that the node's
// snapshot includes are left out.
func (m *Model) RecentLoss(id core.NodeID) (all Loss) {
	if m.losses.frame != m.session.Frame {
		return all
	}
	for _, l := range m.losses.list {
		if l.node != id {
			continue
		}
		all.Entries = slices.Concat(l.Entries, all.Entries)
		if l.Memory != (Ballot{}) {
			all.Memory = l.Memory
		}
		if l.Disk != (Ballot{}) {
			all.Disk = l.Disk
		}
	}
	n, _ := m.session.Frame.Node(id)
	all.Entries = slices.DeleteFunc(all.Entries, func(e LostEntry) bool {
		return e.ID.Index <= n.CoveredIndex() && !m.session.Checks().Replaced(e.ID)
	})
	return all
}

// lossEventsMax is the number of events after which a loss is no longer shown, even if nothing else has happened.
const lossEventsMax = 400

// findLosses updates the losses, and reports whether they may have changed.
func (m *Model) findLosses(scope Scope) (changed bool, err error) {
	run, old := m.session, m.losses
	if m.ring == nil || run.Mode().Recording() != nil {
		m.losses = losses{}
		return len(old.list) > 0, nil
	}
	h, since := run.History(), scope.Since
	if scope.Need == nil {
		since = m.eventsBeforeStoryItem()
	}
	if description := run.Description(); description != nil {
		since = min(since, h.Depth(description.Since)-1)
	}
	since = max(since, run.Frame.Event-lossEventsMax)
	if old.frame == run.Frame && old.since == since {
		return false, nil
	}
	now := losses{frame: run.Frame, eventID: h.At(), since: since}
	if old.frame != nil && old.since <= since && m.continuesFrom(old) {
		now.list = slices.DeleteFunc(slices.Clone(old.list), func(l nodeLoss) bool { return l.event <= since })
		if since < run.Frame.Event {
			now.add(old.frame, run.Frame)
		}
	} else {
		err = now.replay(h)
	}
	m.losses = now
	return len(old.list)+len(now.list) > 0, err
}

// continuesFrom reports whether the current frame directly follows old.frame, or equals it. While the run is playing,
// it may be several events later on the same branch.
func (m *Model) continuesFrom(old losses) bool {
	h, distance := m.session.History(), m.session.Frame.Event-old.frame.Event
	if distance < 0 || distance > 1 && !m.session.IsRunning() {
		return false
	}
	id := h.At()
	for range distance {
		id = h.Parent(id)
	}
	return id == old.eventID
}

// eventsBeforeStoryItem returns the number of events before the second-to-last event that has a story item. The last
// one would be too late, because a loss often happens shortly before the item that reports it.
func (m *Model) eventsBeforeStoryItem() int {
	h := m.session.History()
	s := h.Story(h.At())
	for i := s.Len() - 2; i >= 0; i-- {
		if event := s.Item(i).Event; event < s.Item(i+1).Event {
			return event - 1
		}
	}
	return 0
}

// add adds the losses between two frames.
func (l *losses) add(before, after *view.Frame) {
	for i := range min(len(before.Nodes), len(after.Nodes)) {
		was, is := &before.Nodes[i], &after.Nodes[i]
		loss := lossBetween(was, is)
		if was.WithRaftLog() != was || is.WithRaftLog() != is { // A snapshot replaces entries in memory first, and on disk later.
			loss.Entries = append(loss.Entries, lossBetween(was.WithRaftLog(), is.WithRaftLog()).Entries...)
		}
		if len(loss.Entries) > 0 || loss.Memory != (Ballot{}) || loss.Disk != (Ballot{}) {
			l.list = append(l.list, nodeLoss{loss, after.Nodes[i].ID, after.Event})
		}
	}
}

// mayBeOverwriting reports whether a node's unsaved entries may have replaced others. Once an entry of its current term is on
// disk, its log agrees with the leader's.
func mayBeOverwriting(n *view.Node) bool {
	entries := n.Log.Entries
	saved := len(entries)
	for saved > 0 && !entries[saved-1].OnDisk {
		saved--
	}
	return saved < len(entries) && (saved == 0 || entries[saved-1].ID.Term < n.Term)
}

// replay finds the losses by replaying the few events that may have caused one.
func (l *losses) replay(h *history.History) error {
	const destructive = history.Crashed | history.Panicked | history.SnapshotInstalled | history.DiskWiped | history.DiskRestored
	// An append overwrites entries in memory, some time before it does so on disk.
	var overwrites [core.NodesMax + 1]bool
	for i := range l.frame.Nodes {
		overwrites[i+1] = mayBeOverwriting(&l.frame.Nodes[i])
	}
	var events []history.EventID
	for id := l.eventID; h.Depth(id) > l.since; id = h.Parent(id) {
		mark := h.Mark(id)
		overwrites[mark.Node] = overwrites[mark.Node] || mark.Milestones.Has(history.LogOverwritten)
		mayOverwrite := mark.MsgType == raftpb.MsgSnap || mark.MsgType == raftpb.MsgApp && overwrites[mark.Node]
		if mark.Milestones&destructive != 0 || mayOverwrite {
			events = append(events, id)
		}
	}
	for _, id := range slices.Backward(events) {
		before, err := session.FrameBefore(h, id, l.frame)
		if err != nil {
			return err
		}
		l.add(before, view.CaptureAfter(before, h.Cluster()))
	}
	return h.Seek(l.eventID)
}
