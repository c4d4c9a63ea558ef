package machine

import (
	"cmp"
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/inspect"
)

// finding describes a fault in the state machine. The zero value means that the check passed.
type finding struct {
	fault     Fault
	diagnosis string // what is wrong with the machine; "" if the evidence needs no summary
	evidence  string // what the machines did
}

// These are the diagnoses.
const (
	notDeterministic = "The state machine is not deterministic"
	stateChanged     = "Snapshot or Restore changes the state"
	stateLost        = "Snapshot and Restore don't preserve the state"
	answerChanged    = "A retry doesn't get the first answer again"
	effectRepeated   = "A retry takes effect again"
	stateKept        = "Restore doesn't replace the old state"
)

// StatePhrase is in the evidence of every finding that only Spec.State has shown. Users keep that evidence in the scripts of
// their regression tests, so the phrase must not change.
const StatePhrase = "has the state"

// String returns the reason of the violation.
func (f finding) String() string {
	if f.diagnosis == "" {
		return f.evidence
	}
	return f.diagnosis + ": " + f.evidence
}

// newFinding returns a finding whose evidence is formatted as by fmt.Sprintf.
func newFinding(fault Fault, diagnosis, format string, args ...any) finding {
	return finding{fault, diagnosis, fmt.Sprintf(format, args...)}
}

// report records a finding as a violation, and ends the checks. A nondeterministic machine fails the other checks at
// random, so report first tests for nondeterminism, and reports that instead if it finds any.
func (m *Checker) report(r inspect.Step, node core.NodeID, f finding) {
	if f.fault == NoFault {
		return
	}
	if f.fault != FaultNotDeterministic {
		f = cmp.Or(m.checkDeterminism(determinismReplays), m.checkRepeatable(f), f)
	}
	m.fault, m.ended = f.fault, true
	violation := check.Violation{
		Property: f.fault.Property(),
		Event:    r.Cluster.Events(),
		Nodes:    []core.NodeID{node},
		Reason:   f.String(),
	}
	r.Checker.Report(violation)
}
