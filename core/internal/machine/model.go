package machine

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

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
type answerJudge struct {
	operations      []porcupine.Operation // the requests in the order of the log, without retries
	retry           appliedRequest        // the latest retry; zero if there was none
	operationCounts []int                 // for each request in the log, the length of operations after it
	first           map[session.ID]appliedRequest
	highestSequence map[string]uint64 // the highest sequence number of each client
	ended           bool              // the model can't follow the log any further
	state           any               // the model's state after all operations, cached to avoid a replay; nil if unknown
}

func newAnswerJudge() answerJudge {
	return answerJudge{first: map[session.ID]appliedRequest{}, highestSequence: map[string]uint64{}}
}

func (j answerJudge) clone() answerJudge {
	j.operations, j.operationCounts = slices.Clone(j.operations), slices.Clone(j.operationCounts)
	j.first, j.highestSequence = maps.Clone(j.first), maps.Clone(j.highestSequence)
	j.state = nil // A model may change its state in place.
	return j
}

// request judges the next request of the log.
func (j *answerJudge) request(spec *Spec, request appliedRequest) finding {
	if j.ended || !spec.hasModel() && !spec.Retries {
		return finding{}
	}
	defer func() { j.operationCounts = append(j.operationCounts, len(j.operations)) }()
	s, command := session.Cut(request.text)
	if !spec.expects(command) && !spec.expects(request.text) {
		j.ended = true
		return finding{}
	}
	if s.Client != "" {
		first, isRetry := j.first[s]
		isStale := s.Sequence < j.highestSequence[s.Client]
		switch {
		case isRetry && !spec.Retries: // The machine may not support sessions, so it may execute the request again.
			j.ended = true
			return finding{}
		case isRetry && request.text != first.text && request.response.Status == fsm.StatusError:
			return finding{} // The machine has rejected a different command under a used sequence number.
		case isRetry && !isStale && request.response != first.response:
			before, now := answer{response: first.response}, answer{response: request.response}
			return newFinding(FaultRetry, answerChanged, "%q is answered with %v at index %d, and with %v at index %d.",
				request.text, before, first.index, now, request.index)
		case isRetry: // either the answer matches, or the client has moved on and doesn't wait for it
			j.retry = request
			return finding{}
		case isStale: // the client has moved on; only an error shows that the machine didn't execute the request
			j.ended = request.response.Status != fsm.StatusError
			return finding{}
		}
		j.first[s], j.highestSequence[s.Client] = request, s.Sequence
	}
	if !spec.hasModel() {
		return finding{}
	}
	at := int64(request.index)
	operation := porcupine.Operation{Input: command, Output: request.response, Call: at, Return: at}
	ok, state := j.allows(spec.Model, j.operations, operation)
	j.operations = append(j.operations, operation)
	if ok {
		j.state = state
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
	if j.ended || !spec.hasModel() || !spec.expects(command) {
		return 0, finding{}
	}
	var state any
	for position := read.acknowledged; position <= len(j.operationCounts); position++ {
		var earlier []porcupine.Operation
		if position > 0 {
			earlier = j.operations[:j.operationCounts[position-1]]
		}
		var ok bool
		if ok, state = j.allows(spec.Model, earlier, porcupine.Operation{Input: command, Output: response}); ok {
			return position, finding{}
		}
	}
	return 0, newFinding(FaultModel, "", "The read of %s returned %v, which the model allows at no moment between its call and its return. Its last state is %s.",
		read.key, response, describeState(spec.Model, state))
}

// readCommand returns the model's input for a read through ReadIndex.
func readCommand(key string) string { return fsm.Command{Verb: fsm.Get, Key: key}.String() }

// expects reports whether the model has to understand a command: it is in Spec.Requests, or that list is empty.
func (s *Spec) expects(command string) bool {
	return len(s.Requests) == 0 || slices.Contains(s.Requests, command)
}

// allows reports whether a model allows an operation after the earlier ones. It also returns the state after that
// operation, or the one in which the model refused.
func (j *answerJudge) allows(model porcupine.Model, earlier []porcupine.Operation, next porcupine.Operation) (ok bool, state any) {
	if model.Partition == nil && j.state != nil && len(earlier) == len(j.operations) {
		return stepThrough(model, j.state, next)
	}
	const last = math.MaxInt64
	next.Call, next.Return = last, last
	history := append(slices.Clip(earlier), next)
	parts := [][]porcupine.Operation{history}
	if model.Partition != nil {
		parts = model.Partition(history)
	}
	for _, part := range parts {
		if !slices.ContainsFunc(part, func(o porcupine.Operation) bool { return o.Call == last }) {
			continue
		}
		slices.SortFunc(part, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
		if ok, state = stepThrough(model, model.Init(), part...); !ok {
			return false, state
		}
	}
	return true, state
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
