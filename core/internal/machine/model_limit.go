package machine

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/anishathalye/porcupine"
)

// executionsMax limits the judge's work, because each repeated request can double the possibilities.
const executionsMax = 64

// limitExecutions merges equivalent possibilities if there are too many, and stops the judge if too many remain.
// readable is the length of the shortest prefix of the log that may still explain a read.
func (j *answerJudge) limitExecutions(model porcupine.Model, readable int) {
	if j.stopped != nil || len(j.executions) <= executionsMax {
		return
	}
	type outcome struct {
		execution
		final modelStates
	}
	var distinct []outcome
	for _, e := range j.executions {
		final := statesAfter(model, e.operations)
		isEquivalent := func(o outcome) bool {
			return final.equal(model, o.final) && j.allowSameReads(model, e, o.execution, readable)
		}
		if !slices.ContainsFunc(distinct, isEquivalent) {
			distinct = append(distinct, outcome{e, final})
		}
	}
	j.executions = nil
	for _, o := range distinct {
		j.executions = append(j.executions, o.execution)
	}
	if len(distinct) > executionsMax {
		j.stopped = fmt.Errorf("the answers from index %d on were not judged: too many repeated requests may or may not have taken effect; "+
			"set Retries if the state machine has sessions, or else send each request with a new sequence number", j.indexes[len(j.indexes)-1])
	}
}

// allowSameReads reports whether two executions have equal states after each proper prefix of the log that has at least
// the length readable.
func (j *answerJudge) allowSameReads(model porcupine.Model, a, b execution, readable int) bool {
	isSameRequest := func(x, y porcupine.Operation) bool { return x.Call == y.Call }
	for position := len(j.indexes) - 1; position >= readable; position-- {
		x, y := j.operationsUpTo(a, position), j.operationsUpTo(b, position)
		if slices.EqualFunc(x, y, isSameRequest) {
			break // All shorter prefixes are the same, too.
		}
		if !statesAfter(model, x).equal(model, statesAfter(model, y)) {
			return false
		}
	}
	return true
}

// modelStates holds the state of each partition of a history. The key is the index of the partition's first request.
type modelStates map[int64]any

// statesAfter replays operations that the model allows.
func statesAfter(model porcupine.Model, operations []porcupine.Operation) modelStates {
	states := modelStates{}
	for _, part := range partition(model, slices.Clone(operations)) {
		if len(part) > 0 {
			_, states[part[0].Call] = stepThrough(model, model.Init(), part...)
		}
	}
	return states
}

func (s modelStates) equal(model porcupine.Model, other modelStates) bool {
	if model.Equal != nil {
		return maps.EqualFunc(s, other, model.Equal)
	}
	return maps.EqualFunc(s, other, reflect.DeepEqual) // Porcupine's default is ==, which panics for a map or a slice.
}
