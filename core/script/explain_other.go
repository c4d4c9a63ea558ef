//go:build !js

package script

import (
	"fmt"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/view"
)

// explainedBytesMax bounds the sentences about one script. Outputs have a limit of
// their own, so that a script does the same with and without sentences.
const explainedBytesMax = runOutputBytesMax

// explanation looks at the cluster before an event, and returns what explains the
// event once it is done.
func (r *Runner) explanation() func(core.Event, core.Effects) {
	if !r.explains() || r.told > explainedBytesMax {
		return func(core.Event, core.Effects) {}
	}
	before := view.CaptureAfter(r.frames.latest, r.cluster())
	return func(e core.Event, effects core.Effects) {
		r.frames.latest = view.CaptureAfter(before, r.cluster())
		if core.Silent(e, effects) && !r.single {
			return
		}
		if r.printer.brief && r.isHeartbeat(e, effects, before) {
			r.beats++
			return
		}
		sentence := view.Explain(e, effects, before, r.frames.latest).Sentence
		if r.printer.brief { // much happens, at times that nothing else shows
			sentence = fmt.Sprintf("%v: %s", r.frames.latest.Now, sentence)
		}
		if r.told += len(sentence); r.told > explainedBytesMax {
			sentence = "The events from here on are not explained: there are too many."
		}
		r.tell(sentence)
	}
}

// While a command lets many events happen, those that only keep a leader in place share one sentence:
// they are most of a run, and all alike.

// isHeartbeat reports whether an event is about a routine heartbeat or its response, and nothing else.
// While a request waits, a heartbeat may be what it waits for.
func (r *Runner) isHeartbeat(e core.Event, effects core.Effects, before *view.Frame) bool {
	for i := range before.Nodes {
		if len(before.Nodes[i].Waiting) > 0 {
			return false
		}
	}
	mark := r.history.Mark(r.history.At())
	if mark.Milestones != 0 {
		return false
	}
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.TimerFired, core.ReadyTaken:
		case core.MessageSent:
			if !beats(fx.Message.Raft.GetType()) || len(fx.Message.Raft.GetContext()) > 0 { // it confirms reads
				return false
			}
		default:
			return false
		}
	}
	switch e := e.(type) {
	case core.Deliver:
		m, _ := before.Message(e.Msg)
		expected := m.Term == mark.Term && m.Response == (mark.Role == core.Leader)
		return beats(mark.MsgType) && expected && m.LastRead == 0
	case core.Tick:
		return mark.Role == core.Leader
	case core.Ready:
		return true
	}
	return false
}

func beats(t raftpb.MessageType) bool {
	return t == raftpb.MsgHeartbeat || t == raftpb.MsgHeartbeatResp
}

// tellHeartbeats says how many there were in a command.
func (r *Runner) tellHeartbeats() {
	switch {
	case r.beats == 1:
		r.tell("Heartbeats and their responses: 1 event")
	case r.beats > 1:
		r.tell(fmt.Sprintf("Heartbeats and their responses: %d events", r.beats))
	}
	r.beats = 0
}

// tell adds an explanation to the outcome of the current command.
func (r *Runner) tell(sentence string) {
	r.printer.tell("# " + sentence + "\n")
	r.sentences = append(r.sentences, sentence+"\n")
}
