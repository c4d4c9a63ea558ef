package session

import (
	"glassraft/core/history"
	"glassraft/wasm/narration/situation"
)

// A run can only grow so far. Free play pauses once before that limit, and suggests a new cluster.

// limitState records how near the run is to its limit.
type limitState struct {
	events    int                  // the length of the history at the latest check
	warnedAt  history.EventID      // where the run paused for the warning, or history.Start
	situation *situation.Situation // nil until the run is near its limit
	isFull    bool
}

// watchLimit pauses the run when it first comes near its limit. Asking the history can take a garbage collection, so it
// does that only after the run has grown.
func (m *Model) watchLimit() {
	h, l := m.history, &m.limit
	if !m.isFreePlay() || l.events == h.Len() {
		return
	}
	l.events = h.Len()
	if why := h.WhyFull(); why != "" {
		l.situation, l.isFull = situation.AtLimit(h.Cluster(), why), true
		m.Revision++
	} else if l.warnedAt == history.Start && h.IsNearlyFull() {
		l.situation, l.warnedAt = situation.NearLimit(h.Cluster()), h.At()
		m.Pause()
		m.Revision++
	}
}

// withLimit returns the situation to show instead of s, which may be nil, if the run is at or near its limit.
func (m *Model) withLimit(s *situation.Situation) *situation.Situation {
	h, l := m.history, &m.limit
	switch {
	case l.isFull && len(h.Children(h.At())) == 0, !l.isFull && h.At() == l.warnedAt && l.situation != nil && !m.IsPlaying():
		return l.situation
	case l.isFull && s != nil:
		s.Moves = l.situation.Moves // Any other move would be refused.
	}
	return s
}
