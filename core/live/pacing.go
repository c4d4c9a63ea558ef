package live

import "glassraft/core"

// A member's backlog is the committed entries that it has yet to apply.
const (
	// backlogMax is the longest backlog with which a voter may become the leader. A follower that keeps up has no more than its leader.
	backlogMax = pendingMax
	// A backlog up to shortBacklogMax is applied before any new entry is accepted. Otherwise a slow follower would never be fit to lead.
	shortBacklogMax = 2 * backlogMax
	// With a longer backlog, a member applies appliesPerEntry entries for each one that it accepts. So writes go on, and the backlog shrinks.
	appliesPerEntry = 2
)

func (l *loop) hasBacklogOver(entries core.Index) bool {
	return l.core.State().Commit > l.core.Applied()+entries
}

func (l *loop) isBehind() bool { return l.hasBacklogOver(0) }

// mustApplyFirst reports whether new entries have to wait. They never wait for more than the backlog, even if resumeAt is beyond it.
func (l *loop) mustApplyFirst() bool {
	if l.hasBacklogOver(shortBacklogMax) {
		return l.core.Applied() < l.resumeAt
	}
	return l.isBehind()
}

// pace postpones the next entries in proportion to those just accepted. The delay has no cap, which would let a slow member's
// log grow without limit.
func (l *loop) pace(accepted int) {
	l.resumeAt = max(l.resumeAt, l.core.Applied()) + appliesPerEntry*core.Index(accepted)
}
