package script

import (
	"errors"
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/view"
)

// This file evaluates conditions against the current run.

// ErrExpectation is returned if a condition that a script expects doesn't hold.
var ErrExpectation = errors.New("expectation does not hold")

// frameCache holds the latest frame of a runner, so that the next one costs only what has
// changed since. Copies of a runner share the cache: a new frame overwrites the logs of the old
// one, so no copy may keep that.
type frameCache struct{ latest *view.Frame }

// recapture returns a frame for a condition. It is valid until the next call.
func (f *frameCache) recapture(c *core.Cluster) *view.Frame {
	previous := f.latest
	f.latest = nil // A panic would leave it half overwritten.
	f.latest = view.RecaptureWithoutValues(previous, c)
	return f.latest
}

// situation returns the state that conditions are evaluated in.
func (r *Runner) situation() Situation { return r.judgedBy((*check.Checker).Judge) }

// judgedBy returns the situation. judge is the checker's method that checks the answers to
// requests.
func (r *Runner) judgedBy(judge func(*check.Checker) check.Verdict) Situation {
	r.undecided = nil
	var frame *view.Frame
	s := Situation{cluster: r.cluster(), Look: func() *view.Frame {
		if frame == nil {
			frame = r.frames.recapture(r.cluster())
		}
		return frame
	}}
	if c, ok := r.history.Observer().(*check.Checker); ok {
		s.Violations, s.Past = c.Violations(), c
		s.Linearizable = func() check.Verdict {
			verdict := judge(c)
			r.undecided = verdict.Undecided
			return verdict
		}
	}
	return s
}

func (r *Runner) expect(c Condition) error {
	if !c.Holds(r.situation()) {
		return fmt.Errorf("%w: %s", ErrExpectation, r.why(c))
	}
	r.noteUndecided()
	return nil
}

// why explains why a condition doesn't hold. If the answers to requests could not be decided,
// it says so, because with more steps the condition might hold.
func (r *Runner) why(c Condition) string {
	text := c.Explain(r.situation())
	if r.undecided != nil {
		text += fmt.Sprintf(" (undecided: %v)", r.undecided)
	}
	return text
}

// say stores a text for Outcome.Said, with its values filled in.
func (r *Runner) say(text string) {
	if r.said = text; strings.Contains(text, "{") {
		r.said = fill(text, r.situation())
	}
}

// noteUndecided prints a note if a condition holds only because checking the answers would
// take too long.
func (r *Runner) noteUndecided() {
	if r.undecided != nil {
		r.printer.write(fmt.Sprintf("undecided: %v\n", r.undecided))
	}
}

// reached reports whether a condition holds after one of many events. JudgeOften skips
// some of the newest answers, so they are checked only if the condition holds without
// them.
func (r *Runner) reached(c Condition) bool {
	return c.Holds(r.judgedBy((*check.Checker).JudgeOften)) && c.Holds(r.situation())
}
