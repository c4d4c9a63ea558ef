package availability

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/schedule"
)

// Failover is a period without a working leader that followed a period with one.
type Failover struct {
	From, To core.Time
	ToEvent  int // the event after which a leader worked again
	Cause    Cause
}

// leadership follows the working leader, and finds out why it was lost in the event that loses it.
type leadership struct {
	works  bool
	leader core.NodeID // the latest working leader
	term   core.Term   // its term
	away   nodeset.Set // the nodes that were down, or cut off with a higher term, and haven't rejoined since

	lostAt core.Time
	loss   Cause // why the leader stopped working; only LackedMajority is kept up to date after that

	failover *Failover // the latest that has ended
}

// beginsHandover reports whether the working leader has begun to hand over. No effect shows that if a follower has forwarded
// the request.
func (l *leadership) beginsHandover(c *core.Cluster) bool {
	if !l.works {
		return false
	}
	_, handsOver := c.Nodes()[l.leader-1].Transferee()
	return handsOver
}

// observe must be called after each event for which MayAffectLeaders or beginsHandover holds.
func (l *leadership) observe(c *core.Cluster, e core.Event, effects core.Effects) {
	if n := workingLeader(c); n != nil {
		l.follow(c, n)
		return
	}
	switch {
	case l.leader == 0:
		l.loss = Cause{Kind: NoLeader}
	case l.works:
		l.works, l.lostAt, l.loss = false, c.Now(), Cause{Leader: l.leader}
		l.diagnose(c, e, effects)
	case c.Now() == l.lostAt && !schedule.IsRoutine(e): // Several faults at the same instant are one cause.
		l.diagnose(c, e, effects)
	}
	l.loss.LackedMajority = !slices.ContainsFunc(c.Nodes(), func(n *core.Node) bool {
		return n.Up() && membership.IsVoter(n.Membership(), n.ID()) && ReachesMajority(c, n)
	})
}

func (l *leadership) follow(c *core.Cluster, leader *core.Node) {
	if !l.works && l.leader != 0 && c.Now() > l.lostAt {
		l.failover = &Failover{From: l.lostAt, To: c.Now(), ToEvent: c.Events(), Cause: l.loss}
	}
	l.works, l.leader, l.term = true, leader.ID(), leader.State().Term
	for _, n := range c.Nodes() {
		switch {
		case n.Up() && n.State().Term <= l.term:
			l.away = l.away.Without(n.ID())
		case !n.Up() || ledger.IsBlocked(c, n.ID(), l.leader):
			l.away = l.away.With(n.ID())
		}
	}
}

// diagnose sets l.loss from the state of the leader that has stopped working.
func (l *leadership) diagnose(c *core.Cluster, e core.Event, effects core.Effects) {
	n := c.Nodes()[l.leader-1]
	successor, handsOver := n.Transferee()
	switch {
	case e.Kind() == core.KindPowerCut:
		l.loss.Kind = PowerCut
	case !n.Up():
		l.blameStop(effects)
	case n.Paused():
		l.loss.Kind = Frozen
	case n.Stuck():
		l.loss.Kind = LeaderDiskHung
	case handsOver:
		l.loss.Kind, l.loss.Other = HandedOver, successor
	case l.loss.Kind != Unknown && !n.IsLeader(): // An earlier event has deposed it, and the reason stands.
	case n.State().Term > l.term:
		l.blameChallenger(c, n.State().Term)
	case !membership.IsVoter(n.Membership(), l.leader):
		l.loss.Kind = Removed
	case !n.IsLeader():
		l.loss.Kind = SteppedDown
	default:
		l.blameVoters(c, ledger.ReachOf(c, n, true))
	}
}

// blameStop diagnoses a leader that is down, if the effects say why.
func (l *leadership) blameStop(effects core.Effects) {
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.NodePanicked:
			if fx.Node == l.leader {
				l.loss.Kind = Panicked
			}
		case core.NodeCrashed:
			switch {
			case fx.Node != l.leader:
			case fx.How == core.CrashClean:
				l.loss.Kind = Stopped
			default:
				l.loss.Kind = Crashed
			}
		}
	}
}

// blameVoters diagnoses a leader that has no majority.
func (l *leadership) blameVoters(c *core.Cluster, r ledger.Reach) {
	wouldSuffice := func(more nodeset.Set) bool { return r.Voters.WithoutMajority(r.Able|more) == 0 }
	switch {
	case wouldSuffice(r.MovedOn):
		term := l.term
		for id := range r.MovedOn.All() {
			term = max(term, c.Nodes()[id-1].State().Term)
		}
		l.blameChallenger(c, term)
	case wouldSuffice(r.Unreached | r.Unheard):
		l.loss.Kind = CutOff
	case wouldSuffice(r.Hanging & nodeset.Of(l.leader)):
		l.loss.Kind = LeaderDiskHung
	case wouldSuffice(r.Hanging):
		l.loss.Kind = DisksHung
	default:
		l.loss.Kind = NoMajority
	}
}

// blameChallenger diagnoses a leader that a later term has deposed.
func (l *leadership) blameChallenger(c *core.Cluster, term core.Term) {
	leader, challenger := c.Nodes()[l.leader-1], challengerOf(c, term)
	switch {
	case challenger == 0:
		l.loss.Kind = LaterTerm
	case l.away.Has(challenger) && !ledger.IsBlocked(c, challenger, l.leader):
		l.loss.Kind, l.loss.Other = DeposedOnReturn, challenger
	case hasSlowDisk(leader) && leader.BlockingWrite() != nil: // It sends no heartbeats meanwhile.
		l.loss.Kind = LeaderDiskSlow
	default:
		l.loss.Kind, l.loss.Other = Deposed, challenger
	}
}

// challengerOf returns the node that has campaigned for a term, or 0 if no node still shows that it has. The node may have
// campaigned again while its message was in flight.
func challengerOf(c *core.Cluster, term core.Term) (id core.NodeID) {
	var nearest core.Term
	for _, n := range c.Nodes() {
		s := n.State()
		if s.Vote == n.ID() && s.Term >= term && (id == 0 || s.Term < nearest) {
			id, nearest = n.ID(), s.Term
		}
	}
	return id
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
