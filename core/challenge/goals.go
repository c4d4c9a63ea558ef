package challenge

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/condition"
	"glassraft/core/internal/hooks"
	"glassraft/core/recovery"
	"glassraft/core/script"
	"glassraft/core/view"
)

// Run is a cluster whose observer is a *check.Checker. A *history.History is one.
type Run interface {
	Cluster() *core.Cluster
	Observer() core.Observer
	Do(core.Event) (core.Effects, error)
}

// Goal is a goal and how far a player has come with it.
type Goal struct {
	script.Reach
	// Decided reports whether the goal was reached or, if it must be kept, broken. Move says in which move; 0 is the start.
	Decided bool
	Move    int
}

// Goals is a player's progress. It is immutable.
type Goals []Goal

// NewGoals returns goals of which none is decided.
func NewGoals(list []script.Reach) Goals {
	goals := make(Goals, len(list))
	for i, g := range list {
		goals[i].Reach = g
	}
	return goals
}

// evaluation is what the goals keep from one event of a run to the next.
type evaluation struct {
	frame          view.Frame
	recoveryChecks int
}

// After returns the progress after an event of a move, which the run has just done.
func (g Goals) After(run Run, move int) Goals { return g.after(run, move, &evaluation{}) }

// after is After with an evaluation that it may reuse: one that is empty, or that it was given for the run's previous event.
func (g Goals) after(run Run, move int, e *evaluation) Goals {
	if g.Met() {
		return g // the rest of the move can't break a goal that had to be kept until here
	}
	s, blocked := g.situation(run, e), false
	for i := range g {
		switch goal := g[i]; {
		case goal.Decided, blocked && !goal.Keep:
		case goal.Condition.Holds(s) != goal.Keep:
			g = slices.Clone(g)
			g[i].Decided, g[i].Move = true, move
		case !goal.Keep:
			blocked = true // the later goals must wait for this one
		}
	}
	return g
}

// Broken reports whether a goal that must be kept has failed to hold.
func (g Goals) Broken() bool {
	return slices.ContainsFunc(g, func(goal Goal) bool { return goal.Keep && goal.Decided })
}

// Met reports whether all goals were reached or kept.
func (g Goals) Met() bool {
	return !slices.ContainsFunc(g, func(goal Goal) bool { return goal.Keep == goal.Decided })
}

// situation shows a run to the goals. A whole frame costs several times as much as an event, so it refreshes only the
// parts that the undecided goals read.
func (g Goals) situation(run Run, e *evaluation) script.Situation {
	var parts hooks.Parts
	for _, goal := range g {
		if !goal.Decided {
			parts |= condition.Condition(goal.Condition).Reads()
		}
	}
	isFresh := false
	look := func() *view.Frame {
		if !isFresh {
			hooks.RefreshFrame(&e.frame, run.Cluster(), parts)
			isFresh = true
		}
		return &e.frame
	}
	checker := run.Observer().(*check.Checker)
	recovers := func() recovery.Verdict {
		e.recoveryChecks++
		return recovery.Check(run.Cluster(), checker)
	}
	return script.Situation{Violations: checker.Violations(), Past: checker, Linearizable: checker.Judge, Look: look, Recovery: recovers}
}
