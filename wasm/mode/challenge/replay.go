package challenge

import (
	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/picture/panels"
)

// Replay describes moves that the page shows after the player has solved a challenge.
type Replay struct {
	Kind ReplayKind
	// Stop and Skipped are set for WithRules. Stop is the number of the first move that goes differently with the rules
	// on. Skipped is the number of the player's moves that are no longer possible.
	Stop, Skipped int
	Rules         core.Rules // for WithRules: the rules switched back on; none if only a driver is fixed

	stopEvent int // the first event that goes differently, counted from 1
}

// ReplayKind says whose moves a replay shows.
type ReplayKind uint8

const (
	NoReplay     ReplayKind = iota
	BestSolution            // the best known solution, which the player steps through
	WithRules               // the player's moves with every rule on; plays by itself up to Stop
)

// watchSolution goes to the start of the best known solution.
func (m *Model) watchSolution() error {
	s, h := m.Mode(), m.session.History()
	start := s.own.steps[0]
	if err := h.Seek(start.event); err != nil {
		return err
	}
	run := newRecorder(h, history.Setup)
	a, err := start.PlayAll(run, s.Challenge.Solution)
	if err != nil {
		return say.Error("the challenge’s own solution doesn’t work: {reason}", err)
	}
	return m.startReplay(Replay{Kind: BestSolution}, run, a, 0)
}

// replayWithRules plays the player's moves again with every rule switched on.
func (m *Model) replayWithRules() error {
	own, h, rules := m.Attempt(), m.session.History(), m.session.RulesOff()
	if err := h.Seek(history.Start); err != nil {
		return err
	}
	run := newRecorder(h, history.Setup)
	a, err := own.Again(run)
	switch {
	case err != nil:
		return say.Error("with every rule on, the challenge can’t be played: {reason}", err)
	case a.Count == 0:
		return say.Error("with every rule on, not one of these moves is possible")
	}
	r := Replay{Kind: WithRules, Rules: rules, Stop: a.Count, Skipped: own.Count - a.Count, stopEvent: own.Mistake + 1}
	for step := a; step.Count > 0 && step.Events >= r.stopEvent; step = step.Before {
		r.Stop = step.Count
	}
	if m.appearance.ReducedMotion {
		return m.startReplay(r, run, a, r.Stop)
	}
	defer m.session.Play()
	return m.startReplay(r, run, a, 0)
}

// startReplay starts a replay of the moves that lead to the attempt a, and shows the state after the first count moves.
// run must be at a's last event.
func (m *Model) startReplay(r Replay, run *recorder, a *challenge.Attempt, count int) error {
	s := m.Mode()
	s.SawRules = s.SawRules || r.Kind == WithRules
	s.Replay, s.replayed = r, s.newSequence(run, a)
	err := m.show(count)
	s.focus(FocusOutcome, panels.Selection{})
	return err
}

// endReplay returns to the player's own moves.
func (m *Model) endReplay() error {
	s := m.Mode()
	m.session.Pause()
	s.Replay = Replay{}
	err := m.show(s.own.at)
	s.focus(FocusVerdict, panels.Selection{})
	return err
}

// moveMs is how long a replay shows each move, in real milliseconds.
const moveMs = 750

// Animate implements session.Mode. It advances a WithRules replay up to the move Replay.Stop. Nothing else plays by
// itself in a challenge.
func (s *Mode) Animate(elapsedMs float64) (bool, error) {
	m := s.challenges
	if s.Replay.Kind != WithRules || s.replayed.at >= s.Replay.Stop {
		m.session.Pause()
		return true, nil
	}
	s.waitedMs += elapsedMs
	if s.waitedMs < moveMs {
		return true, nil
	}
	return true, m.show(s.replayed.at + 1)
}
