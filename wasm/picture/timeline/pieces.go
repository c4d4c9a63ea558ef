package timeline

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
)

// pieceEvents is the number of events in a piece. The timeline is drawn in pieces, so
// that only those that have changed must be redrawn.
const pieceEvents = 48

// Piece holds the drawing data for up to pieceEvents × Thinning consecutive events of the branch.
type Piece struct {
	First, Last int             // indexes on the branch, from 1, both included
	Tip         history.EventID // the last event; First and Tip identify the piece
	Thinning    int             // the piece has the message of about one in this many events; 1 if it has all
	Events      []PieceEvent    // the events that have a milestone, and those whose message is drawn
	Lanes       []LaneSegment   // the nodes' terms, by node and then by time
	Cuts        []Cut
	Outages     []Outage
	Forks       []Fork
}

// PieceEvent is an event and its position.
type PieceEvent struct {
	history.Mark
	At     float64 // position on the axis
	SentAt float64 // for a delivery: the position on the axis at which the message was sent
	Index  int
	Split  core.Term // the term without a winner, for history.VotesSplit and ElectionLost
	// Thinned is set if the event is in the piece only for its milestones, and its message is left out.
	Thinned bool
}

// LaneSegment is an interval in which a node had the same term and was neither started nor stopped.
type LaneSegment struct {
	Node       core.NodeID
	From, To   float64 // positions on the axis
	Term       core.Term
	Up, Leader bool
}

// RecentLeaders returns the nodes that became leader shortly before an event. within is the maximum distance on the axis.
func (t *View) RecentLeaders(index int, within float64) (led history.NodeSet) {
	const eventsMax = 400 // more events are so close together that their labels are unreadable
	for i := index - 1; i > max(0, index-eventsMax) && t.Position(index)-t.Position(i) < within; i-- {
		if mark := t.run.Mark(t.line()[i-1]); mark.Milestones.Has(history.BecameLeader) {
			led |= mark.Nodes
		}
	}
	return led
}

// piecesMax limits the number of pieces drawn at once. With more, an event is less than a pixel wide.
const piecesMax = 30

// Thinning returns 1 if the visible part has room for every message. Otherwise it returns a power of two: the pieces
// are that many times as long, and keep only their share of the messages. They keep everything else.
func (t *View) Thinning() int {
	events, thinning := t.IndexAt(t.Start+t.VisibleSpan())-t.IndexAt(t.Start), 1
	for events > piecesMax*pieceEvents*thinning {
		thinning *= 2
	}
	return thinning
}

// Pieces returns the pieces in the visible part of the branch.
func (t *View) Pieces() []Piece {
	thinning := t.Thinning()
	length := pieceEvents * thinning
	first := t.IndexAt(t.Start) / length
	// An arrow can begin long before its end, so include one more piece on the right.
	last := min(t.IndexAt(t.Start+t.VisibleSpan())/length+1, (len(t.line())-1)/length)
	var list []Piece
	for i := first; i <= last && len(t.line()) > 0; i++ {
		list = append(list, t.piece(i, thinning))
	}
	return list
}

// isSampled reports whether a thinned piece keeps the message of an event. It hashes the index, because a regular sample
// could fall into step with the heartbeats, and show only one node's.
func isSampled(index, thinning int) bool { return int(uint32(index)*2654435761>>16)%thinning == 0 }

// lane is the state of a node between two events.
type lane struct {
	term   core.Term
	up     bool
	leader bool
	cut    history.NodeSet // the nodes to which this node's outgoing links are cut
}

// piece returns the ith piece of the branch. Pieces are cached by their last event and the axis. Of the last piece, which still
// grows, only the newest version is kept.
func (t *View) piece(i, thinning int) Piece {
	length := pieceEvents * thinning
	first, last := i*length+1, min((i+1)*length, len(t.line()))
	key := pieceKey{t.line()[last-1], first, thinning, t.ByEvent}
	p, ok := t.pieces[key]
	if !ok {
		p = t.newPiece(first, last, thinning, slices.Clone(t.lanesAt(i*thinning)))
		if last-first+1 == length {
			t.pieces[key] = p
		} else {
			delete(t.pieces, t.growing) // replace the cached piece that has grown
			t.pieces[key], t.growing = p, key
		}
	}
	p.Forks = t.forksIn(first, last)
	return p
}

type pieceKey struct {
	tip      history.EventID
	first    int
	thinning int
	byEvent  bool
}

