package machine

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"

	"glassraft/core"
	"glassraft/core/internal/session"
	"glassraft/fsm"
)

// answerJudge checks that a retry gets the same answer as the original request, and checks all other answers against
// Spec.Model.
//
// Unlike a linearizability checker, it doesn't search for an order of the requests, but uses the order of the log. A
// machine sees only the log, and a client that waits for each answer before its next request could have produced the
// same log. So a correct machine's answers must fit the model in log order. As a result, no history is too hard to
// decide, and the model never has to guess an answer that the client didn't receive.
//
// A machine may skip a request that is repeated or late, or it may execute it. If the answer doesn't show which, the
// judge follows both possibilities until later answers rule one out.
type answerJudge struct {
	executions      []execution    // the possibilities that explain all answers so far
	indexes         []core.Index   // the index of each request in the log
	retry           appliedRequest // the latest retry; zero if there was none
	first           map[session.ID]appliedRequest
	highestSequence map[string]uint64 // the highest sequence number of each client
	stopped         error             // why the model can't follow the log any further
}

// execution is a possibility for the requests that a machine has executed.
type execution struct {
	operations []porcupine.Operation // in the order of the log; Call is the index
	state      any                   // the model's state after all operations, cached to avoid a replay; nil if unknown
}

// clone returns a copy without the cached state, because a model may change its state in place.
func (e execution) clone() execution { return execution{operations: slices.Clone(e.operations)} }

func newAnswerJudge() answerJudge {
	return answerJudge{executions: []execution{{}}, first: map[session.ID]appliedRequest{}, highestSequence: map[string]uint64{}}
}

func (j answerJudge) clone() answerJudge {
	j.executions, j.indexes = slices.Clone(j.executions), slices.Clone(j.indexes)
	for i, e := range j.executions {
		j.executions[i] = e.clone()
	}
	j.first, j.highestSequence = maps.Clone(j.first), maps.Clone(j.highestSequence)
	return j
}

// request judges the next request of the log.
func (j *answerJudge) request(spec *Spec, request appliedRequest) finding {
	if j.stopped != nil || !spec.hasModel() && !spec.Retries {
		return finding{}
	}
	j.indexes = append(j.indexes, request.index)
	s, command := session.Cut(request.text)
	if !spec.expects(command) && !spec.expects(request.text) {
		j.stopped = fmt.Errorf("the answers from index %d on were not judged: add %q to Requests, or don't send it", request.index, command)
		return finding{}
	}
	if s.Client == "" {
		return j.execute(spec, request, false)
	}
	first, isRetry := j.first[s]
	latest := j.first[session.ID{Client: s.Client, Sequence: j.highestSequence[s.Client]}]
	isLate, isRejected := s.Sequence < j.highestSequence[s.Client], request.response.Status == fsm.StatusError
	switch {
	case isRetry && request.text != first.text && isRejected, isLate && !isRetry && isRejected:
		return finding{} // The machine has rejected a sequence number that is used or too low.
	case isRetry && spec.Retries && !isLate && request.response != first.response:
		before, now := answer{response: first.response}, answer{response: request.response}
		return newFinding(FaultRetry, answerChanged, "%q is answered with %v at index %d, and with %v at index %d.",
			request.text, before, first.index, now, request.index)
	case isRetry && spec.Retries: // either the answer matches, or the client has moved on and doesn't wait for it
		j.retry = request
		return finding{}
	case !isRetry:
		j.first[s], j.highestSequence[s.Client] = request, max(s.Sequence, j.highestSequence[s.Client])
	}
	// A machine that skips a request rejects it, or repeats an answer that it has given to the client.
	looksSkipped := isRetry && (isRejected || request.response == first.response) || isLate && request.response == latest.response
	return j.execute(spec, request, looksSkipped)
}

