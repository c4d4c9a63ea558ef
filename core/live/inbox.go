package live

import (
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// Messages beyond these limits are lost, and raft sends them again.
const (
	inboxMax         = 1024
	deferredBytesMax = 2 * inflightBytesMax
)

// inbound is a message that raft has yet to get.
type inbound struct {
	*raftpb.Message
	bytes   int // of its entries' data
	arrived time.Time
}

// stepMessages passes the deferred messages and then the new ones to raft, except those that must wait.
func (l *loop) stepMessages() {
	isProbed := l.drainInbox()
	defersAppends := l.mustApplyFirst() && !isProbed // Deciding for each message would make writes wait longer.
	wasBehind := l.isBehind()
	if !wasBehind {
		// After the next batch, apply up to shortBacklogMax entries first. Otherwise the leader would outrun its other followers.
		l.resumeAt = l.core.Applied() + shortBacklogMax
	}
	count, bytes := 0, 0
	l.deferred = slices.DeleteFunc(l.deferred, func(m inbound) bool {
		if m.GetType() == raftpb.MsgTimeoutNow && time.Since(m.arrived) >= l.config.ElectionTimeout {
			return true // The leader has given up on this hand-over.
		}
		if !l.mustDefer(m.Message, defersAppends) {
			if wasBehind && m.GetType() == raftpb.MsgApp {
				l.pace(len(m.GetEntries()))
			}
			l.step(m.Message)
			return true
		}
		count, bytes = count+1, bytes+m.bytes
		return count > inboxMax || bytes > deferredBytesMax
	})
}

// drainInbox adds the new messages to the deferred ones, and reports whether the leader is probing for the end of the log. It then
// repeats its entries after each heartbeat, and only an answer stops that.
func (l *loop) drainInbox() (isProbed bool) {
	isBehind := l.isBehind()
	for range len(l.inbox) {
		m := <-l.inbox
		for _, e := range m.GetEntries() {
			m.bytes += len(e.GetData())
		}
		l.heardAt[core.NodeID(m.GetFrom())] = l.now
		if isBehind && !isProbed {
			isProbed = slices.ContainsFunc(l.deferred, m.repeats)
			if m.isEmptyAppend() { // Each heartbeat brings one, and only the latest matters.
				l.deferred = slices.DeleteFunc(l.deferred, inbound.isEmptyAppend)
			}
		}
		l.deferred = append(l.deferred, m)
	}
	return isProbed
}

func (m inbound) isEmptyAppend() bool {
	return m.GetType() == raftpb.MsgApp && len(m.GetEntries()) == 0
}

// repeats reports whether two messages have entries that begin at the same index.
func (m inbound) repeats(earlier inbound) bool {
	haveEntries := len(m.GetEntries()) > 0 && len(earlier.GetEntries()) > 0
	areAppends := m.GetType() == raftpb.MsgApp && earlier.GetType() == raftpb.MsgApp
	return haveEntries && areAppends && m.GetIndex() == earlier.GetIndex()
}

// step passes a message to raft, unless it shows that the founders differ. raft would refuse such a pre-vote in term 0, and panic.
func (l *loop) step(m *raftpb.Message) {
	if m.GetType() == raftpb.MsgPreVote && l.core.Up() && l.core.State().Term == 0 {
		_, own := l.core.Disk().LogState()
		if core.Term(m.GetLogTerm()) <= own.Term && core.Index(m.GetIndex()) < own.Index {
			l.fail(fmt.Errorf("the founders have different backups: %v's backup ends at index %d, but %v's log ends at %d (start them all from one)",
				l.config.ID, own.Index, core.NodeID(m.GetFrom()), m.GetIndex()))
			_ = l.core.Crash(core.CrashClean, 0)
			return
		}
	}
	_ = l.core.Step(&core.Message{Raft: m})
}

// mustDefer reports whether a message waits for a later turn.
func (l *loop) mustDefer(m *raftpb.Message, defersAppends bool) bool {
	switch m.GetType() {
	case raftpb.MsgApp: // A slow machine must slow the leader down, or it would fall behind without limit.
		return defersAppends
	case raftpb.MsgTimeoutNow:
		hasBacklog := l.hasBacklogOver(backlogMax) // As the leader, it would take no write until that is applied.
		// raft ignores a hand-over while a change is unapplied, such as this node's promotion.
		return hasBacklog || l.mayHaveUnappliedChange() || slices.Contains(l.core.Membership().Learners, l.config.ID)
	}
	return false
}

func (l *loop) mayHaveUnappliedChange() bool {
	if !l.isBehind() {
		return false
	}
	entries, err := l.entriesBetween(l.core.Applied(), l.core.State().Commit)
	isOnDisk := err == nil && len(l.core.Unsaved()) == 0
	return !isOnDisk || slices.ContainsFunc(entries, func(e *raftpb.Entry) bool { return e.GetType() != raftpb.EntryNormal })
}
