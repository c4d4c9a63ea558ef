package find

import "glassraft/core"

// recording holds each event of a run in two forms: exactly as it happened, and in its direct form, which doesn't
// depend on clocks, links or clients; see directStep.
type recording struct {
	config core.Config
	events []recordedEvent
}

type recordedEvent struct {
	exact  step
	direct []step // the direct form, which may have no steps or several
}

// recordRun applies the events to r, and records both forms of each.
func recordRun(r *Run, config core.Config, events []core.Event) (recording, error) {
	recorded := recording{config: config}
	for _, e := range events {
		exact := step{event: e}
		exact.message, _ = newMessageRef(r.Cluster, core.MessageOf(e), 0)
		if err := r.do(e); err != nil && machineFailure(err) == nil {
			return recorded, err
		}
		var direct []step
		if s, is := directStep(r, exact); is {
			direct = append(direct, s)
		}
		recorded.events = append(recorded.events, recordedEvent{exact, append(direct, duplicateSteps(r)...)})
	}
	return recorded, nil
}

// plan returns the run with the events of the given kinds in their direct form.
func (recorded recording) plan(direct map[core.EventKind]bool) plan {
	p := plan{config: recorded.config}
	for _, e := range recorded.events {
		if direct[e.exact.event.Kind()] {
			p.steps = append(p.steps, e.direct...)
		} else {
			p.steps = append(p.steps, e.exact)
		}
	}
	return p
}

// directStep returns the direct form of s, which r has just executed: a step that has the same effect without depending
// on clocks, links or clients. A delivery that the link lost becomes a drop, an election timeout becomes a campaign,
// and a client's action becomes a proposal or a read. It returns false for events that only set up faults, time or
// clients. Once a run is in direct form, most of its events can be removed.
func directStep(r *Run, s step) (step, bool) {
	switch e := s.event.(type) {
	case core.Tick:
		if fired, is := r.Effects.First(core.KindTimerFired).(core.TimerFired); is && fired.Election {
			return step{event: core.Campaign{Node: e.Node}}, true
		}
	case core.Deliver:
		lost, isLost := r.Effects.First(core.KindMessageLost).(core.MessageLost)
		if isLost && lost.Reason != core.LostReceiverDown {
			return step{event: core.Drop{Msg: e.Msg}, message: s.message}, true
		}
		return step{event: core.Deliver{Msg: e.Msg, Now: true}, message: s.message}, true
	case core.AppendThread:
		return step{event: core.AppendThread{Node: e.Node, Now: true}}, true
	case core.ApplyThread:
		return step{event: core.ApplyThread{Node: e.Node, Now: true}}, true
	case core.ClientAct:
		sent, is := r.Effects.First(core.KindClientSent).(core.ClientSent)
		if is && sent.Read {
			return step{event: core.Read{Node: sent.Node, Key: sent.Request}}, true
		}
		return step{event: core.Propose{Node: sent.Node, Request: sent.Request}}, is
	case core.AddClients, core.SetLink, core.Cut, core.Partition, core.Heal, core.SetClock, core.SetDisk, core.Wait,
		core.Pause, core.Resume, core.Hold, core.Release, core.CopyDisk, core.SetDistance:
		return step{}, false
	}
	return s, true
}

// duplicateSteps returns a Duplicate step for each message that a link duplicated in the latest event.
func duplicateSteps(r *Run) []step {
	if _, is := r.Event.(core.Duplicate); is {
		return nil
	}
	var list []step
	for _, fx := range r.Effects {
		if sent, is := fx.(core.MessageSent); is && sent.Message.ID.Copy > 0 {
			original := sent.Message.ID
			original.Copy = 0
			about, _ := newMessageRef(r.Cluster, original, 0)
			list = append(list, step{event: core.Duplicate{Msg: original}, message: about})
		}
	}
	return list
}
