package stop

import (
	"maps"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/view"
)

// waits reports whether the stop should be delayed, because related changes are about to happen. It waits for one round
// trip at most. In this file, limit is always the latest time that is still worth waiting for.
func (f *fold) waits() bool {
	limit := f.mainSince + f.roundTrip()
	switch {
	case f.cluster.Now() > limit, f.hasAdded(IgnoresRule):
		return false
	case f.mainChange.Kind.IsHeadline():
		return f.headlineWaits(limit)
	case f.mainChange.Kind == IgnoresLate && f.waveWaits(limit):
		return true
	case slices.Contains(minor, f.mainChange.Kind): // It can join the next change's stop.
		return f.awaitsNode(limit, isWriting) || f.awaitsMessage(limit, f.mayCauseChange)
	}
	return f.waveWaits(limit) && f.waveWaits(f.beforeNextDecision(limit))
}

func (f *fold) roundTrip() core.Time {
	return 2 * (f.cluster.UsualLink().LatencyMax + f.cluster.Config().Disk.WriteMax)
}

// headlineWaits is the part of waits for headline kinds. It lets a node finish what the headline says, such as sending
// an entry that it has appended, and lets a burst of similar changes share one stop.
func (f *fold) headlineWaits(limit core.Time) bool {
	s := f.mainChange
	beforeArrival := f.mainSince + f.cluster.UsualLink().LatencyMin - 1
	switch s.Kind {
	case Campaigns, AsksForPreVotes: // Candidates that start before they can hear of each other share a stop.
		return f.awaitsNode(beforeArrival, func(n *core.Node, limit core.Time) bool {
			isRival := n.State().Role == core.Candidate || n.State().Role == core.PreCandidate
			return isRival && isWriting(n, limit) || f.timeoutOf(n) <= limit
		})
	case Appends, Forwards, StartsRead:
		// If the node is about to apply entries, don't wait for that: the reply to an earlier request would outrank the
		// new request.
		n := f.node(s.Node)
		if isApplying(n, limit) {
			return n.Options().AsyncStorageWrites && hasReady(n)
		}
		return hasReady(n) || s.Kind == Appends && isWriting(n, f.beforeNextDecision(beforeArrival))
	case ConfirmsRead, SendsSnapshot:
		return hasReady(f.node(s.Node))
	case Answers, ReportsFailure:
		return isApplying(f.node(s.Node), limit)
	case Commits:
		return f.awaitsMessage(beforeArrival, func(m *core.Message) bool { return m.To() == s.Node && f.acksUncommitted(m) })
	case StepsBack:
		return f.awaitsMessage(beforeArrival, func(m *core.Message) bool {
			return m.To() == s.Node && m.From() != s.Peer && m.Raft.GetReject()
		})
	case Loses:
		return f.awaitsMessage(f.beforeNextDecision(limit), func(m *core.Message) bool {
			return isAboutVotes(m) && m.Raft.GetReject() && f.node(m.To()).State().Role == core.Candidate
		})
	}
	return false
}

// waveWaits reports whether another node is about to make a change like the main change, or the main change's node has
// yet to finish.
func (f *fold) waveWaits(limit core.Time) bool {
	s := f.mainChange
	switch s.Kind {
	case LearnsCommit, Applies, Skips, Reconfigures:
		return f.awaitsNode(limit, isApplying) || f.awaitsMessage(limit, f.bringsCommit)
	case Accepts, Stores, Overwrites:
		return f.awaitsNode(limit, isStoring) || f.awaitsMessage(limit, bringsEntries)
	case ConfirmsLeader:
		return hasReady(f.node(s.Node)) || f.awaitsMessage(limit, func(m *core.Message) bool {
			isAnswer := func(c *Change) bool { return c.Kind == s.Kind && c.Node == m.To() && c.Last >= s.Last }
			asksVoter := m.From() == s.Peer && len(m.Raft.GetContext()) > 0 && hasVote(f.node(s.Peer).Membership(), m.To())
			// Regular heartbeats repeat the read, so don't wait for a voter that has already answered.
			answer := f.newest.Earlier(isAnswer)
			return asksVoter && (answer == nil || answer.Term != s.Term)
		})
	case Ignores, IgnoresLate:
		return f.awaitsMessage(limit, func(m *core.Message) bool {
			return m.From() == s.Peer && core.Term(m.Raft.GetTerm()) < f.node(m.To()).State().Term
		})
	case RefusesAppend:
		return isWriting(f.node(s.Node), limit) || f.awaitsMessage(limit, func(m *core.Message) bool {
			isSameRequest := m.Raft.GetType() == raftpb.MsgApp && core.Index(m.Raft.GetIndex()) == s.Last
			return isSameRequest && m.To() != s.Node && entryAt(f.node(m.To()), s.Last).GetTerm() != m.Raft.GetLogTerm()
		})
	case GetsSnapshot:
		return !f.hasLogged(loggedOldSnapshot) && isWriting(f.node(s.Node), limit)
	case Installs:
		return false
	}
	return f.awaitsNode(limit, isWriting) || f.awaitsMessage(limit, asksForVote)
}

// beforeNextDecision returns the last moment before an election timer fires, a message that the user duplicated
// arrives, or a response completes a majority. It returns limit if that is earlier.
func (f *fold) beforeNextDecision(limit core.Time) core.Time {
	for _, n := range f.cluster.Nodes() {
		limit = min(limit, f.timeoutOf(n)-1)
	}
	var first *core.Message // This function runs again after each response, so only the next response matters.
	for _, m := range f.cluster.InFlight() {
		if f.arrives(m) && f.isUserDuplicate(m) {
			limit = min(limit, m.Due-1)
		}
		isEarlier := m.Due <= limit && (first == nil || m.Due < first.Due)
		if isEarlier && f.arrives(m) && (f.acksUncommitted(m) || isGrantedVote(m)) {
			first = m
		}
	}
	if first != nil && f.completesMajority(first) {
		return min(limit, first.Due-1)
	}
	return limit
}

