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
		beat, routine := false, false
		if r.printer.brief {
			beat, routine = r.heartbeat(e, effects, before)
		}
		if routine {
			r.beats++
			return
		}
		sentence := view.Explain(e, effects, before, r.frames.latest).Sentence
		if beat && r.beatsTold[sentence] {
			r.beats++
			return
		}
		if beat {
			r.beatsTold[sentence] = true
		}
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
// they are most of a run, and all alike. A heartbeat that is lost, late or confirms reads is explained,
// but not again in the same words.

// heartbeat reports whether an event is about a heartbeat or its response and nothing else, and whether
// that is a routine one.
func (r *Runner) heartbeat(e core.Event, effects core.Effects, before *view.Frame) (is, routine bool) {
	mark := r.history.Mark(r.history.At())
	if mark.Milestones != 0 {
		return false, false
	}
	routine = true
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.TimerFired, core.ReadyTaken:
		case core.MessageSent:
			if !beats(fx.Message.Raft.GetType()) {
				return false, false
			}
			routine = routine && len(fx.Message.Raft.GetContext()) == 0 // otherwise it confirms reads
		case core.MessageLost:
			if !beats(fx.Message.Raft.GetType()) {
				return false, false
			}
			routine = false
		default:
			return false, false
		}
	}
	switch e := e.(type) {
	case core.Deliver:
		m, _ := before.Message(e.Msg)
		is = beats(mark.MsgType)
		routine = routine && m.Term == mark.Term && m.Response == (mark.Role == core.Leader) && m.LastRead == 0
	case core.Tick:
		is = mark.Role == core.Leader
	case core.Ready:
		is = true
	}
	return is, is && routine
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
	clear(r.beatsTold)
}

// tell adds an explanation to the outcome of the current command.
func (r *Runner) tell(sentence string) {
	r.printer.tell("# " + sentence + "\n")
	r.sentences = append(r.sentences, sentence+"\n")
}
