package find

import (
	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/fsm"
)

// Run is a run in progress, as a Goal sees it after each event.
type Run struct {
	Cluster *core.Cluster
	Checker *check.Checker
	Event   core.Event   // the latest event
	Effects core.Effects // the effects of Event

	message *core.Message // the message that the latest event delivered, or nil

	// refused is the latest event that was refused because a state machine failed, and failure says why.
	// Both are nil if no event was refused like that.
	refused core.Event
	failure *core.MachineFailure

	frame       *view.Frame
	frameEvents int  // the cluster's event count when frame was captured
	judgeCalled bool // a goal has asked whether the answers are linearizable
}

// Goal is the predicate that a search tries to satisfy. It is called after each event, and must not
// change anything.
type Goal func(*Run) bool

// When returns the goal that a condition holds.
func When(c script.Condition) Goal {
	return func(r *Run) bool {
		// JudgeOften is cheap, but may miss the newest answers. Judge checks all of them, but only if
		// the condition seems to hold.
		return c.Holds(r.situation((*check.Checker).JudgeOften)) && c.Holds(r.situation((*check.Checker).Judge))
	}
}

// newRun returns a run without events. machine may be nil.
func newRun(config core.Config, machine func() fsm.StateMachine) (*Run, error) {
	var err error
	r := &Run{Checker: check.New()}
	if machine == nil {
		r.Cluster, err = core.NewCluster(config)
	} else {
		r.Cluster, err = core.NewClusterOf(config, machine)
	}
	return r, err
}

// clone returns a run that continues from the same state, but has no latest event yet. Cloning a cluster
// modifies the original, so clone must not be called concurrently.
func (r *Run) clone() *Run {
	cluster, err := r.Cluster.Clone()
	if err != nil {
		panic("invariant: a cluster that could be made can be copied: " + err.Error())
	}
	return &Run{Cluster: cluster, Checker: r.Checker.Clone().(*check.Checker)}
}

// do applies an event to the cluster and the checker. If the event is not possible, do returns the error
// and leaves the cluster unchanged.
func (r *Run) do(e core.Event) error {
	var message *core.Message
	if deliver, is := e.(core.Deliver); is {
		message, _ = r.Cluster.Message(deliver.Msg)
	}
	effects, err := r.Cluster.Do(e)
	if err != nil {
		if failure := machineFailure(err); failure != nil {
			r.refused, r.failure = e, failure
		}
		return err
	}
	r.Event, r.Effects, r.message = e, effects, message
	r.Checker.Observe(r.Cluster, e, effects)
	return nil
}

// situation returns the state in which conditions are evaluated. judge is the checker's method that checks
// linearizability.
func (r *Run) situation(judge func(*check.Checker) check.Verdict) script.Situation {
	return script.Situation{Look: r.currentFrame, Violations: r.Checker.Violations(), Past: r.Checker, Linearizable: func() check.Verdict {
		r.judgeCalled = true
		return judge(r.Checker)
	}}
}

// checkSkippedAnswers checks the answers that JudgeOften has skipped, at the end of a run. It reports
// whether it found a new violation, in which case a goal may hold now.
func (r *Run) checkSkippedAnswers() bool {
	known := len(r.Checker.Judged().Violations)
	return r.judgeCalled && len(r.Checker.Judge().Violations) > known
}

// currentFrame returns a frame of the cluster. It is cached, because capturing one costs more than an
// event.
func (r *Run) currentFrame() *view.Frame {
	if r.frame == nil || r.frameEvents != r.Cluster.Events() {
		r.frame, r.frameEvents = view.Recapture(r.frame, r.Cluster), r.Cluster.Events()
	}
	return r.frame
}
