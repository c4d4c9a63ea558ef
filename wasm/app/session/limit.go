package session

import (
	"glassraft/core/history"
	"glassraft/wasm/narration/situation"
)

// A run can only grow so far. Free play pauses once before that limit, and suggests a new cluster.

// limitState records how near the run is to its limit.
type limitState struct {
	events   int                  // the length of the history at the latest check
	warnedAt history.EventID      // where the run paused for the warning, or history.Start
	near     *situation.Situation // the warning; nil until it is due
	full     *situation.Situation // nil if there was room at the latest check
}

// watchLimit pauses the run when it first comes near its limit. Asking the history can take a garbage collection, so it
// does that only after the run has grown.
func (m *Model) watchLimit() {
	h, l := m.history, &m.limit
	if !m.isFreePlay() || l.events == h.Len() {
		return
	}
	l.events, l.full = h.Len(), nil // A run that was short of memory may have room again.
	if why := h.WhyFull(); why != "" {
		l.full, m.idle = situation.AtLimit(h.Cluster(), why), idleState{}
		m.Revision++
	} else if l.near == nil && h.IsNearlyFull() {
		l.near, l.warnedAt = situation.NearLimit(h.Cluster()), h.At()
		m.Pause()
		m.Revision++
	}
}

// limitSituation returns the situation that the run's limit causes at the current event, or nil.
func (m *Model) limitSituation() *situation.Situation {
	switch h, l := m.history, &m.limit; {
	case l.full != nil && len(h.Children(h.At())) == 0:
		return l.full
	case l.full == nil && h.At() == l.warnedAt && !m.IsPlaying():
		return l.near
	}
	return nil
}

// withPossibleMoves replaces the moves of a new situation if the run is full, because they would be refused.
func (m *Model) withPossibleMoves(s *situation.Situation) *situation.Situation {
	if m.limit.full != nil {
		s.Moves = m.limit.full.Moves
	}
	return s
}
