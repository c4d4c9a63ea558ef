package card

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/subject"
)

// StopsMax limits the stops of a step or a move.
const StopsMax = 5

// Stop is a moment of a step or a move: a story item or a decision. The last stop also stands for the events after it.
type Stop struct {
	Label say.Text
	Cause say.Text  // why it happened, if no card says so; it may be empty
	Term  core.Term // gives it its colour; 0 for what is done to the cluster
	Event history.EventID

	told *subject.Subject // for a move; the fields below are for a step

	card  decided
	nodes []core.NodeID // the nodes that Label names, if it tells of decisions
	rank  rank

	appended int // the entries that each of the nodes has appended, if it has deleted none
}

// HasChosenCard reports whether the card of the step or the move belongs to this stop.
func (s Stop) HasChosenCard() bool { return s.rank == rankChosen }

// rank says which stops stay if there are too many.
type rank uint8

const (
	rankPending  rank = iota // a count that isn't complete
	rankUsual                // a node agrees
	rankNotable              // a refusal, a deletion, or a small intervention such as a dropped message
	rankTold                 // any other story item
	rankElection             // an election is won or lost
	rankBroken               // a guarantee is broken
	rankChosen               // the card of the step or the move
)

// Stretch holds the stops and the card of a step or a move. It is immutable.
type Stretch struct {
	Stops []Stop // the oldest first

	decisions []decided   // the oldest first
	chosen    decided     // the card that the scope chooses
	end       *view.Frame // the cluster after the last event
}

// Find returns the stretch of a scope. It moves the history, and moves it back. The frames that it captures share what they can with
// previous, which may be nil.
func Find(h *history.History, scope Scope, previous *view.Frame) (Stretch, error) {
	at := h.At()
	if err := h.Seek(scope.To); err != nil {
		return Stretch{}, err
	}
	end := view.CaptureAfter(previous, h.Cluster())
	decisions, err := collect(h, scope, end)
	if err != nil {
		return Stretch{}, err
	}
	return newStretch(h, scope, decisions, end), h.Seek(at)
}

// IsCardPast reports whether the chosen card's node has changed by the end, so that only its stop shows the card.
func (s *Stretch) IsCardPast() bool { return s.chosen.Decision != nil && !s.chosen.standsIn(s.end) }

func newStretch(h *history.History, scope Scope, decisions []decided, end *view.Frame) Stretch {
	s := Stretch{decisions: decisions, end: end}
	if !scope.NoCard {
		s.chosen = choose(decisions, scope, end)
	}
	skipped := scope.eventsBefore(h)
	stops := s.decisionStops(h, scope, skipped)
	moveToSending(stops, h, scope.To)
	stops = addStory(stops, h, scope.To, skipped)
	if len(stops) == 0 {
		stops = s.quietStops(h, scope, skipped)
	}
	stops = withoutRepetitions(s.mergeAlike(withoutRepetitions(stops)))
	s.Stops = trim(s.withEnd(stops, h, scope.To))
	s.moveToWrites(h)
	return s
}

// decisionStops returns a stop for each decision that is news, and for the chosen one.
func (s *Stretch) decisionStops(h *history.History, scope Scope, skipped int) (stops []Stop) {
	for i, d := range s.decisions {
		isSettledLater := d.Outcome == view.NotYet && slices.ContainsFunc(s.decisions[i+1:], func(later decided) bool {
			return later.Node == d.Node && later.Kind == d.Kind
		})
		stop := stopOf(d)
		switch {
		case d == s.chosen:
			stop.rank = rankChosen
		case scope.WithTimeouts && h.Depth(d.event) > skipped && isCampaignStart(d.Decision):
			stop.rank = rankElection
		case h.Depth(d.event) <= skipped, !scope.isNews(d), isSettledLater:
			continue
		}
		stops = append(stops, stop)
	}
	return stops
}

func stopOf(d decided) Stop {
	stop := Stop{Term: d.after.term, Event: d.event, card: d, nodes: []core.NodeID{d.Node}, rank: rankOf(d)}
	if d.Kind == view.DecideAppend && d.Deleted == 0 {
		stop.appended = d.Appended
	}
	stop.setLabel()
	return stop
}

// setLabel names a stop after its nodes and their deed.
func (s *Stop) setLabel() {
	var names []string
	for _, id := range slices.Sorted(slices.Values(s.nodes)) {
		names = append(names, id.String())
	}
	s.Label = s.deed()(len(names), say.List(names))
}

// deed returns what a stop's nodes did. That is the title of its card, unless there is more to say.
func (s *Stop) deed() subject.Deed {
	d := s.card
	deposesLeader := d.Kind == view.DecideVote && d.Role == core.Leader && d.after.role != core.Leader.String()
	switch t := d.Decider().Tally; {
	case s.appended > 0:
		return subject.Appends(s.appended)
	case deposesLeader && d.Outcome == view.Failed: // The refusal alone would suggest that nothing has changed.
		return subject.NewDeed("{nodes} steps down, but refuses to vote for {candidate}", "{nodes} step down, but refuse to vote for {candidate}", d.Peer)
	case d.Kind != view.DecideElection || d.Outcome != view.NotYet:
		return subject.DeedOf(d.Decision)
	case isCampaignStart(d.Decision):
		return subject.NewDeed("{nodes} asks for votes in term {term}", "{nodes} ask for votes in term {term}", d.Term)
	default:
		return subject.NewDeed("{nodes} has only {votes}", "{nodes} have only {votes} each", say.Count(len(t.Counted), "{n} vote", "{n} votes"))
	}
}

