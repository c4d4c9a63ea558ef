package machine

import (
	"cmp"
	"errors"

	"glassraft/core/check"
)

// This file says what the checks of a run have left out.

// Gaps says which checks of a run were incomplete.
type Gaps struct {
	Uncompared   bool // snapshots were missing, and there is no Spec.State
	Unjudged     bool // the model couldn't follow the whole log
	ReadUnjudged bool // a read was answered that the model couldn't judge
	Ended        bool // the checks ended early, because something had gone wrong
}

// Gaps returns the checks that were incomplete so far. The checker must not be nil.
func (m *Checker) Gaps() Gaps {
	return Gaps{Uncompared: m.uncompared, Unjudged: m.judge.stopped != nil, ReadUnjudged: m.unjudgedRead, Ended: m.ended}
}

// CheckJudged returns an error if Spec.Model or Spec.Retries asks for answers to be judged, and some were not. The error
// says what to change. After a violation, the answers no longer count.
func (m *Checker) CheckJudged() error {
	switch {
	case m == nil:
		return nil
	case m.unjudgedRead && !m.hasGet:
		return errors.New("the Model could not judge a read: give the state machine a method Get(key string) (string, bool), or send no reads")
	}
	return cmp.Or(m.judge.stopped, m.lostTrack)
}

// WhyUnchecked says why a violation of Linearizability, Determinism or Snapshot Restore could have gone unnoticed, or
// returns "". The checker must not be nil.
func (m *Checker) WhyUnchecked(p check.Property) string {
	switch err := m.CheckJudged(); {
	case p == check.Linearizability && !m.hasModel():
		return "set World.Model or Machine.Model"
	case p == check.Linearizability && err != nil:
		return err.Error()
	case p == check.SnapshotRestore && m.SnapshotFails() && !m.ended:
		return "the state machine's Snapshot fails; make it return the state"
	case m.ended:
		return `the checks of the state machine ended early, because something else had gone wrong; look for that with "not safe"`
	}
	return ""
}

// SnapshotsDiffer reports whether snapshots of the same index differed, and there is no Spec.State to tell whether the
// states did.
func (m *Checker) SnapshotsDiffer() bool { return m != nil && m.snapshotsDiffer }

// ErrNeedsState fails a test if SnapshotsDiffer.
var ErrNeedsState = errors.New("snapshots of the same index differ: either the state machine has a bug, or its snapshots vary harmlessly, " +
	"as with gob or a timestamp; set World.State or Machine.State to compare the states themselves")
