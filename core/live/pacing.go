package live

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// These constants limit a node's backlog: the committed entries that it has yet to apply.
const (
	// backlogMax is the longest backlog with which a voter may become the leader. It equals the leader's limit on
	// pending calls, so a follower that keeps up stays within it.
	backlogMax = pendingMax
	// A backlog of up to shortBacklogMax entries is applied completely before new entries are accepted. Otherwise a
	// slow follower might never get below backlogMax.
	shortBacklogMax = 2 * backlogMax
	// With a longer backlog, a node applies appliesPerEntry entries for each one that it accepts, so that writes
	// continue while the backlog shrinks.
	appliesPerEntry = 2
)

func (l *loop) hasBacklogOver(entries core.Index) bool {
	return l.core.State().Commit > l.core.Applied()+entries
}

func (l *loop) isBehind() bool { return l.hasBacklogOver(0) }

// isPaced reports whether a backlog delays incoming appends. A learner first accepts catchUpBytes. No write waits for
// it, so a delay would only leave its log behind the leader's, and writes would pause after its promotion until it had
// closed that gap.
func (l *loop) isPaced() bool {
	return l.bytesWhileBehind > catchUpBytes || slices.Contains(l.core.Membership().Voters, l.config.ID)
}

// mustApplyFirst reports whether incoming appends must wait until more of the backlog is applied. They never wait once
// the backlog is empty, even if resumeAt hasn't been reached.
func (l *loop) mustApplyFirst() bool {
	if l.hasBacklogOver(shortBacklogMax) {
		return l.core.Applied() < l.resumeAt && l.isPaced()
	}
	return l.isBehind() && l.isPaced()
}

// pace counts the entries just accepted, and delays further appends in proportion to their number. The delay is
// uncapped, because a cap would let a slow member's log grow without limit.
func (l *loop) pace(accepted []*raftpb.Entry) {
	l.bytesWhileBehind += sizeOf(accepted)
	if l.isPaced() {
		l.resumeAt = max(l.resumeAt, l.core.Applied()) + appliesPerEntry*core.Index(len(accepted))
	}
}
