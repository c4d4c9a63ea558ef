package availability_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/internal/nodeset"
	"glassraft/core/schedule"
)

// state is what a witness sees of the nodes and the links after an event.
type state struct {
	leader    core.NodeID // the latest that has worked
	term      core.Term   // its term
	successor core.NodeID // the node to which it is handing over
	winner    core.NodeID // the node that leads the term after that, or 0

	down, paused nodeset.Set
	slowed       nodeset.Set // ever
	isLossy      bool        // ever
	isCut        bool
	hasQuorum    bool // some node reaches a majority
	isAction     bool
}

func (before state) after(c *core.Cluster, e core.Event) state {
	s := state{leader: before.leader, term: before.term, slowed: before.slowed, isLossy: before.isLossy, isAction: !schedule.IsRoutine(e)}
	for _, n := range c.Nodes() {
		if to, handsOver := n.Transferee(); n.ID() == before.leader && handsOver {
			s.successor = to
		}
		if n.IsLeader() && n.State().Term == before.term+1 {
			s.winner = n.ID()
		}
		if !n.Up() {
			s.down = s.down.With(n.ID())
		}
		if n.Paused() {
			s.paused = s.paused.With(n.ID())
		}
		if n.DiskSpeed() < 1000 {
			s.slowed = s.slowed.With(n.ID())
		}
		s.hasQuorum = s.hasQuorum || n.Up() && availability.ReachesMajority(c, n)
		for _, peer := range c.Nodes() {
			link, isCut, _ := c.Link(core.LinkID{From: n.ID(), To: peer.ID()})
			s.isCut, s.isLossy = s.isCut || isCut, s.isLossy || link.Loss > 0
		}
	}
	works := func(n *core.Node) bool {
		_, handsOver := n.Transferee()
		return !handsOver && availability.LeadsMajority(c, n)
	}
	if n := c.Leader(works); n != nil {
		s.leader, s.term = n.ID(), n.State().Term
	}
	return s
}

// checkCause checks that what an outage's cause names has happened.
func (w *witness) checkCause(t *testing.T, p period, o availability.Outage) {
	cause, at := o.Cause, w.moments[o.CauseEvent].state
	ever := func(holds func(state) bool) bool {
		return slices.ContainsFunc(w.momentsOf(p), func(m moment) bool { return holds(m.state) })
	}
	isTrue := true
	switch cause.Kind {
	case availability.Crashed, availability.Stopped, availability.Panicked:
		isTrue = at.down.Has(cause.Leader)
	case availability.Frozen:
		isTrue = at.paused.Has(cause.Leader)
	case availability.CutOff:
		isTrue = at.isCut
	case availability.HandingOver, availability.HandoverFailed:
		isTrue = at.successor == cause.Other
	case availability.HandedOver:
		isTrue = at.successor == cause.Other && ever(func(s state) bool { return s.winner == cause.Other })
	case availability.DisksSlow:
		isTrue = cause.Nodes != 0 && ever(func(s state) bool { return cause.Nodes&^s.slowed == 0 })
	case availability.MessagesLost:
		isTrue = ever(func(s state) bool { return s.isLossy })
	case availability.ClientsElsewhere:
		isTrue = cause.Nodes != 0 && o.Leaderless < o.Length()
	}
	require.True(t, isTrue, "%+v", o)
	if cause.Obstacle == availability.MajorityMissing {
		require.True(t, ever(func(s state) bool { return !s.hasQuorum }), "%+v", o)
	}
}

// checkCoverage checks that an outage's cause accounts for at least as much time as the longest stretch that surely has a
// single cause, because no leader worked or handed over, and nobody interfered. A lost leader can account for the time until
// the next one is lost, slow disks for any time, a missing quorum for the time without one, and another cause for the time with a leader.
func (w *witness) checkCoverage(t *testing.T, p period, o availability.Outage) {
	var covered, stretch, longest core.Time
	moments, isOver := w.momentsOf(p), false
	for i, next := range moments[1:] {
		m := moments[i]
		hasBegun := p.first+i >= o.CauseEvent
		isCovered := hasBegun && !isOver
		if o.CauseEvent == 0 {
			isCovered = m.hasLeader || o.Cause.Kind == availability.DisksSlow
		}
		if o.Cause.Kind == availability.NoQuorum {
			isCovered = !m.state.hasQuorum
		}
		if isCovered {
			covered += next.now - m.now
		}
		isOver = isOver || hasBegun && m.hasLeader && !next.hasLeader
		if m.hasLeader || m.state.isAction || m.state.successor != 0 {
			stretch = 0
		}
		if !m.hasLeader {
			stretch += next.now - m.now
		}
		longest = max(longest, stretch)
	}
	require.GreaterOrEqual(t, covered, longest, "%+v", o)
}

func (w *witness) momentsOf(p period) []moment {
	return w.moments[p.first:min(p.last+1, len(w.moments))]
}
