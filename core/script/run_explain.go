package script

import (
	"fmt"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/view"
)

// Explain makes the runner explain each following event in the same words as the web app. The explanation is a line
// that starts with "# " and follows the event's output. Commands with many events don't explain events that only let
// time pass, and the run and quiet commands summarise routine heartbeats in one line. Outcome.Explained and Result.Text
// include these lines, but they are ignored when outputs are compared with the expected ones.
func (r *Runner) Explain() {
	if !r.printer.Explains() {
		r.printer.Explain()
		r.heartbeatSentences = map[string]bool{}
	}
}

// explainedBytesMax limits the explanations of one script. Outputs have a separate limit, so that a
// script behaves the same with and without explanations.
const explainedBytesMax = scriptOutputBytesMax

// prepareExplanation captures the cluster before an event, and returns a function that explains the
// event once it is done. The two frames share nothing, so that each can be updated in place.
func (r *Runner) prepareExplanation() func(core.Event, core.Effects) {
	if !r.printer.Explains() || r.explainedBytes > explainedBytesMax {
		return func(core.Event, core.Effects) {}
	}
	before := r.frames.recapture(r.cluster())
	return func(e core.Event, effects core.Effects) {
		if core.Silent(e, effects) && !r.singleEvent {
			return
		}
		isHeartbeat, routine := false, false
		if r.printer.Brief {
			isHeartbeat, routine = r.classifyHeartbeat(e, effects, before)
		}
		if routine {
			r.omittedHeartbeats++
			return
		}
		after := r.framesAfter.recapture(r.cluster())
		x := view.Explain(e, effects, before, after)
		sentence := say.Sentences(x.Sentence, x.Voters)
		if isHeartbeat && r.heartbeatSentences[sentence] {
			r.omittedHeartbeats++
			return
		}
		if isHeartbeat {
			r.heartbeatSentences[sentence] = true
		}
		if r.printer.Brief { // nothing else in a run's output shows the time of an event
			sentence = fmt.Sprintf("%v: %s", after.Now, sentence)
		}
		r.explainedBytes += len(sentence)
		if r.explainedBytes > explainedBytesMax {
			sentence = "The events from here on are not explained: there are too many."
		}
		r.addExplanation(sentence)
	}
}

// Most events of a run are routine heartbeats and their responses, so the run and quiet commands only count them. A
// heartbeat that is lost, is stale or confirms reads is explained, but the same sentence is printed only once per
// command.

// classifyHeartbeat reports whether an event only concerns a heartbeat or its response, and whether it
// is a routine one.
func (r *Runner) classifyHeartbeat(e core.Event, effects core.Effects, before *view.Frame) (is, routine bool) {
	mark := r.history.Mark(r.history.At())
	if mark.Milestones != 0 {
		return false, false
	}
	routine = true
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.TimerFired, core.ReadyTaken:
		case core.MessageSent:
			if !isHeartbeatType(fx.Message.Raft.GetType()) {
				return false, false
			}
			routine = routine && len(fx.Message.Raft.GetContext()) == 0 // a heartbeat with a context confirms reads
		case core.MessageLost:
			if !isHeartbeatType(fx.Message.Raft.GetType()) {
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
		is = isHeartbeatType(mark.MsgType)
		isCurrent := m.Term == mark.Term && m.Response == (mark.Role == core.Leader)
		routine = routine && isCurrent && m.LastRead == 0
	case core.Tick:
		is = mark.Role == core.Leader
	case core.Ready:
		is = true
	}
	return is, is && routine
}

func isHeartbeatType(t raftpb.MessageType) bool {
	return t == raftpb.MsgHeartbeat || t == raftpb.MsgHeartbeatResp
}

// summariseHeartbeats adds a line with the number of heartbeat events that the current command didn't
// explain.
func (r *Runner) summariseHeartbeats() {
	if r.omittedHeartbeats > 0 {
		r.addExplanation("Heartbeats and their responses: " + english.Count(r.omittedHeartbeats, "event"))
	}
	r.omittedHeartbeats = 0
	clear(r.heartbeatSentences)
}

// addExplanation adds an explanation to the outcome of the current command.
func (r *Runner) addExplanation(sentence string) {
	r.printer.WriteExplained("# " + sentence + "\n")
	r.explanations = append(r.explanations, sentence+"\n")
}