// isCampaignStart reports whether a decision is that of a candidate that has only counted its own vote.
func isCampaignStart(d *view.Decision) bool {
	t := d.Decider().Tally
	isOpen := d.Kind == view.DecideElection && d.Outcome == view.NotYet
	return isOpen && len(t.Refused) == 0 && slices.Equal(t.Counted, []core.NodeID{d.Node})
}

// moveToSending moves the stop of each decision to send a snapshot on to the event that sends it. The story tells of that event, so
// both then share a stop.
func moveToSending(stops []Stop, h *history.History, to history.EventID) {
	for i, stop := range stops {
		if stop.card.Kind != view.DecideSendSnapshot {
			continue
		}
		sending := stop.Event
		for id := to; h.Depth(id) > h.Depth(stop.Event); id = h.Parent(id) {
			if mark := h.Mark(id); mark.Kind == core.KindReady && mark.Node == stop.card.Node {
				sending = id
			}
		}
		if !slices.ContainsFunc(stops, func(other Stop) bool { return other.Event == sending }) {
			stops[i].Event = sending
		}
	}
}

func rankOf(d decided) rank {
	switch {
	case d.Outcome == view.NotYet:
		return rankPending
	case d.Kind == view.DecideElection:
		return rankElection
	case d.Outcome == view.Failed, d.Deleted > 0:
		return rankNotable
	}
	return rankUsual
}

// withoutRepetitions drops each stop that the next one repeats, unless it has the chosen card. Appended entries add up.
func withoutRepetitions(stops []Stop) (kept []Stop) {
	for i, stop := range stops {
		switch {
		case i+1 == len(stops), stop.HasChosenCard():
			kept = append(kept, stop)
		case stop.appendsAgainAt(stops[i+1]):
			stops[i+1].appended += stop.appended
			stops[i+1].setLabel()
		case stops[i+1].Label != stop.Label:
			kept = append(kept, stop)
		}
	}
	return kept
}

func (s *Stop) appendsAgainAt(next Stop) bool {
	return s.appended > 0 && next.appended > 0 && s.nodes != nil && slices.Equal(s.nodes, next.nodes)
}

// mergeAlike joins neighbouring stops at which different nodes decide the same, such as "S2 and S3 vote for S1".
func (s *Stretch) mergeAlike(stops []Stop) (merged []Stop) {
	for _, stop := range stops {
		if len(merged) == 0 || !s.canMerge(merged[len(merged)-1], stop) {
			merged = append(merged, stop)
			continue
		}
		first := &merged[len(merged)-1]
		first.nodes = append(first.nodes, stop.card.Node)
		first.setLabel()
		first.Event, first.rank = stop.Event, max(first.rank, stop.rank)
		if first.card != s.chosen {
			first.card = stop.card
		}
	}
	return merged
}

func (s *Stretch) canMerge(first, next Stop) bool {
	if first.nodes == nil || next.nodes == nil || slices.Contains(first.nodes, next.card.Node) {
		return false
	}
	needsItsEvent := first.card == s.chosen && s.IsCardPast()
	isSameDeed := first.deed()(1, "") == next.deed()(1, "")
	return isSameDeed && first.Term == next.Term && !needsItsEvent
}

// withEnd adds a stop for the end if the last one can't stand for it, because its card would be false there.
func (s *Stretch) withEnd(stops []Stop, h *history.History, to history.EventID) []Stop {
	if len(stops) == 0 {
		return nil
	}
	last := &stops[len(stops)-1]
	if last.Event != to && h.Mark(last.Event).Milestones.Has(history.RequestDone) {
		last.Cause = "" // It counts the copies of that moment.
	}
	if last.card.Decision == nil || last.card.standsIn(s.end) {
		return stops
	}
	if write, has := latestWrite(h, h.Depth(last.Event), to); has {
		return append(stops, write)
	}
	return append(stops, laterStop(h, last.Event, to))
}

// laterStop returns a stop that only says how much time has passed since an earlier event.
func laterStop(h *history.History, earlier, event history.EventID) Stop {
	// Translators: names the last moment of a lesson's step or of a move, after the moments that have names of their own.
	stop := Stop{Label: say.Text("Afterwards"), Event: event}
	if ms := int64((h.Time(event) - h.Time(earlier)) / core.Millisecond); ms > 0 {
		stop.Label = say.Fill("{time} ms later", ms)
	}
	return stop
}

// trim drops stops until StopsMax are left: those of the lowest rank first, and of these the oldest. The last stop always stays.
func trim(stops []Stop) []Stop {
	for len(stops) > StopsMax {
		lowest := slices.MinFunc(stops[:len(stops)-1], func(a, b Stop) int { return cmp.Compare(a.rank, b.rank) })
		stops = slices.DeleteFunc(stops, func(s Stop) bool { return s.Event == lowest.Event })
	}
	return stops
}

// moveToWrites moves each stop of a vote on until the voters have saved and sent it, but not as far as the next stop. Only then are
// they in the candidate's band.
func (s *Stretch) moveToWrites(h *history.History) {
	for i := range len(s.Stops) - 1 {
		stop := &s.Stops[i]
		if d := stop.card; d.Decision == nil || d.Kind != view.DecideVote || d.Outcome != view.Passed {
			continue
		}
		firstReady, firstWrite := map[core.NodeID]history.EventID{}, map[core.NodeID]history.EventID{}
		for id := h.Parent(s.Stops[i+1].Event); h.Depth(id) > h.Depth(stop.Event); id = h.Parent(id) {
			switch mark := h.Mark(id); mark.Kind {
			case core.KindReady:
				firstReady[mark.Node] = id
			case core.KindAppendThread:
				firstWrite[mark.Node] = id
			}
		}
		for _, voter := range stop.nodes {
			if id := cmp.Or(firstWrite[voter], firstReady[voter]); h.Depth(id) > h.Depth(stop.Event) {
				stop.Event = id
			}
		}
	}
}
