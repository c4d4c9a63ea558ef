package find

import (
	"glassraft/core/check"
	"glassraft/core/internal/condition"
	"glassraft/core/internal/hooks"
	"glassraft/core/script"
	"glassraft/core/view"
)

// When returns the goal that a condition holds.
func When(c script.Condition) Goal {
	q := &query{reads: condition.Condition(c).Reads(), aboutSafety: c.AboutSafety(), aboutPanics: c.Mentions("panic")}
	return func(r *Run) bool {
		// JudgeOften is cheap, but may miss the newest answers. Judge checks all of them, but only if
		// the condition seems to hold.
		return c.Holds(r.situation(q, (*check.Checker).JudgeOften)) && c.Holds(r.situation(q, (*check.Checker).Judge))
	}
}

// query says what a condition depends on.
type query struct {
	reads                    hooks.Parts
	aboutSafety, aboutPanics bool
}

// viewer shows a run to conditions. A whole frame costs several times as much as an event, so it refreshes
// only the parts that a condition reads, and only when the condition looks.
type viewer struct {
	run       *Run
	situation script.Situation // kept, so that its functions are allocated only once

	query *query                             // describes the latest condition
	judge func(*check.Checker) check.Verdict // checks linearizability for that condition

	frame  view.Frame
	events int         // the cluster's event count when frame was last refreshed
	fresh  hooks.Parts // the parts that were refreshed at that count
}

// situation returns the state in which a condition is evaluated. judge is the checker's method that checks
// linearizability.
func (r *Run) situation(q *query, judge func(*check.Checker) check.Verdict) script.Situation {
	v := r.viewer
	if v == nil {
		v = &viewer{run: r}
		v.situation = script.Situation{Look: v.look, Past: r.Checker, Linearizable: v.linearizable}
		r.viewer = v
	}
	v.query, v.judge, v.situation.Violations = q, judge, r.Checker.Violations()
	return v.situation
}

func (v *viewer) look() *view.Frame {
	c := v.run.Cluster
	if v.events != c.Events() {
		v.events, v.fresh = c.Events(), v.query.reads
		hooks.RefreshFrame(&v.frame, c, v.fresh)
	} else if stale := v.query.reads &^ v.fresh; stale != 0 {
		v.fresh |= stale
		hooks.RefreshFrame(&v.frame, c, stale)
	}
	return &v.frame
}

func (v *viewer) linearizable() check.Verdict {
	v.run.judgeCalled = true
	return v.judge(v.run.Checker)
}
