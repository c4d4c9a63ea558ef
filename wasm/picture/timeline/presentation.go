package timeline

import (
	"slices"
	"sort"

	"glassraft/core/history"
	"glassraft/wasm/app/session"
	"glassraft/wasm/narration/stop"
)

// presentation records what the audience has seen of a run. It is the zero value unless a run is being presented.
type presentation struct {
	isSeen       []bool // by EventID: the event or a later one of its branch has been on screen
	isRehearsing bool   // the moment on screen is before the rehearsal's end
}

// FollowPresentation records the moment that is on screen, and says when the rehearsal ends. It must come last in a
// transaction, because an action may visit events that it doesn't show, and a rollback doesn't undo the record.
func (m *Model) FollowPresentation() {
	h, p, r := m.session.History(), &m.presentation, &m.session.Rehearsal
	if !m.session.IsPresented() || len(h.Line()) == 0 {
		*p = presentation{}
		return
	}
	now := session.Departure{At: h.At(), End: h.Line()[len(h.Line())-1]}
	situation := m.session.Situation()
	isAtRest := situation != nil && situation.IsQuiet // Next doesn't go through the heartbeats at the end.
	if p.isSeen == nil {
		isResuming := now == r.Latest || m.hasLeftRehearsal()
		if now.At != now.End && !isAtRest && !isResuming {
			*r = session.Rehearsal{End: now.End}
		}
		m.session.Notify("") // The last output may be a transcript.
	}
	p.isSeen = append(p.isSeen, make([]bool, max(h.Len()+1-len(p.isSeen), 0))...)
	for id := now.At; id != history.Start && !p.isSeen[id]; id = h.Parent(id) {
		p.isSeen[id] = true
	}

	if i := slices.IndexFunc(r.Departures, func(d session.Departure) bool { return m.isOnBranch(d.End) }); i >= 0 {
		r.Departures = r.Departures[:i]
	} else if !m.isOnBranch(r.Latest.End) {
		r.Departures = append(r.Departures, r.Latest)
	}
	r.Latest = now

	isOnRehearsal := m.hasRehearsal() && m.isOnBranch(r.End)
	hasEnded := isAtRest || h.Depth(now.At) >= h.Depth(r.End)
	if p.isRehearsing && isOnRehearsal && hasEnded && !m.session.Traits().Guided {
		m.session.Notify("The rehearsal ends here.")
		m.session.Revision++
	}
	p.isRehearsing = isOnRehearsal && !hasEnded
}

func (m *Model) hasRehearsal() bool { return m.session.History().Depth(m.session.Rehearsal.End) > 0 }

// hasLeftRehearsal reports whether there is a rehearsal, and the current event is not one of its events.
func (m *Model) hasLeftRehearsal() bool {
	h, id := m.session.History(), m.session.Rehearsal.End
	for id > h.At() {
		id = h.Parent(id)
	}
	return m.hasRehearsal() && id != h.At()
}

func (m *Model) isOnBranch(id history.EventID) bool {
	h := m.session.History()
	depth := h.Depth(id)
	return depth == 0 || depth <= len(h.Line()) && h.Line()[depth-1] == id
}

// WayBack returns the moment at which the teacher's latest digression began. It returns false outside a digression.
func (m *Model) WayBack() (session.Departure, bool) {
	h, r := m.session.History(), &m.session.Rehearsal
	if !m.session.IsPresented() {
		return session.Departure{}, false
	}
	if len(r.Departures) > 0 {
		return r.Departures[len(r.Departures)-1], true
	}
	// An action after the rehearsal's end extends the branch instead of leaving it.
	hasActedSince := h.Depth(stop.SinceLatestAction(h).Action) > h.Depth(r.End)
	return session.Departure{At: r.End, End: r.End}, m.hasRehearsal() && hasActedSince
}

// IsSeen reports whether the audience has seen an event, or a later one of its branch.
func (m *Model) IsSeen(id history.EventID) bool {
	return int(id) < len(m.presentation.isSeen) && m.presentation.isSeen[id]
}

// Revealed returns how many events of the branch the timeline may show: all, or in a presentation those up to the
// furthest that the audience has seen.
func (m *Model) Revealed() int {
	line := m.line()
	if m.presentation.isSeen == nil {
		return len(line)
	}
	seen := sort.Search(len(line), func(i int) bool { return !m.IsSeen(line[i]) })
	return max(seen, m.session.Frame.Event)
}

// RevealedForks is like Forks, but omits those after the Revealed events.
func (m *Model) RevealedForks() []Fork {
	forks, revealed := m.Forks(), m.Revealed()
	return forks[:sort.Search(len(forks), func(i int) bool { return forks[i].Index > revealed })]
}
