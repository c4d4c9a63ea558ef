package follow

import (
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
)

// These are the library's functions that a message passes through.
const (
	functionSend           = "raft.send"
	functionCollect        = "RawNode.readyWithoutAccept"
	functionAccept         = "RawNode.acceptReady"
	functionAppendRequest  = "newStorageAppendMsg"
	functionAppendResponse = "newStorageAppendRespMsg"
	functionApplyResponse  = "newStorageApplyRespMsg"
	functionAdvance        = "RawNode.Advance"
	functionDriverStep     = "RawNode.Step"
	functionStep           = "raft.Step"
)

var stepFunctions = []string{"stepLeader", "stepCandidate", "stepFollower"}

// These snippets of source identify lines within those functions.
const (
	tokensQueue           = "r.msgs = "
	tokensQueueAfterWrite = "r.msgsAfterAppend = "
	tokensCollect         = "r.msgs,"
	tokensCollectResponse = "rd.Messages = "
	tokensAttach          = "= r.msgsAfterAppend"
	tokensKeep            = "rn.stepsOnAdvance = "
	tokensType            = "m.GetType()"
)

// findCall returns the first call of a function, or nil.
func findCall(roots []*calls.Call, function string) *calls.Call {
	for c := range calls.All(roots...) {
		if c.Function.Name == function {
			return c
		}
	}
	return nil
}

// findLine returns the first line that ran in c and contains tokens, or nil. If loopMessage is set, the search starts
// at the loop iteration for that message. c may be nil.
func findLine(c *calls.Call, tokens string, loopMessage *raftpb.Message) *calls.Line {
	if c == nil {
		return nil
	}
	began := loopMessage == nil
	for _, line := range c.Lines {
		began = began || slices.Contains(messagesIn(line.Values), loopMessage)
		if began && strings.Contains(line.Site.Text(), tokens) {
			return line
		}
	}
	return nil
}

// handler returns the case clause that a call of RawNode.Step or raft.Step took for its message's type. If it took
// none, handler returns the line at which the library returned early, and false. c may be nil.
func handler(c *calls.Call) (line *calls.Line, isCase bool) {
	if c == nil || len(c.Lines) == 0 {
		return nil, false
	}
	for _, child := range c.Children() {
		name := child.Function.Name
		isStepOfRaft := name == functionStep && c.Function.Name == functionDriverStep
		if isStepOfRaft || slices.Contains(stepFunctions, name) {
			return handler(child)
		}
	}
	for i := len(c.Lines) - 1; i > 0; i-- {
		before := c.Lines[i-1].Values
		if c.Lines[i].Site.Kind == probe.Case && len(before) == 1 && before[0].Site.Name == tokensType {
			return c.Lines[i], true
		}
	}
	return c.Lines[len(c.Lines)-1], false
}

// arrival completes s from the call of RawNode.Step or raft.Step that received the message. It sets the line, and the
// kind to Handled or Ignored.
func (p callIndexes) arrival(s Stop, step *calls.Call) Stop {
	line, isCase := handler(step)
	s.Kind = Handled
	if line != nil && !isCase {
		s.Kind = Ignored
	}
	return p.withLine(s, line)
}
