package knownfault

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/inspect"
)

// stuckRoutes lists the routes to liveness bugs. Each ends with the cluster stuck. The run must stop there, because a
// random fault could get the cluster going again.
var stuckRoutes = []func(*Route) []phase{
	(*Route).toLongestAtRemoved,
	(*Route).toLongestAtLearner,
	(*Route).toReadAtLastVoter,
	(*Route).toDroppedLeave,
	(*Route).toLaterTerm,
	(*Route).toAheadInTerms,
}

// dropUntil returns a phase that lets the cluster run until a condition holds, and drops the messages that match.
func (p *Route) dropUntil(matches func(*core.Message) bool, holds func() bool) phase {
	return func() (core.Event, bool) {
		for _, m := range p.c.InFlight() {
			if !m.Local() && matches(m) {
				return core.Drop{Msg: m.ID}, false
			}
		}
		return nil, holds()
	}
}

func ofType(kind raftpb.MessageType) func(*core.Message) bool {
	return func(m *core.Message) bool { return m.Raft.GetType() == kind }
}

// beginChange returns the phases that wait for an idle cluster, propose a membership change, and let the leader send
// it. They don't wait for the commit. The changes function is called at the time of the proposal.
func (p *Route) beginChange(changes func() string, transition core.Transition) []phase {
	return []phase{
		until(p.isIdle),
		oneEvent(func() core.Event {
			p.changeIndex = inspect.LastIndex(p.leader) + 1
			return p.propose(changes(), transition)
		}),
		p.finishReadys(&p.leader),
	}
}

// isIdle reports whether the leader has applied its whole log, and knows that all members have it.
func (p *Route) isIdle() bool {
	last := inspect.LastIndex(p.leader)
	for _, progress := range p.leader.Progress() {
		if core.Index(progress.Match) < last {
			return false
		}
	}
	return p.leader.Applied() == last
}

func (p *Route) hasApplied(n *core.Node) bool { return n.Applied() >= p.changeIndex }

// announcesCommit reports whether a message's commit index covers the change at changeIndex.
func (p *Route) announcesCommit(m *core.Message) bool {
	return core.Index(m.Raft.GetCommit()) >= p.changeIndex
}

// hasLaterEntry reports whether a message has an entry after changeIndex.
func (p *Route) hasLaterEntry(m *core.Message) bool {
	isLater := func(e *raftpb.Entry) bool { return core.Index(e.GetIndex()) > p.changeIndex }
	return slices.ContainsFunc(m.Raft.GetEntries(), isLater)
}

func (p *Route) proposeWrite() phase {
	return oneEvent(func() core.Event { return core.Propose{Node: p.leader.ID(), Request: "set x 1"} })
}

func (p *Route) addNode() phase {
	return oneEvent(func() core.Event { return core.AddNodes{Count: 1} })
}

func (p *Route) newestNode() core.NodeID { return core.NodeID(len(p.c.Nodes())) }

// thirdVoter returns a voter that is neither the leader nor the other node, or else the other node.
func (p *Route) thirdVoter() core.NodeID {
	for _, id := range p.leader.Membership().Voters {
		if id != p.leader.ID() && id != p.other.ID() {
			return id
		}
	}
	return p.other.ID()
}

// toLongestAtRemoved makes the leader of two voters remove itself. The other node never learns that the change is
// committed, and doesn't get the next entry.
func (p *Route) toLongestAtRemoved() []phase {
	return slices.Concat(
		p.reduceVotersTo(2),
		p.beginChange(func() string { return fmt.Sprintf("r%d", uint64(p.leader.ID())) }, core.TransitionAuto),
		[]phase{
			p.proposeWrite(),
			p.dropUntil(
				func(m *core.Message) bool { return p.announcesCommit(m) || p.hasLaterEntry(m) },
				func() bool { return p.hasApplied(p.leader) && !p.leader.HasReady() },
			),
		},
	)
}