// routineMilestones are frequent, and have no marker.
const routineMilestones = history.CommitAdvanced | history.RequestDone

func (t *View) newPiece(first, last, thinning int, lanes []lane) Piece {
	p := Piece{First: first, Last: last, Tip: t.line()[last-1], Thinning: thinning}
	begun := make([]float64, len(lanes)) // the position at which each node's current state began
	for n := range begun {
		begun[n] = t.Position(first - 1)
	}
	apart := Outage{From: t.Position(first - 1), To: t.Position(last)}
	isApart := !allLinksUp(lanes)
	for index := first; index <= last; index++ {
		id := t.line()[index-1]
		mark, at := t.run.Mark(id), t.Position(index)
		sampled := isSampled(index, thinning)
		if !t.run.Silent(id) && (sampled || mark.Milestones&^routineMilestones != 0) {
			e := PieceEvent{Mark: mark, At: at, SentAt: at, Index: index, Thinned: !sampled}
			if mark.SentDepth > 0 {
				e.SentAt = t.Position(min(mark.SentDepth, index))
			}
			if mark.Milestones.Has(history.ElectionLost) {
				e.Split = lanes[mark.Node-1].term
			}
			p.Events = append(p.Events, e)
		}
		lanes = applyToLanes(lanes, t.run.Event(id), mark, func(n int, was lane) {
			for len(begun) <= n {
				begun = append(begun, at)
			}
			p.addSegment(n, begun[n], at, was)
			begun[n] = at
		})
		if c, is := describeCut(t.run.Event(id), lanes); is {
			c.At, c.Index = at, index
			p.Cuts = append(p.Cuts, c)
			if !isApart {
				apart.From = at
			} else if c.Healed {
				p.Outages = append(p.Outages, Outage{apart.From, at})
			}
			isApart = !c.Healed
		}
	}
	if isApart {
		p.Outages = append(p.Outages, apart)
	}
	for n, l := range lanes {
		p.addSegment(n, begun[n], t.Position(last), l)
	}
	return p
}

// addSegment adds an interval in which a node was in the same state.
func (p *Piece) addSegment(n int, from, to float64, l lane) {
	if to > from {
		p.Lanes = append(p.Lanes, LaneSegment{core.NodeID(n + 1), from, to, l.term, l.up, l.leader})
	}
}

// applyToLanes applies an event to the nodes' states. It calls changed with the old state of
// each node that changes, and also for new nodes.
func applyToLanes(lanes []lane, e core.Event, mark history.Mark, changed func(n int, was lane)) []lane {
	if add, is := e.(core.AddNodes); is {
		for range add.Count {
			changed(len(lanes), lane{})
			lanes = append(lanes, lane{up: true})
		}
	}
	applyToLinks(lanes, e)
	set := func(id core.NodeID, is lane) {
		if id == 0 || int(id) > len(lanes) {
			return
		}
		is.cut = lanes[id-1].cut
		if lanes[id-1] == is {
			return
		}
		changed(int(id)-1, lanes[id-1])
		lanes[id-1] = is
	}
	if mark.Milestones&(history.Crashed|history.Panicked) != 0 {
		for id := range mark.Nodes.All() {
			if int(id) <= len(lanes) {
				set(id, lane{term: lanes[id-1].term})
			}
		}
	}
	if mark.Node != 0 {
		set(mark.Node, lane{term: mark.Term, up: mark.Up, leader: mark.Up && mark.Role == core.Leader})
	}
	return lanes
}

// lanesAt returns the nodes' states before a piece of pieceEvents events. It caches them by the event before
// the piece, which determines them, so the caller must not change them.
func (t *View) lanesAt(piece int) []lane {
	known := piece
	for known > 0 && t.lanes[t.line()[known*pieceEvents-1]] == nil {
		known--
	}
	lanes := slices.Clone(t.initialLanes)
	if known > 0 {
		lanes = slices.Clone(t.lanes[t.line()[known*pieceEvents-1]])
	}
	for i := known; i < piece; i++ {
		for _, id := range t.line()[i*pieceEvents : (i+1)*pieceEvents] {
			lanes = applyToLanes(lanes, t.run.Event(id), t.run.Mark(id), func(int, lane) {})
		}
		t.lanes[t.line()[(i+1)*pieceEvents-1]] = slices.Clone(lanes)
	}
	return lanes
}
