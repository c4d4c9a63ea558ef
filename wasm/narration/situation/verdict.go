package situation

import (
	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/story"
	"glassraft/wasm/narration/stop"
)

// Verdict says what the latest action has meant for the clients of a steady load. It is comparable, and cheap enough to
// compute for every frame. While it stays the same, so does the situation that UnderLoad returns.
type Verdict struct {
	headline  say.Text // the action, what became of the writes, and whether any was lost
	reason    say.Text // the cause of an outage, or the figures behind the headline; may be empty
	hasLost   bool
	hasPaused bool // an outage has ended since the action

	isWaiting bool // no write is being answered
	isStuck   bool // and an election alone may not change that

	// These make the verdict differ when the moves or the description of the faults may be out of date.
	action int
	leader core.NodeID
	voters say.Text
}

// deed is the latest action of a run.
type deed struct {
	text        say.Text
	first, last int  // its events, counted from 1
	previous    int  // the last event of the action before it, or 0
	startsLoad  bool // it has started the clients
}

// VerdictOf returns the verdict at the current event of a run under steady load.
func VerdictOf(run Run) Verdict {
	h := run.History
	d, record := latestDeed(h), h.Story(h.At()).Clients()
	since, ongoing := record.Since(d.first), record.Ongoing(run.Frame.Now)
	v := Verdict{hasLost: since.Lost > 0, hasPaused: since.Outages > 0, action: d.last}
	if leader, has := run.Frame.Leader(); has {
		v.leader, v.voters = leader.ID, leader.Membership.Text()
	}
	var writes say.Text
	switch {
	case record.Total().Answers == 0:
		writes, v.isWaiting, v.isStuck = "No write has been answered yet.", true, v.leader == 0
	case ongoing.Length() > 0:
		writes, v.reason = d.describeOngoing(ongoing)
		v.isWaiting, v.isStuck = true, ongoing.Cause.LackedMajority || ongoing.Cause.Kind == availability.Removed
	case v.hasPaused:
		writes, v.reason = d.describeOutages(since)
	case d.startsLoad && !v.hasLost:
		v.headline = say.Count(len(run.Frame.Clients), "{n} client keeps writing. Try to stop it.", "{n} clients keep writing. Try to stop them.")
		return v
	default:
		writes, v.reason = d.describeLatency(h)
	}
	// A lost write shows only when the next leader is elected, so it is too early to deny a loss while the clients wait.
	var loss say.Text
	if isSettled := writes != "" && !v.isWaiting; isSettled || v.hasLost {
		loss = describeLoss(since.Lost, record.Total().Lost)
	}
	v.headline = say.Sentences(sentence([]say.Text{d.text}), writes, loss)
	return v
}

// latestDeed returns the latest action that the story tells. A handover and the shutdown after it count as one action.
func latestDeed(h *history.History) deed {
	told, line := h.Story(h.At()), h.Line()
	var item, previous story.Item // item is always found, because the story tells that the clients have started.
	for i := told.Len() - 1; i >= 0 && previous.Deed == ""; i-- {
		if item.Deed == "" {
			item = told.Item(i)
		} else {
			previous = told.Item(i)
		}
	}
	d, event := deed{text: item.Text, first: item.Event, last: item.LastEvent}, line[item.Event-1]
	if previous.Deed != "" {
		d.previous = previous.LastEvent
	}
	switch e := h.Event(event).(type) {
	case core.AddClients, core.SetClients:
		d.startsLoad = true
	case core.Crash:
		if began, successor := stop.Handover(h, event); successor != 0 && item.Event == item.LastEvent {
			d.text, d.first = say.Fill("{leader} handed over to {successor} and shut down", e.Node, successor), h.Depth(began)
		}
	}
	return d
}

func (d deed) describeOngoing(o availability.Outage) (writes, reason say.Text) {
	switch {
	case o.Event < d.first:
		return "Writes are still paused.", describeCause(o)
	case d.hasCrashedLeader(o):
		return "Writes are paused.", say.Fill("Without {leader}, the others have to time out and elect a new leader.", o.Cause.Leader)
	}
	return "Writes are paused.", describeCause(o)
}

func (d deed) describeOutages(since availability.Summary) (writes, reason say.Text) {
	o := since.Longest
	length := availability.Duration(o.Length())
	switch {
	case since.Outages > 1:
		return say.Fill("Writes paused {count} times, for up to {time}.", since.Outages, length), say.Fill("The longest time, {cause}.", o.Cause.Text())
	case o.IsAbandoned:
		return say.Fill("The clients gave up after {time}.", length), describeCause(o)
	case o.Event < d.first:
		return say.Fill("Writes are back after {time}.", length), say.Fill("Writes had paused because {cause}.", o.Cause.Text())
	case d.hasCrashedLeader(o):
		reason = say.Fill("Without {leader}, the others had to time out and elect a new leader.", o.Cause.Leader)
	case o.Cause.Kind == availability.ShutDown && !o.Cause.LackedMajority:
		reason = say.Fill("{leader} told {successor} to campaign at once, so nobody had to wait for an election timeout.", o.Cause.Leader, o.Cause.Other)
	default:
		reason = describeCause(o)
	}
	return say.Fill("Writes paused for {time}.", length), reason
}

// hasCrashedLeader reports whether the action has caused an ordinary failover, whose cause would only repeat the action.
func (d deed) hasCrashedLeader(o availability.Outage) bool {
	isByDeed := d.first <= o.Event && o.Event <= d.last
	return isByDeed && o.Cause.Kind == availability.Crashed && !o.Cause.LackedMajority
}

func describeCause(o availability.Outage) say.Text { return sentence([]say.Text{o.Cause.Text()}) }

// describeLoss says how many answered writes were lost since the action, given how many were lost in the whole run.
func describeLoss(since, total int) say.Text {
	switch {
	case since > 0:
		return say.Count(since, "{n} answered write was lost.", "{n} answered writes were lost.")
	case total > 0:
		return say.Count(total, "{n} answered write was lost earlier.", "{n} answered writes were lost earlier.")
	}
	return "None was lost." // Translators: no write was lost.
}
