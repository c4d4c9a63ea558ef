package find

import (
	"slices"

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
	Effects core.Effects // what it did

	message *core.Message // that the latest event delivered; nil if it delivered none

	// refused is the latest event that was refused because a state machine failed, and failure says why.
	// Both are nil if no event was refused like that.
	refused core.Event
	failure *core.MachineFailure

	frame  *view.Frame
	seen   int  // the number of events when frame was captured
	lone   bool // some node has known of only one voter
	single bool // the world has one node: judge the answers of lone voters, too
}

// Goal reports whether a run has what a search looks for. It is called after each event, and
// must not change anything.
type Goal func(*Run) bool

// When returns the goal that a condition holds.
func When(c script.Condition) Goal {
	return func(r *Run) bool {
		// JudgeOften is cheap, but may miss the newest answers. Judge looks at all of them, but only
		// if the condition seems to hold.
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

// copy returns a run that continues from the same moment, but has no latest event yet. Copying a
// cluster changes it, so only one copy may be made at a time.
func (r *Run) copy() *Run {
	cluster, err := r.Cluster.Clone()
	if err != nil {
		panic("invariant: a cluster that could be made can be copied: " + err.Error())
	}
	return &Run{Cluster: cluster, Checker: r.Checker.Clone().(*check.Checker), lone: r.lone, single: r.single}
}

// do does an event. If it is not possible, do returns the error and leaves the cluster as it is.
func (r *Run) do(e core.Event) error {
	var message *core.Message
	if deliver, is := e.(core.Deliver); is {
		message, _ = r.Cluster.Message(deliver.Msg)
	}
	effects, err := r.Cluster.Do(e)
	if err != nil {
		if failure := failureIn(err); failure != nil {
			r.refused, r.failure = e, failure
		}
		return err
	}
	r.Event, r.Effects, r.message = e, effects, message
	r.Checker.Observe(r.Cluster, e, effects)
	for _, fx := range effects {
		switch fx.Kind() {
		case core.KindNodeAdded, core.KindMembershipChanged, core.KindNodeRestarted, core.KindSnapshotInstalled:
			r.lone = r.lone || slices.ContainsFunc(r.Cluster.Nodes(), lone)
		}
	}
	return nil
}

// lone reports whether a node knows of only one voter.
func lone(n *core.Node) bool {
	m := n.Membership()
	return len(m.Voters) == 1 || len(m.Outgoing) == 1
}

// situation returns the state for conditions. judge is the checker's method that checks the
// answers to requests.
//
// Reads with a lone voter are not judged unless the search is about such clusters: after a
// restart, the library may answer them with the past (core/paper,
// TestLoneVoterAnswersAReadWithThePastAfterARestart).
func (r *Run) situation(judge func(*check.Checker) check.Verdict) script.Situation {
	s := script.Situation{Look: r.look, Violations: r.Checker.Violations(), Past: r.Checker}
	if !r.lone || r.single {
		s.Linearizable = func() check.Verdict { return judge(r.Checker) }
	}
	return s
}

// look returns a frame of the cluster. Capturing one costs more than an event.
func (r *Run) look() *view.Frame {
	if r.frame == nil || r.seen != r.Cluster.Events() {
		r.frame, r.seen = view.Recapture(r.frame, r.Cluster), r.Cluster.Events()
	}
	return r.frame
}