// toLongestAtLearner promotes a learner. Only the voters hear of the commit, and only the learner gets the next entry.
func (p *Route) toLongestAtLearner() []phase {
	isLost := func(m *core.Message) bool {
		if m.To() == p.newestNode() {
			return p.announcesCommit(m)
		}
		return p.hasLaterEntry(m)
	}
	return slices.Concat(
		p.reduceVotersTo(3),
		[]phase{p.addNode()},
		p.change("l%d", p.newestNode, core.TransitionAuto),
		p.beginChange(func() string { return fmt.Sprintf("v%d", uint64(p.newestNode())) }, core.TransitionAuto),
		[]phase{p.proposeWrite(), p.dropUntil(isLost, func() bool { return p.hasApplied(p.other) })},
	)
}

// toReadAtLastVoter removes the second of two voters while a read waits for its confirmation.
func (p *Route) toReadAtLastVoter() []phase {
	return slices.Concat(
		p.reduceVotersTo(2),
		p.beginChange(func() string { return fmt.Sprintf("r%d", uint64(p.other.ID())) }, core.TransitionAuto),
		[]phase{
			oneEvent(func() core.Event { return core.Read{Node: p.leader.ID(), Key: "x"} }),
			p.dropUntil(ofType(raftpb.MsgHeartbeatResp), func() bool { return p.hasApplied(p.leader) }),
		},
	)
}

// toDroppedLeave enters a joint configuration during a leadership transfer that fails, so that the leader drops its own
// proposal to leave the configuration.
func (p *Route) toDroppedLeave() []phase {
	hasGivenUp := func() bool {
		_, transfers := p.leader.Transferee()
		return !transfers
	}
	return slices.Concat(
		[]phase{p.chooseNodes()},
		p.beginChange(func() string { return fmt.Sprintf("v%d", uint64(p.other.ID())) }, core.TransitionImplicit),
		[]phase{
			oneEvent(func() core.Event { return core.TransferLeader{Node: p.leader.ID(), To: p.other.ID()} }),
			p.dropUntil(ofType(raftpb.MsgTimeoutNow), hasGivenUp),
		},
	)
}

// toLaterTerm isolates a voter and removes it, and demotes another voter to a learner. When the removed node campaigns,
// only the learner gets its vote requests, and so moves to a later term than the leader.
func (p *Route) toLaterTerm() []phase {
	var removed core.NodeID
	return slices.Concat(
		p.reduceVotersTo(3),
		[]phase{oneEvent(func() core.Event {
			removed = p.thirdVoter()
			return isolate(removed)
		})},
		p.change("r%d", func() core.NodeID { return removed }, core.TransitionAuto),
		p.beginChange(func() string { return fmt.Sprintf("l%d", uint64(p.other.ID())) }, core.TransitionAuto),
		[]phase{
			until(func() bool { return p.hasApplied(p.other) }),
			oneEvent(func() core.Event { return core.Heal{} }),
			p.dropUntil(
				func(m *core.Message) bool { return m.From() == removed && m.To() == p.leader.ID() },
				func() bool { return p.other.Saved().Vote.Term > p.leader.State().Term },
			),
		},
	)
}

// toAheadInTerms replaces a voter by a new node, while another voter is cut off and raises its term.
func (p *Route) toAheadInTerms() []phase {
	const termsAhead = 3
	return slices.Concat(
		p.reduceVotersTo(3),
		[]phase{p.addNode()},
		p.beginChange(func() string { return fmt.Sprintf("v%d r%d", uint64(p.newestNode()), uint64(p.thirdVoter())) }, core.TransitionAuto),
		[]phase{p.dropUntil(
			func(m *core.Message) bool { return m.From() == p.other.ID() || m.To() == p.other.ID() },
			func() bool { return p.other.Saved().Vote.Term >= p.leader.State().Term+termsAhead },
		)},
	)
}
