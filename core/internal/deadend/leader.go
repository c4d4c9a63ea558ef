package deadend

import (
	"cmp"
	"math"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/past"
)

// Leader returns the running leader with the highest term, or nil. It ignores a leader that is connected to no other
// node, unless that leader is a quorum by itself.
func Leader(c *core.Cluster) *core.Node {
	leaders := nodesWhere(c, func(n *core.Node) bool {
		if !n.IsLeader() {
			return false
		}
		reach := connectedTo(c, n)
		return reach.Len() > 1 || votersOf(n).IsQuorum(reach)
	})
	return greatest(c, leaders, func(a, b *core.Node) int { return cmp.Compare(a.State().Term, b.State().Term) })
}

// HoldsLease reports whether a node ignores the vote requests of later terms, because it has just heard from its leader (CheckQuorum).
func HoldsLease(n *core.Node) bool {
	if !n.Options().CheckQuorum || n.State().Leader == 0 {
		return false
	}
	elapsed, _ := n.Internals().Elapsed()
	return elapsed < n.Options().ElectionTick
}

// IgnoredLeader returns a dead end if member is in a later term than the leader and so ignores it, and the leader will
// never learn of that term.
func IgnoredLeader(c *core.Cluster, leader, member *core.Node) DeadEnd {
	term := leader.State().Term
	if member.State().Term <= term {
		return DeadEnd{}
	}
	followers := connectedTo(c, leader) & membership.Members(leader.Membership())
	if !followers.Has(member.ID()) {
		return DeadEnd{}
	}
	// Trace how the later term spreads from the member through vote requests. There is no dead end if it gets to the
	// leader, to a node that would reply to the leader's stale messages, or to a voter that follows a later leader.
	var visited, leased nodeset.Set
	for waiting := nodeset.Of(member.ID()); waiting != 0; waiting &^= visited {
		n := nodeOf(c, waiting.IDs()[0])
		visited = visited.With(n.ID())
		isAhead := n.State().Term > term
		answers := followers.Has(n.ID()) && (n.Options().PreVote || n.Options().CheckQuorum)
		hasLaterLeader := isAhead && isVoter(n) && n.State().Leader != 0
		switch {
		case !isAhead && n.State().Leader == leader.ID() && HoldsLease(n):
			leased = leased.With(n.ID())
		case n == leader, answers, hasLaterLeader:
			return DeadEnd{}
		case raisesTerms(n):
			waiting |= votersOf(n).All() & connectedTo(c, n)
		}
	}
	switch {
	case leased&followers != 0:
		return DeadEnd{MixedCheckQuorum, member.ID(), leased & followers}
	case isVoter(member):
		return DeadEnd{LaterTerm, member.ID(), votersOf(member).All().Without(member.ID())}
	}
	return DeadEnd{Kind: LaterTerm, Node: member.ID()}
}

// ReadAwaitsNobody reports whether a read is stuck at a leader that is a quorum by itself. etcd/raft counts a read's
// confirmations only when a heartbeat response arrives, so the read is stuck if no other member can respond.
func ReadAwaitsNobody(c *core.Cluster, leader *core.Node) bool {
	if leader.UnconfirmedReads() == 0 {
		return false
	}
	notInLaterTerm := nodesWhere(c, func(n *core.Node) bool { return n.State().Term <= leader.State().Term })
	answering := notInLaterTerm & connectedTo(c, leader) & membership.Members(leader.Membership())
	return answering == nodeset.Of(leader.ID()) && votersOf(leader).IsQuorum(answering)
}

// StaysJoint reports whether a leader is stuck in a joint configuration that it should leave automatically. It proposes
// to leave only when it applies an entry, and it has already applied its whole log.
func StaysJoint(leader *core.Node) bool {
	return leader.IsLeader() && leader.Membership().AutoLeave && leader.Applied() == past.LastID(leader).Index
}

// AwaitsDroppedChange reports whether a leader still waits for a membership change that it dropped because of
// MaxUncommittedEntriesSize. etcd/raft sets pendingConfIndex before it checks that limit. The index is then beyond the
// end of the log, or a normal entry of the leader's term has taken it.
func AwaitsDroppedChange(leader *core.Node) bool {
	if !leader.IsLeader() || leader.Options().MaxUncommittedEntriesSize == 0 {
		return false
	}
	raft := leader.Internals()
	pending := raft.PendingChange()
	if pending <= raft.Applied() {
		return false
	}
	if pending > raft.LastIndex() {
		return true
	}
	e := entryAt(leader, pending)
	return e != nil && e.GetType() == raftpb.EntryNormal && core.Term(e.GetTerm()) == leader.State().Term
}

// entryAt returns an entry of a node's log, or nil if it is compacted.
func entryAt(n *core.Node, index uint64) *raftpb.Entry {
	for _, e := range n.Unsaved() {
		if e.GetIndex() == index {
			return e
		}
	}
	entries, err := n.Disk().Entries(index, index+1, math.MaxUint64)
	if err != nil {
		return nil
	}
	return entries[0]
}
