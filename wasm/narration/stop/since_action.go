package stop

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/view"
)

// SinceAction is the period since the latest action, with what the run has done by itself in it.
type SinceAction struct {
	Action  history.EventID
	Deposed int // how many leaders have stepped down

	// An attempt is a client's request, or an election while no leader has a majority. These are the first and the last one since the
	// latest commit or answered read. Both are history.Start if there was none.
	FirstAttempt, LastAttempt history.EventID
	HasRequests               bool // some of those attempts were requests
}

// A run goes round in circles once this many leaders have stepped down, or attempts have failed for this long.
const (
	DeposedMin = 3
	stallMin   = 2000 * core.Millisecond
)

// SinceLatestAction returns the period from the latest action up to the history's current event.
func SinceLatestAction(h *history.History) SinceAction { return stateAt(h, h.At()).sinceAction }

// GoesInCircles reports whether the period is worth summing up.
func (s SinceAction) GoesInCircles(h *history.History) bool {
	return s.Deposed >= DeposedMin || h.Time(s.LastAttempt)-h.Time(s.FirstAttempt) >= stallMin
}

// IsAction reports whether an event of this kind never happens by itself. A run doesn't record who has chosen an event.
func IsAction(kind core.EventKind) bool {
	switch kind {
	case core.KindTick, core.KindWait, core.KindReady, core.KindDeliver, core.KindAppendThread, core.KindApplyThread,
		core.KindClientAct, core.KindTakeSnapshot, core.KindCompact:
		return false
	}
	return true
}

// extendSinceAction adds the current event, whose changes must have been collected.
func (f *fold) extendSinceAction() {
	at, s := f.history.At(), &f.sinceAction
	mark := f.history.Mark(at)
	if f.hasAdded(StepsDown) {
		s.Deposed++
	}
	isRequest := mark.Kind == core.KindClientAct && f.effects.First(core.KindClientSent) != nil
	isElection := f.hasAdded(Campaigns) || f.hasAdded(AsksForPreVotes)
	switch {
	case IsAction(mark.Kind):
		*s = SinceAction{Action: at}
	case mark.Milestones.Has(history.CommitAdvancedInCluster), f.hasAdded(AnswersRead):
		*s = SinceAction{Action: s.Action, Deposed: s.Deposed}
	case isRequest, isElection && !slices.ContainsFunc(f.cluster.Nodes(), f.leadsMajority):
		s.HasRequests = s.HasRequests || isRequest
		s.FirstAttempt, s.LastAttempt = cmp.Or(s.FirstAttempt, at), at
	}
}

func (f *fold) leadsMajority(n *core.Node) bool {
	if !n.IsLeader() || n.Frozen() {
		return false
	}
	reach := check.ReachOf(f.cluster, n, true)
	return view.Membership(n.Membership()).IsQuorum(func(id core.NodeID) bool { return reach[id] == check.PeerAnswers })
}
