package availability_test

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/history"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/past"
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

	writing       nodeset.Set // the slowed nodes that have a write pending
	waitsForDisks bool        // the working leader has entries to commit, and no majority without slow disks that are writing
}

func (before state) after(c *core.Cluster, e core.Event) state {
	s := state{leader: before.leader, term: before.term, slowed: before.slowed, isLossy: before.isLossy, isAction: !schedule.IsRoutine(e)}
	var slow nodeset.Set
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
			s.slowed, slow = s.slowed.With(n.ID()), slow.With(n.ID())
		}
		if writes, _ := n.Pending(); len(writes) > 0 && s.slowed.Has(n.ID()) {
			s.writing = s.writing.With(n.ID())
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
		r := ledger.ReachOf(c, n, true)
		s.waitsForDisks = past.LastID(n).Index > n.State().Commit && r.Voters.WithoutMajority(r.Able&^(slow&s.writing)) != 0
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

// coverage returns the most time that an outage's cause can account for, and the longest stretch that surely has a single cause.
// In such a stretch nobody interfered, and either no leader worked or handed over, or the leader waited for slow disks.
//
// A lost leader can account for the time until the next one is lost, except while that one waits for slow disks. Slow disks can
// account for the time in which they write, a missing quorum for the time without one, and another cause for the time with a leader.
func (w *witness) coverage(p period, o availability.Outage) (covered, longest core.Time) {
	var leaderless, slow core.Time // the current stretches
	moments, isOver := w.momentsOf(p), false
	for i, next := range moments[1:] {
		m, hasBegun := moments[i], p.first+i >= o.CauseEvent
		var isCovered bool
		switch {
		case o.Cause.Kind == availability.DisksSlow:
			isCovered = m.state.writing&o.Cause.Nodes != 0
		case o.Cause.Kind == availability.NoQuorum:
			isCovered = !m.state.hasQuorum
		case o.CauseEvent == 0:
			isCovered = m.hasLeader
		default:
			isCovered = hasBegun && !isOver && !m.state.waitsForDisks
		}
		if isCovered {
			covered += next.now - m.now
		}
		isOver = isOver || hasBegun && m.hasLeader && !next.hasLeader
		if m.hasLeader || m.state.isAction || m.state.successor != 0 {
			leaderless = 0
		}
		if !m.state.waitsForDisks || m.state.isAction {
			slow = 0
		}
		if !m.hasLeader {
			leaderless += next.now - m.now
		}
		if m.state.waitsForDisks {
			slow += next.now - m.now
		}
		longest = max(longest, leaderless, slow)
	}
	return covered, longest
}

func TestAQuickHandoverDoesNotCoverAWaitForASlowDisk(t *testing.T) {
	t.Parallel()
	played := play(t, ledByS1("etcd seed=1", "1,2,3", "5")+"disk 3 1%\nrun for 2s\nshut-down 1\nrun for 4s\n")
	h, err := history.New(played.Config(), newChecker)
	require.NoError(t, err)
	w := newWitness()
	for _, id := range played.Line() {
		effects, err := h.Do(played.Event(id))
		require.NoError(t, err)
		w.observe(h.Cluster(), played.Event(id), effects)
	}
	periods := w.outages(h.Cluster().Clients()[0].Options().Timeout)
	p := slices.MaxFunc(periods, func(a, b period) int { return cmp.Compare(a.Length(), b.Length()) })
	o := outagesOf(recordOf(h), h.Cluster().Now())[slices.Index(periods, p)]
	covered, longest := w.coverage(p, o)
	require.GreaterOrEqual(t, covered, longest)

	o.Cause, o.CauseEvent = availability.Cause{Kind: availability.HandedOver}, recordOf(h).Handover().Event
	covered, longest = w.coverage(p, o)
	require.Less(t, covered, longest, "%+v", p)
}

func (w *witness) momentsOf(p period) []moment {
	return w.moments[p.first:min(p.last+1, len(w.moments))]
}
