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
	ToEvent  int   // the event after which a leader worked again
	Cause    Cause // why it began
}

// Handover is a leadership transfer in which the chosen successor campaigned on the leader's order, and won that election.
type Handover struct {
	Leader, Successor core.NodeID
	Event             int // the event in which it began
}

// leadership follows the working leader, and finds out why it was lost in the event that loses it.
type leadership struct {
	works   bool
	leader  core.NodeID  // the latest working leader
	term    core.Term    // its term
	reach   ledger.Reach // its reach when it last worked
	serving nodeset.Set  // the members within that reach
	away    nodeset.Set  // the nodes that were down, or cut off with a higher term, and haven't rejoined since

	lostAt        core.Time
	loss          holdUp // why no leader works, or why none did before this one
	firstLoss     Cause  // what loss was at the time lostAt
	lacksMajority bool   // no node can reach a majority of its voters
	isHeard       bool   // the leader doesn't work, but its heartbeats still keep the followers from timing out
	isPlanned     bool   // the leader stopped working because it began to hand over
	isOrdered     bool   // the successor in a handover has campaigned on the leader's order

	// These are the latest that have ended.
	failover *Failover
	handover *Handover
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
	if !l.works && l.loss.isOpenHandover() {
		l.followHandover(e, effects)
	}
	if n := workingLeader(c); n != nil {
		l.follow(c, n)
		return
	}
	l.lacksMajority = !slices.ContainsFunc(c.Nodes(), func(n *core.Node) bool {
		return n.Up() && membership.IsVoter(n.Membership(), n.ID()) && ReachesMajority(c, n)
	})
	if l.leader == 0 {
		l.loss = holdUp{Cause: Cause{Kind: NoLeader}}
		return
	}
	n := c.Nodes()[l.leader-1]
	if l.works {
		l.works, l.lostAt, l.loss = false, c.Now(), holdUp{}
		_, l.isPlanned = n.Transferee()
	}
	// Once the followers have begun to time out, nothing that happens to the old leader is a new cause.
	stillLeads := n.IsLeader() && !n.Frozen() && n.State().Term == l.term && ledger.ReachOf(c, n, true).MovedOn == 0
	fallsSilent := l.isHeard && (!n.Up() || n.Frozen())
	isSimultaneous := c.Now() == l.lostAt && !schedule.IsRoutine(e)
	if l.loss.Kind == Unknown || stillLeads || fallsSilent || isSimultaneous {
		l.rediagnose(c, e, effects)
	}
	if c.Now() == l.lostAt {
		l.firstLoss = l.loss.Cause
	}
	l.isHeard = stillLeads && l.loss.Kind != CutOff
}

// rediagnose is like diagnose, but also records the event if the cause is a new one.
func (l *leadership) rediagnose(c *core.Cluster, e core.Event, effects core.Effects) {
	before := l.loss
	l.loss.Cause = Cause{Leader: l.leader}
	l.diagnose(c, e, effects, before.Kind == Unknown)
	switch {
	case l.loss.Kind == Stopped && before.isOpenHandover(): // An order that is on its way can still reverse this.
		l.loss = before
		l.loss.Kind = HandoverFailed
	case l.loss.Kind == Unknown:
		l.loss = before
	case l.loss.Cause != before.Cause:
		l.loss.event, l.isOrdered = c.Events(), false
	}
}

// followHandover finds out how the handover in l.loss ends.
func (l *leadership) followHandover(e core.Event, effects core.Effects) {
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.TransferAborted:
			if fx.Node == l.leader {
				l.loss.Kind = HandoverFailed
			}
		case core.StateChanged:
			isAsPlanned := fx.Node == l.loss.Other && fx.After.Term == l.term+1
			isElected := fx.After.Role == core.Leader && fx.Before.Role != core.Leader
			switch {
			case isAsPlanned && fx.Before.Role == core.Follower && fx.After.Role == core.Candidate:
				l.isOrdered = e.Kind() == core.KindDeliver // No other message makes a follower campaign.
			case isElected && isAsPlanned && l.isOrdered:
				l.loss.Kind, l.handover = HandedOver, &Handover{l.leader, fx.Node, l.loss.event}
			case isElected:
				l.loss.Kind = HandoverFailed
			}
		}
	}
}

func (l *leadership) follow(c *core.Cluster, leader *core.Node) {
	if !l.works && l.leader != 0 && c.Now() > l.lostAt {
		l.failover = &Failover{From: l.lostAt, To: c.Now(), ToEvent: c.Events(), Cause: l.firstLoss}
	}
	l.works, l.leader, l.term, l.reach = true, leader.ID(), leader.State().Term, ledger.ReachOf(c, leader, true)
	l.serving = l.reach.Able & (l.reach.Voters.All() | nodeset.Of(leader.Membership().Learners...))
	for _, n := range c.Nodes() {
		switch {
		case n.Up() && n.State().Term <= l.term:
			l.away = l.away.Without(n.ID())
		case !n.Up() || ledger.IsBlocked(c, n.ID(), l.leader):
			l.away = l.away.With(n.ID())
		}
	}
}

// diagnose sets l.loss from the state of the leader that has stopped working. It leaves the kind Unknown if the earlier
// diagnosis stands.
func (l *leadership) diagnose(c *core.Cluster, e core.Event, effects core.Effects, isFirst bool) {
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
		l.loss.Kind, l.loss.Other = HandingOver, successor
	case !isFirst && !n.IsLeader(): // An earlier event has deposed it, and the reason stands.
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
	case wouldSuffice(r.Unreached|r.Unheard) && r.Voters.WithoutMajority(connectedTo(c, l.leader)) != 0:
		l.loss.Kind = CutOff
	case wouldSuffice(r.Unreached | r.Unheard): // The cut alone would have left it a majority.
		l.loss.Kind = NoMajority
	case wouldSuffice(r.Hanging & nodeset.Of(l.leader)):
		l.loss.Kind = LeaderDiskHung
	case wouldSuffice(r.Hanging) && r.Voters.WithoutMajority(r.Voters.All()&^r.Hanging) != 0: // The disks alone take it away.
		l.loss.Kind = DisksHung
	default:
		l.loss.Kind = NoMajority
	}
}

// connectedTo returns the nodes whose links with a node work in both directions, whether or not they are running.
func connectedTo(c *core.Cluster, id core.NodeID) (nodes nodeset.Set) {
	for _, n := range c.Nodes() {
		if !ledger.IsBlocked(c, id, n.ID()) && !ledger.IsBlocked(c, n.ID(), id) {
			nodes = nodes.With(n.ID())
		}
	}
	return nodes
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
		l.loss.Kind, l.loss.Nodes = DisksSlow, nodeset.Of(l.leader)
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
