package find

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/machine"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/fsm"
)

// watchedCondition is a condition that a test expects never to hold. It detects cases in which the condition couldn't
// have held, so that the test doesn't pass vacuously.
type watchedCondition struct {
	condition  script.Condition
	sawNodes   atomic.Bool           // a run had all nodes that the condition names
	unreadable atomic.Pointer[error] // why a value(KEY) couldn't be read
}

// goal returns the condition as a Goal, which also records what checkTested needs.
func (w *watchedCondition) goal() Goal {
	holds, last := When(w.condition), int(w.condition.LastNode())
	readsValues := w.condition.Mentions("value")
	return func(r *Run) bool {
		if readsValues {
			if err := w.condition.CheckValues(r.Cluster); err != nil {
				w.unreadable.CompareAndSwap(nil, new(err))
				return false
			}
		}
		if !w.sawNodes.Load() && len(r.Cluster.Nodes()) >= last {
			w.sawNodes.Store(true)
		}
		return holds(r)
	}
}

// checkPossible returns an error if the condition can hold in no cluster.
func (w *watchedCondition) checkPossible() error {
	if w.condition.NeverHolds() {
		return fmt.Errorf("%v: nothing would be tested: %s", w.condition, strings.Join(w.condition.Fixed(), "; "))
	}
	return nil
}

// checkTested returns an error if the condition names a node that no run had, or a value(KEY) that couldn't be read.
func (w *watchedCondition) checkTested() error {
	if err := w.unreadable.Load(); err != nil {
		return fmt.Errorf("%v: %w", w.condition, *err)
	}
	if !w.sawNodes.Load() {
		return fmt.Errorf("%v: not all of this was tested: no run had %v", w.condition, w.condition.LastNode())
	}
	return nil
}

// checkProperties returns an error if the world doesn't check one of the properties at all. The error names the field
// that would turn the check on.
func (w World) checkProperties(config core.Config, properties []check.Property) error {
	isKV := config.Machine == core.MachineKV
	if w.Machine != nil {
		_, isKV = w.Machine().(*fsm.KV)
	}
	for _, p := range properties {
		var missing string
		switch needsModel := p == check.Linearizability && !isKV; {
		case needsModel && w.Machine == nil:
			missing = "World.Machine and World.Model"
		case needsModel && w.Model.Init == nil:
			missing = "World.Model"
		case (p == check.Determinism || p == check.SnapshotRestore) && w.Machine == nil:
			missing = "World.Machine"
		case p.IsStepRule() && !config.CheckSteps:
			missing = "World.Config.CheckSteps"
		default:
			continue
		}
		return fmt.Errorf("violated(%v) can't be checked: set %s", p, missing)
	}
	return nil
}

var errNeedsState = errors.New(machine.NeedsState("World.State"))

// checkMachine returns an error if the world describes a state machine of the user's that would never run.
func (w World) checkMachine() error {
	if w.lacksMachine() {
		return errors.New("World.State, World.Model and World.Retries are only for your own state machine: set World.Machine, or remove them")
	}
	return nil
}

// checkRequests returns an error if a test has no World.Machine, but has requests that are all invalid for the built-in
// store. Those must be meant for the user's own state machine, which would then never run.
func (w World) checkRequests(config core.Config, events []core.Event) error {
	requests := slices.Clone(w.Requests)
	for _, e := range events {
		switch e := e.(type) {
		case core.Propose:
			requests = append(requests, e.Request)
		case core.Read, core.ClientAct: // These are valid for the built-in store.
			return nil
		}
	}
	isValid := func(request string) bool { return view.CheckRequest(request) == nil }
	isBuiltIn := w.Machine == nil && config.Machine == core.MachineKV
	if !isBuiltIn || len(requests) == 0 || slices.ContainsFunc(requests, isValid) {
		return nil
	}
	return fmt.Errorf("the built-in store rejects every request that this test lists, such as %q: set World.Machine to test your own state machine", requests[0])
}