func (f *fold) completesMajority(m *core.Message) bool {
	n := f.node(m.To())
	if !isGrantedVote(m) {
		return hasMajority(n, n.State().Commit+1, m.From())
	}
	votes := maps.Collect(n.Votes())
	return view.Membership(n.Membership()).IsQuorum(func(id core.NodeID) bool { return votes[id] || id == m.From() })
}

// timeoutOf returns when a node's election timer fires. It returns core.Never if the timer isn't running, or is overdue
// because a script advanced the time without ticking the node.
func (f *fold) timeoutOf(n *core.Node) core.Time {
	if t, runs := n.Timer(); runs && t.Election && t.Due >= f.cluster.Now() {
		return t.Due
	}
	return core.Never
}

func (f *fold) awaitsNode(limit core.Time, isBusy func(*core.Node, core.Time) bool) bool {
	return slices.ContainsFunc(f.cluster.Nodes(), func(n *core.Node) bool { return isBusy(n, limit) })
}

func hasReady(n *core.Node) bool { return !n.Frozen() && n.HasReady() }

// isWriting reports whether a node has a Ready to handle, or a disk write that finishes by limit.
func isWriting(n *core.Node, limit core.Time) bool {
	write, _ := n.NextOperations()
	return write != nil && write.Due <= limit || hasReady(n)
}

func isStoring(n *core.Node, limit core.Time) bool {
	return len(n.Unsaved()) > 0 && isWriting(n, limit)
}

func isApplying(n *core.Node, limit core.Time) bool {
	if n.Applied() >= n.State().Commit {
		return false
	}
	_, apply := n.NextOperations()
	return apply != nil && apply.Due <= limit || hasReady(n)
}

func (f *fold) awaitsMessage(limit core.Time, matches func(*core.Message) bool) bool {
	return slices.ContainsFunc(f.cluster.InFlight(), func(m *core.Message) bool { return m.Due <= limit && f.arrives(m) && matches(m) })
}

// arrives reports whether a message will reach its node, if nobody interferes.
func (f *fold) arrives(m *core.Message) bool {
	return int(m.To()) <= len(f.cluster.Nodes()) && f.node(m.To()).Up() && !m.Lost() && !f.isParked(m)
}

// isParked reports whether a message stays in the network until somebody acts.
func (f *fold) isParked(m *core.Message) bool {
	return m.Held || int(m.To()) <= len(f.cluster.Nodes()) && f.node(m.To()).Frozen()
}

func (f *fold) mayCauseChange(m *core.Message) bool {
	hasLaterTerm := core.Term(m.Raft.GetTerm()) > f.node(m.To()).State().Term
	isOfElection := hasLaterTerm || isAboutVotes(m)
	return isOfElection || bringsEntries(m) || f.bringsCommit(m)
}

func bringsEntries(m *core.Message) bool {
	return m.Raft.GetType() == raftpb.MsgApp && len(m.Raft.GetEntries()) > 0
}

func (f *fold) bringsCommit(m *core.Message) bool {
	return core.Index(m.Raft.GetCommit()) > f.node(m.To()).State().Commit
}

func (f *fold) acksUncommitted(m *core.Message) bool {
	isAcknowledgement := m.Raft.GetType() == raftpb.MsgAppResp && !m.Raft.GetReject()
	return isAcknowledgement && core.Index(m.Raft.GetIndex()) > f.node(m.To()).State().Commit
}

func isGrantedVote(m *core.Message) bool {
	t := m.Raft.GetType()
	return (t == raftpb.MsgVoteResp || t == raftpb.MsgPreVoteResp) && !m.Raft.GetReject()
}

func asksForVote(m *core.Message) bool {
	return m.Raft.GetType() == raftpb.MsgVote || m.Raft.GetType() == raftpb.MsgPreVote
}

// isPassing computes Stop.IsRoutine. It reports whether all that has happened since the election is the replication of
// the new leader's empty entry, and that replication is about to continue.
func (f *fold) isPassing() bool {
	s, steps := f.mainChange, []Kind{StoresOwn, Accepts, Stores, Commits, LearnsCommit, Applies}
	if !slices.Contains(steps, s.Kind) || slices.ContainsFunc(f.cluster.Nodes(), (*core.Node).DiskHangs) {
		return false
	}
	// lastOther is the latest change that isn't a routine step of this one entry. It must be the win itself.
	lastOther := f.newest.Earlier(func(c *Change) bool {
		if slices.Contains(steps, c.Kind) {
			return c.First != s.Last || c.Last != s.Last
		}
		return c.Kind != Yields && !slices.Contains(minor, c.Kind)
	})
	if lastOther == nil || lastOther.Kind != Wins {
		return false
	}
	// The leader will commit older entries too, so no stop is skipped.
	if f.node(lastOther.Node).State().Commit+1 < s.Last {
		return false
	}
	limit := f.cluster.Now() + f.roundTrip()
	leadsOn := func(m *core.Message) bool { return f.acksUncommitted(m) || f.bringsCommit(m) }
	return f.awaitsNode(limit, isApplying) || f.awaitsMessage(limit, leadsOn)
}
