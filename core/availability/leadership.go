package availability

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/schedule"
)

// HasWorkingLeader reports whether any leader can get a write committed.
func HasWorkingLeader(c *core.Cluster) bool { return workingLeader(c) != nil }

// workingLeader returns the newest leader that can get a write committed, or nil. It must run, and a majority of its
// voters must be able to answer it. raft also drops proposals while a leader hands over, and once it has been removed.
func workingLeader(c *core.Cluster) *core.Node {
	return c.Leader(func(n *core.Node) bool {
		_, handsOver := n.Transferee()
		return !n.Frozen() && !handsOver && membership.IsMember(n.Membership(), n.ID()) && ReachesMajority(c, n)
	})
}

// ReachesMajority reports whether a majority of its voters can answer a node that is up.
func ReachesMajority(c *core.Cluster, n *core.Node) bool {
	reach := ledger.ReachOf(c, n, true)
	return reach.Lacking() == 0
}

// MayAffectLeaders reports whether an event can have changed who leads, or the result of HasWorkingLeader.
func MayAffectLeaders(e core.Event, effects core.Effects) bool {
	return !schedule.IsRoutine(e) || slices.ContainsFunc(effects, func(fx core.Effect) bool {
		switch fx := fx.(type) {
		case core.StateChanged:
			return fx.Before.Role != fx.After.Role || fx.Before.Term != fx.After.Term
		case core.MembershipChanged, core.NodeStuck, core.NodePanicked, core.TransferAborted, core.RequestDropped:
			return true
		}
		return false
	})
}

// leadership follows the working leader, and finds out why it was lost in the event that loses it.
type leadership struct {
	works  bool
	leader core.NodeID // the latest working leader
	term   core.Term   // its term
	lostAt core.Time
	loss   Cause // why it doesn't work

	// challenger is the node that has campaigned for the highest term since the leader began to work.
	challenger     core.NodeID
	challengerTerm core.Term
	wasAway        bool // its messages couldn't reach the leader then
}

func (l *leadership) observe(c *core.Cluster, e core.Event, effects core.Effects) {
	for _, fx := range effects {
		if fx, is := fx.(core.StateChanged); is {
			l.noteCampaign(c, fx)
		}
	}
	if n := workingLeader(c); n != nil {
		l.works, l.leader, l.term = true, n.ID(), n.State().Term
		return
	}
	switch {
	case l.leader == 0:
		l.loss = Cause{Kind: NoLeader}
		return
	case l.works:
		l.works, l.lostAt, l.loss = false, c.Now(), Cause{Leader: l.leader}
		l.diagnose(c, effects)
	case c.Now() == l.lostAt && !schedule.IsRoutine(e): // Several faults at once, such as a power cut, are one cause.
		l.diagnose(c, effects)
	case l.loss.Kind == HandedOver && !c.Nodes()[l.leader-1].Up():
		l.diagnose(c, effects)
	}
	mayLead := func(n *core.Node) bool { return n.Up() && ReachesMajority(c, n) }
	l.loss.LackedMajority = !slices.ContainsFunc(c.Nodes(), mayLead)
}

func (l *leadership) noteCampaign(c *core.Cluster, fx core.StateChanged) {
	campaigns := fx.After.Term > fx.Before.Term && fx.After.Vote == fx.Node && fx.After.Role != core.Follower
	if campaigns && l.works && (fx.After.Term > l.challengerTerm || l.challengerTerm <= l.term) {
		l.challenger, l.challengerTerm, l.wasAway = fx.Node, fx.After.Term, ledger.IsBlocked(c, fx.Node, l.leader)
	}
}

// diagnose sets l.loss from the state of the leader that has stopped working.
func (l *leadership) diagnose(c *core.Cluster, effects core.Effects) {
	n := c.Nodes()[l.leader-1]
	successor, handsOver := n.Transferee()
	switch {
	case !n.Up():
		l.loss.Kind = whyDown(l.loss, effects)
	case n.Paused():
		l.loss.Kind = Frozen
	case n.Stuck():
		l.loss.Kind = LeaderDiskHung
	case handsOver:
		l.loss.Kind, l.loss.Other = HandedOver, successor
	case l.loss.Kind != Unknown && !n.IsLeader(): // It has gone already, and the reason stands.
	case !membership.IsVoter(n.Membership(), l.leader):
		l.loss.Kind = Removed
	case n.State().Term > l.term:
		l.blameChallenger(c, n)
	case !n.IsLeader():
		l.loss.Kind = SteppedDown
	default:
		l.blameVoters(c, n)
	}
}

