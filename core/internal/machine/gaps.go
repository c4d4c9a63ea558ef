package machine

import (
	"cmp"
	"errors"
	"fmt"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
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
// says what to change.
func (m *Checker) CheckJudged() error {
	switch {
	case m == nil:
		return nil
	case m.unjudgedRead && !m.hasGet:
		return errors.New("the Model could not judge a read: give the state machine a method Get(key string) (string, bool), or send no reads")
	}
	return cmp.Or(m.judge.stopped, m.lostTrack)
}

// WhyUnchecked says why a violation of Linearizability, Exactly Once, Determinism or Snapshot Restore could have gone
// unnoticed, or returns "". Whether Exactly Once needs Spec.Retries is up to the caller. The checker must not be nil.
func (m *Checker) WhyUnchecked(p check.Property) string {
	switch err := m.CheckJudged(); {
	case p == check.Linearizability && !m.hasModel():
		return "set World.Model or Machine.Model"
	case p == check.ExactlyOnce && !m.Retries:
		return ""
	case (p == check.Linearizability || p == check.ExactlyOnce) && err != nil:
		return err.Error()
	case p == check.SnapshotRestore && m.SnapshotFails() && !m.ended:
		return "the state machine's Snapshot fails; make it return the state"
	case m.ended:
		return `the checks of the state machine ended early, because something else had gone wrong; look for that with "not safe"`
	}
	return ""
}

// NeedsRetries says why violated(Exactly Once) can't be checked without Spec.Retries.
const NeedsRetries = `set World.Retries or Machine.Retries or, if the state machine has no sessions, ask whether the run is "safe" instead`

// CheckSnapshotted returns an error if Snapshot has failed after every request, so that no snapshot could be checked.
func (m *Checker) CheckSnapshotted() error {
	if m == nil || m.ended || m.hasSnapshotted || len(m.log) == 0 {
		return nil
	}
	err := catchPanic(func() error {
		_, err := m.replay(len(m.log)).Snapshot()
		return err
	})
	return fmt.Errorf("the state machine's Snapshot failed after every request (%v); make it return the state", err)
}

// noticeUnjudged looks for an answer that comes after the checks have ended, unless its request was applied before.
func (m *Checker) noticeUnjudged(effects core.Effects) {
	isCovered := false // the entry that was just applied needs no further judging
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.Applied:
			at := m.position(core.Index(fx.Entry.GetIndex()) - 1)
			isCovered = fx.Entry.GetType() != raftpb.EntryNormal || at < len(m.log) && m.log[at].text == string(fx.Entry.GetData())
		case core.RequestDone:
			if fx.Result.Outcome == core.Answered && !isCovered && m.lostTrack == nil {
				m.loseTrack("requests were answered after a violation or a panic", "end the test there, or run it")
			}
			isCovered = false
		}
	}
}

// SnapshotsDiffer reports whether snapshots of the same index differed, and there is no Spec.State to tell whether the
// states did.
func (m *Checker) SnapshotsDiffer() bool { return m != nil && m.snapshotsDiffer }

// ErrNeedsState fails a test if SnapshotsDiffer.
var ErrNeedsState = errors.New("snapshots of the same index differ: either the state machine has a bug, or its snapshots vary harmlessly, " +
	"as with gob or a timestamp; set World.State or Machine.State to compare the states themselves")
