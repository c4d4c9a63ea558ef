package script

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/syntax"
	"glassraft/core/view"
	"glassraft/fsm"
)

// A request that the state machine rejects is usually a mistake, after which the script tests less than its author
// thinks. If the rejection is intended, the script must state the response: in an expected output, or with a condition
// that holds only because of it. This file tracks which rejections the script has stated.

// requestLog holds what a runner knows about rejected requests.
type requestLog struct {
	malformed       []malformedRequest // those whose response the script hasn't stated
	statesRejection bool
	isReplay        bool // the current command only repeats earlier requests
}

// malformedRequest is a request that is not a key-value command. That is a mistake only if the store receives it.
type malformedRequest struct {
	handle  core.HandleID
	line    int
	text    string
	isStore bool // the run's state machine is the key-value store
}

// RequestError means that the key-value store can't parse a request.
type RequestError struct {
	Request string
	Err     error
}

func (e RequestError) Error() string {
	return fmt.Sprintf("the request %q is invalid: %v", syntax.Clip(e.Request), e.Err)
}

func (e RequestError) Unwrap() error { return e.Err }

// CheckRequest returns a RequestError if the key-value store can't parse a request.
func CheckRequest(request string) error {
	if err := view.CheckRequest(request); err != nil {
		return RequestError{request, err}
	}
	return nil
}

// Malformed returns an error for each request so far that the key-value store can't parse, unless the script has stated
// its response or the run has another state machine. It needs RecordProblems.
func (r *Runner) Malformed() (list []LineError) {
	const format = "%w\n  Correct the request. If you want it to be rejected, let it finish and then add: expect %v.answer != ok"
	for _, m := range r.problems.requests.malformed {
		if m.isStore {
			list = append(list, LineError{m.line, fmt.Errorf(format, CheckRequest(m.text), m.handle.Node)})
		}
	}
	return list
}

// LineOfUnstatedRejection returns the first line that proposes a request without stating its rejection. It finds only requests that
// are not key-value commands. It needs RecordProblems.
func (r *Runner) LineOfUnstatedRejection(request string) (line int, found bool) {
	for _, m := range r.problems.requests.malformed {
		if m.text == request {
			return m.line, true
		}
	}
	return 0, false
}

// StatesRejection reports whether the script has stated that a request was rejected. It needs RecordProblems.
func (r *Runner) StatesRejection() bool { return r.problems.requests.statesRejection }

// recordMalformedRequest records the latest event if it is a malformed request.
func (r *Runner) recordMalformedRequest() {
	log := &r.problems.requests
	e, isProposal := r.history.Event(r.history.At()).(core.Propose)
	if isProposal && !log.isReplay && view.CheckRequest(e.Request) != nil {
		handle := r.cluster().Nodes()[e.Node-1].Asked()
		log.malformed = append(log.malformed, malformedRequest{handle.ID, r.problems.line, e.Request, r.checker().JudgesAnswers()})
	}
}

// markRecordedResponses marks the rejections that a command's expected output shows.
func (r *Runner) markRecordedResponses(command *Command) {
	const rejected = " answered error"
	if command.Expected != nil && strings.Contains(*command.Expected, rejected) {
		r.problems.requests.markStated(func(id core.HandleID) bool {
			return strings.Contains(*command.Expected, "request "+id.String()+rejected)
		})
	}
}

// markStatedResponses marks each rejection without which a condition that has just held would be false.
func (r *Runner) markStatedResponses(c Condition) {
	if r.problems == nil || !c.Mentions("answer") {
		return
	}
	for i, n := range r.cluster().Nodes() {
		if n.Asked() == nil || n.Asked().Result().Response.Status != fsm.StatusError {
			continue
		}
		accepted := r.situation()
		accepted.Frame = view.Capture(r.cluster())
		accepted.Frame.Nodes[i].Asked.Answer = fsm.Response{Status: fsm.StatusOK}.String()
		if !c.Holds(accepted) {
			r.problems.requests.markStated(func(id core.HandleID) bool { return id == n.Asked().ID })
		}
	}
}

func (log *requestLog) markStated(isStated func(core.HandleID) bool) {
	log.statesRejection = true
	log.malformed = slices.DeleteFunc(log.malformed, func(m malformedRequest) bool { return isStated(m.handle) })
}