// execute passes a request to the model. If mayBeSkipped is true, it also keeps the possibility that the machine didn't
// execute the request.
func (j *answerJudge) execute(spec *Spec, request appliedRequest, mayBeSkipped bool) finding {
	if !spec.hasModel() {
		return finding{}
	}
	_, command := session.Cut(request.text)
	at := int64(request.index)
	operation := porcupine.Operation{Input: command, Output: request.response, Call: at, Return: at}
	var possible []execution
	var state any
	for _, e := range j.executions {
		if mayBeSkipped {
			possible = append(possible, e.clone())
		}
		var ok bool
		if ok, state = e.allows(spec.Model, e.operations, operation); ok {
			possible = append(possible, execution{append(e.operations, operation), state})
		}
	}
	j.executions = possible
	if len(possible) > 0 {
		return finding{}
	}
	f := newFinding(FaultModel, "", "The model doesn't allow the answer %v to %q at index %d, in the state %s.",
		answer{response: request.response}, request.text, request.index, describeState(spec.Model, state))
	if j.retry.text != "" {
		f.evidence += fmt.Sprintf(" Index %d is a retry of %q, which must not take effect again.", j.retry.index, j.retry.text)
	}
	return f
}

// read judges the answer to a read through ReadIndex. It returns the length of the shortest prefix of the log that
// explains the answer. The prefix must include everything that was acknowledged before the read began.
func (j *answerJudge) read(spec *Spec, read pendingRead, response fsm.Response) (int, finding) {
	command := readCommand(read.key)
	if j.stopped != nil || !spec.hasModel() || !spec.expects(command) {
		return 0, finding{}
	}
	var possible []execution
	var state any
	shortest := len(j.indexes)
	for _, e := range j.executions {
		for position := read.acknowledged; position <= len(j.indexes); position++ {
			var ok bool
			if ok, state = e.allows(spec.Model, j.operationsUpTo(e, position), porcupine.Operation{Input: command, Output: response}); ok {
				possible, shortest = append(possible, e), min(shortest, position)
				break
			}
		}
	}
	if j.executions = possible; len(possible) > 0 {
		return shortest, finding{}
	}
	return 0, newFinding(FaultModel, "", "The read of %s returned %v, which the model allows at no moment between its call and its return. Its last state is %s.",
		read.key, response, describeState(spec.Model, state))
}

// operationsUpTo returns the operations of an execution that are in a prefix of the log.
func (j *answerJudge) operationsUpTo(e execution, position int) []porcupine.Operation {
	if position == len(j.indexes) {
		return e.operations
	}
	return e.operations[:sort.Search(len(e.operations), func(i int) bool { return e.operations[i].Call >= int64(j.indexes[position]) })]
}

// readCommand returns the model's input for a read through ReadIndex.
func readCommand(key string) string { return fsm.Command{Verb: fsm.Get, Key: key}.String() }

// expects reports whether the model has to understand a command: it is in Spec.Requests, or that list is empty.
func (s *Spec) expects(command string) bool {
	return len(s.Requests) == 0 || slices.Contains(s.Requests, command)
}

// allows reports whether a model allows an operation after the earlier ones. It also returns the state after that
// operation, or the one in which the model refused.
func (e execution) allows(model porcupine.Model, earlier []porcupine.Operation, next porcupine.Operation) (ok bool, state any) {
	if model.Partition == nil && e.state != nil && len(earlier) == len(e.operations) {
		return stepThrough(model, e.state, next)
	}
	const last = math.MaxInt64
	next.Call, next.Return = last, last
	for _, part := range partition(model, append(slices.Clip(earlier), next)) {
		if !slices.ContainsFunc(part, func(o porcupine.Operation) bool { return o.Call == last }) {
			continue
		}
		if ok, state = stepThrough(model, model.Init(), part...); !ok {
			return false, state
		}
	}
	return true, state
}

// partition splits a history into the parts that the model judges separately, each in the order of the log.
func partition(model porcupine.Model, history []porcupine.Operation) [][]porcupine.Operation {
	if model.Partition == nil {
		return [][]porcupine.Operation{history}
	}
	parts := model.Partition(history)
	for _, part := range parts {
		slices.SortFunc(part, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
	}
	return parts
}

// stepThrough returns the state after some operations, or false and the state in which the model refuses one.
func stepThrough(model porcupine.Model, state any, operations ...porcupine.Operation) (ok bool, after any) {
	for _, o := range operations {
		if model.StepContext != nil { // Porcupine prefers it, too.
			ok, after = model.StepContext(context.Background(), state, o.Input, o.Output)
		} else {
			ok, after = model.Step(state, o.Input, o.Output)
		}
		if !ok {
			return false, state
		}
		state = after
	}
	return true, state
}

func describeState(model porcupine.Model, state any) string {
	text := fmt.Sprint(state)
	if model.DescribeState != nil {
		text = model.DescribeState(state)
	}
	quoted, _ := quoteDifference(text, "")
	return quoted
}
