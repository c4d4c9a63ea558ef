package find

import "glassraft/core"

// record is a run in two forms.
type record struct {
	config core.Config
	events []recordedEvent
}

type recordedEvent struct {
	exact step
	plain []step // see plainly
}

// recordOf does the events in a run that has not had them, and records them.
func recordOf(r *Run, config core.Config, events []core.Event) (record, error) {
	recorded := record{config: config}
	for _, e := range events {
		exact := step{event: e}
		exact.about, _ = addressOf(r.Cluster, core.MessageOf(e), 0)
		if err := r.do(e); err != nil && failureIn(err) == nil {
			return recorded, err
		}
		var plain []step
		if s, is := plainly(r, exact); is {
			plain = append(plain, s)
		}
		recorded.events = append(recorded.events, recordedEvent{exact, append(plain, copies(r)...)})
	}
	return recorded, nil
}

// plan returns the run with the events of some kinds in their plain form.
func (recorded record) plan(plain map[core.EventKind]bool) plan {
	p := plan{config: recorded.config}
	for _, e := range recorded.events {
		if plain[e.exact.event.Kind()] {
			p.steps = append(p.steps, e.plain...)
		} else {
			p.steps = append(p.steps, e.exact)
		}
	}
	return p
}

// plainly returns what an event did as an event that causes it directly: a message that a bad
// link lost is dropped, a timer that fired is a campaign, and a client's step is a request by
// hand. It returns false for an event that only prepares others. Without clocks, links and
// clients, most events of a run can go.
func plainly(r *Run, s step) (step, bool) {
	switch e := s.event.(type) {
	case core.Tick:
		if fired, is := r.Effects.First(core.KindTimerFired).(core.TimerFired); is && fired.Election {
			return step{event: core.Campaign{Node: e.Node}}, true
		}
	case core.Deliver:
		if lost, is := r.Effects.First(core.KindMessageLost).(core.MessageLost); is && lost.Reason != core.LostReceiverDown {
			return step{event: core.Drop{Msg: e.Msg}, about: s.about}, true
		}
		return step{event: core.Deliver{Msg: e.Msg, Now: true}, about: s.about}, true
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
		core.Pause, core.Resume, core.Hold, core.Release, core.CopyDisk:
		return step{}, false
	}
	return s, true
}

// copies returns the duplicates that links made in the latest event, as events.
func copies(r *Run) []step {
	if _, is := r.Event.(core.Duplicate); is {
		return nil
	}
	var list []step
	for _, fx := range r.Effects {
		if sent, is := fx.(core.MessageSent); is && sent.Message.ID.Copy > 0 {
			original := sent.Message.ID
			original.Copy = 0
			about, _ := addressOf(r.Cluster, original, 0)
			list = append(list, step{event: core.Duplicate{Msg: original}, about: about})
		}
	}
	return list
}