// whyDown returns the kind of cause for a leader that is down. soFar is what was known before the event.
func whyDown(soFar Cause, effects core.Effects) CauseKind {
	for _, fx := range effects {
		if fx, is := fx.(core.NodePanicked); is && fx.Node == soFar.Leader {
			return Panicked
		}
		crash, isCrash := fx.(core.NodeCrashed)
		switch {
		case !isCrash || crash.Node != soFar.Leader:
		case crash.How != core.CrashClean:
			return Crashed
		case soFar.Kind == HandedOver:
			return ShutDown
		default:
			return Stopped
		}
	}
	return soFar.Kind
}

// blameVoters diagnoses a leader that has no majority.
func (l *leadership) blameVoters(c *core.Cluster, n *core.Node) {
	r := ledger.ReachOf(c, n, true)
	wouldSuffice := func(more nodeset.Set) bool { return r.Voters.WithoutMajority(r.Able|more) == 0 }
	switch {
	case wouldSuffice(r.Unreached | r.Unheard):
		l.loss.Kind = CutOff
	case wouldSuffice(r.MovedOn):
		l.blameChallenger(c, n)
	case wouldSuffice(r.Hanging & nodeset.Of(l.leader)):
		l.loss.Kind = LeaderDiskHung
	case wouldSuffice(r.Hanging):
		l.loss.Kind = DisksHung
	default:
		l.loss.Kind = NoMajority
	}
}

// blameChallenger diagnoses a leader whose term is over.
func (l *leadership) blameChallenger(c *core.Cluster, n *core.Node) {
	l.loss.Kind, l.loss.Other = Deposed, l.challenger
	switch {
	case l.challengerTerm <= l.term: // The term was raised before this leader worked.
		l.loss.Kind, l.loss.Other = DeposedOnReturn, firstInHighestTerm(c, n)
	case l.wasAway && !ledger.IsBlocked(c, l.challenger, l.leader):
		l.loss.Kind = DeposedOnReturn
	}
}

func firstInHighestTerm(c *core.Cluster, leader *core.Node) core.NodeID {
	best := leader
	for _, n := range c.Nodes() {
		if best == leader || n != leader && n.State().Term > best.State().Term {
			best = n
		}
	}
	return best.ID()
}

// whySlow returns the cause of a wait that has exceeded a timeout although the leader works. asked holds the nodes to
// which the waiting writes were last sent.
func (l *leadership) whySlow(c *core.Cluster, asked nodeset.Set) Cause {
	leader := c.Nodes()[l.leader-1]
	r := ledger.ReachOf(c, leader, true)
	var slow, lossy nodeset.Set
	for _, n := range c.Nodes() {
		if hasSlowDisk(n) {
			slow = slow.With(n.ID())
		}
		if isLossy(c, l.leader, n.ID()) || isLossy(c, n.ID(), l.leader) {
			lossy = lossy.With(n.ID())
		}
	}
	needs := func(nodes nodeset.Set) bool { return r.Voters.WithoutMajority(r.Able&^nodes) != 0 }
	cause := Cause{Leader: l.leader}
	switch {
	case leader.DiskHangs():
		cause.Kind = LeaderDiskHung
	case asked != 0 && asked&r.Able == 0:
		cause.Kind = ClientsElsewhere
	case slow.Has(l.leader):
		cause.Kind = LeaderDiskSlow
	case needs(slow):
		cause.Kind = DisksSlow
	case needs(lossy):
		cause.Kind = MessagesLost
	}
	return cause
}

func hasSlowDisk(n *core.Node) bool {
	const usual = 1000
	return n.Options().WritesTakeTime() && !n.DiskHangs() && n.DiskSpeed() < usual
}

func isLossy(c *core.Cluster, from, to core.NodeID) bool {
	link, _, _ := c.Link(core.LinkID{From: from, To: to}) // A link that doesn't exist has no fault.
	return from != to && link.Loss > 0
}
