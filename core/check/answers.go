package check

import "glassraft/core"

// Answer is the result of the request in a log entry, as known to the node that received
// the request.
type Answer struct {
	Handle   core.HandleID
	Client   core.ClientID // zero for manual requests (the events Propose and Read)
	Outcome  core.Outcome  // Pending: no result yet
	Response core.Response // the state machine's response; set only if Outcome is Answered
	Event    int           // number of the event that ended the request, from 1; 0 while Pending

	firstIndex core.Index // index at which a leader first appended the request; only that entry can answer it
	entry      core.LogID // the latest log entry that a leader created for the request; zero if there is none yet
}

// answerIndex maps log entries to the results of their requests. A request may end before a
// leader appends it, and still take effect.
type answerIndex struct {
	byIndex  pagedArray[core.HandleID] // for each log index, the request that was answered there or, failing that, the last one appended there
	byHandle []pagedArray[Answer]      // indexed by core.HandleID.Node, then by Seq
}

// Answer returns the result of the request at an index of the log; false if there
// never was one. If the network duplicated a request, its second entry has no result,
// because only the first is answered.
func (c *Checker) Answer(index core.Index) (Answer, bool) {
	handle := c.answers.byIndex.get(uint64(index))
	if handle == (core.HandleID{}) {
		return Answer{}, false
	}
	answer := *c.answers.lookup(handle)
	if answer.Outcome == core.Answered && answer.firstIndex != index {
		return Answer{}, false
	}
	return answer, true
}

func (a *answerIndex) lookup(handle core.HandleID) *Answer {
	for int(handle.Node) >= len(a.byHandle) {
		a.byHandle = append(a.byHandle, pagedArray[Answer]{})
	}
	answer := a.byHandle[handle.Node].at(uint64(handle.Seq))
	answer.Handle = handle
	return answer
}

// recordAppend records which request is at an index. It replaces an earlier request at that
// index, unless that request was answered.
func (a *answerIndex) recordAppend(fx core.RequestAppended) {
	answer := a.lookup(fx.Handle)
	answer.entry = fx.ID
	if answer.firstIndex == 0 {
		answer.firstIndex = fx.ID.Index
	}
	at := a.byIndex.at(uint64(fx.ID.Index))
	if *at == (core.HandleID{}) || a.lookup(*at).Outcome != core.Answered {
		*at = fx.Handle
	}
}

func (a *answerIndex) recordSend(fx core.ClientSent) {
	if fx.Handle != (core.HandleID{}) {
		a.lookup(fx.Handle).Client = fx.Client
	}
}

func (a *answerIndex) recordResult(fx core.RequestDone, event int) {
	answer := a.lookup(fx.Handle)
	answer.Outcome, answer.Response, answer.Event = fx.Result.Outcome, fx.Result.Response, event
	if fx.Result.Outcome == core.Answered && answer.firstIndex > 0 {
		*a.byIndex.at(uint64(answer.firstIndex)) = fx.Handle
	}
}

func (a *answerIndex) clone() answerIndex {
	copies := make([]pagedArray[Answer], len(a.byHandle))
	for i := range a.byHandle {
		copies[i] = a.byHandle[i].clone()
	}
	return answerIndex{a.byIndex.clone(), copies}
}
