package panel

import (
	"fmt"
	"strconv"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/source/follow"
	"glassraft/wasm/vdom"
)

// drawStops draws the journey of the followed message, and explains the stop that the user has chosen.
func (m *Model) drawStops(g *vdom.Group, bar string) {
	s := &m.message
	list := g.Add(bar, bar+".stops", "ol", "class", "source-stops", "aria-label", "The way of the message")
	explanation := ""
	for i, stop := range s.journey.Stops {
		title, about := describeStop(s.journey, stop)
		hasNoEvent := stop.Event == history.Start
		class := when(stop.Event == m.event.ID, "here") + when(hasNoEvent, "open") + when(isLoss(stop.Kind), " bad")
		item := g.Add(list, fmt.Sprint(list, ".", i), "li", "class", class)
		if hasNoEvent {
			box := g.Add(item, item+".open", "div", "class", "source-stop", "title", about)
			g.AddText(box, box+".title", "span", title)
			isUnknown := stop.Kind == follow.UnknownEarlier || stop.Kind == follow.UnknownLater
			if isUnknown && s.limit < follow.Far && s.chosen >= 0 {
				addButton(g, box, box+".further", "Look further", commandFurther, "", "class", "source-link")
			} else {
				// Translators: Below the last stop on a message's way, such as "In flight".
				g.AddText(box, box+".when", "span", either(isUnknown, say.ShownAs("a message’s stop", "not found"), "so far"))
			}
			continue
		}
		event := m.view.History.Depth(stop.Event)
		about = say.Fill("Event {event}: {sentence}", event, about)
		button := g.Add(item, item+".go", "button", "type", "button", "class", "source-stop", "data-source", commandStop, "data-arg", strconv.Itoa(i),
			"title", about, "aria-current", when(i == s.chosenStop, "step"), "data-testid", "source-stop")
		g.AddText(button, button+".title", "span", title)
		if stop.Site != nil {
			g.AddText(button, button+".place", "u", stop.Site.Place(), "translate", "no")
		} else {
			g.AddText(button, button+".event", "u", say.Fill("event {event}", event))
		}
		if i == s.chosenStop {
			explanation = about
		}
	}
	g.AddText(bar, bar+".about", "p", explanation, "class", "source-stop-about", "role", "status", "data-testid", "source-stop-about")
}

func isLoss(kind follow.Kind) bool {
	return kind == follow.Lost || kind == follow.Crashed || kind == follow.Emptied
}

// describeStop returns a stop's title, of two or three words, and a sentence or two about it.
func describeStop(j *follow.Journey, stop follow.Stop) (title, about say.Text) {
	if stop.Copy {
		return describeCopy(j, stop)
	}
	from, to := j.From, j.To
	switch stop.Kind {
	case follow.Sent:
		return say.Fill("{node} sends it", from), say.Fill("This line on {node} calls raft.send. Despite its name, that function doesn’t touch the network.", from)
	case follow.Prepared:
		// Translators: A stop on a message's way.
		return "Prepared", "The library prepares this response in advance. The thread gives it back when its work is done."
	case follow.SentByDriver:
		return "Driver sends it", say.Fill("{node}’s driver makes this message itself, so no line of the library sends it.", from)
	case follow.UnknownEarlier:
		return "Earlier stops", "The line that sent this message was not found among the events that were searched."
	case follow.Queued:
		// Translators: A stop on a message's way.
		return "Queued", "raft.send only appends it to r.msgs. There it stays until the driver asks for a Ready."
	case follow.QueuedAfterWrite:
		return "Waits in a queue", "A vote or an acknowledgement is a promise, so it waits in r.msgsAfterAppend for the write."
	case follow.HandedOut:
		return "In a Ready", say.Fill("{node}’s driver asks for a Ready, and finds the message in Ready.Messages.", from)
	case follow.KeptForAdvance:
		return "Kept for Advance", say.Fill("The message is for {node} itself, so it stays out of the Ready. The library keeps it until Advance says that the write is done.", from)
	case follow.WaitsForWrite:
		return "Waits for the write", "The Ready carries it among the Responses of a MsgStorageAppend. It must wait until the append thread has done that write."
	case follow.WaitsForApply:
		return "Waits for the apply", "The Ready carries it among the Responses of a MsgStorageApply. It waits until the apply thread has applied those entries."
	case follow.Left:
		return "Driver sends it", say.Fill("{node}’s driver gives the message to the network. The library has no part in that.", from)
	case follow.LeftAfterWrite:
		return "Sent after the write", say.Fill("{node}’s driver first writes whatever the Ready has for the disk, and only then gives the message to the network.", from)
	case follow.WriteDone:
		if from == to {
			return "Write done", say.Fill("{node}’s write has finished, so the driver passes the response back to its own library.", from)
		}
		return "Write done, sent", say.Fill("{node}’s write has finished. Only now does the driver give the response to the network.", from)
	case follow.ApplyDone:
		return "Apply done", say.Fill("{node}’s apply thread has applied the entries, so the driver passes the response back to its own library.", from)
	case follow.LeftEarly:
		return "Sent without waiting", say.Fill("{node}’s driver has a deliberate bug: it lets the response go whether or not its write is done.", from)
	case follow.Duplicated:
		return "Duplicated", "The network makes a copy of the message."
	case follow.Held:
		// Translators: A stop on a message's way.
		return "Held", "The network holds the message back."
	case follow.Released:
		// Translators: A stop on a message's way.
		return "Released", "The network lets the message go on."
	case follow.Handled:
		return say.Fill("{node} handles it", to), say.Fill("The message is passed to Step on {node}, and reaches the case for its type.", to)
	case follow.Ignored:
		return say.Fill("{node} returns early", to), say.Fill("The message is passed to Step on {node}, but reaches no case for its type. Its handling ends at this line.", to)
	case follow.Lost:
		return describeLoss(to, stop.Reason)
	case follow.Crashed:
		return "Gone with a crash", say.Fill("{node} goes down while the message is still in its memory, so it is never sent.", from)
	case follow.Emptied:
		return "Emptied", say.Fill("{node}’s driver has a deliberate bug: it reuses the message while the library still holds it.", from)
	case follow.StillQueued:
		return "In the slice", say.Fill("{node}’s driver has not asked for the Ready yet.", from)
	case follow.StillWaiting:
		return "Not done", say.Fill("{node} has not finished that write or apply yet.", from)
	case follow.StillFlying:
		return "In flight", say.Fill("The message has not reached {node} yet.", to)
	case follow.UnknownLater:
		return "Later stops", "The next stop was not found among the events that were searched."
	}
	panic("invariant: each kind of stop has its words")
}

func describeCopy(j *follow.Journey, stop follow.Stop) (title, about say.Text) {
	switch stop.Kind {
	case follow.Held:
		return "A copy is held", "The network holds back another copy of the message."
	case follow.Released:
		return "A copy is released", "The network lets another copy of the message go on."
	case follow.Lost:
		return "A copy is lost", "The network has duplicated the message, and another copy of it is lost."
	case follow.StillFlying:
		return "A copy is in flight", "The network has duplicated the message, and another copy of it has not arrived yet."
	}
	return "A copy arrives", say.Fill("The network has duplicated the message, and another copy of it reaches {node}.", j.To)
}

func describeLoss(to core.NodeID, reason core.LossReason) (title, about say.Text) {
	switch reason {
	case core.LostDropped:
		return "Dropped", say.Fill("The message is dropped, so no line on {node} ever sees it.", to)
	case core.LostReceiverDown:
		return say.Fill("Lost: {node} is down", to), say.Fill("The message is lost because {node} was down.", to)
	case core.LostNoReceiver:
		return "Lost: no such node", say.Fill("The message is lost because {node} doesn’t exist yet.", to)
	case core.LostLinkCut:
		return "Lost: link cut", say.Fill("The message is lost because the link to {node} was cut.", to)
	case core.LostBacklogFull:
		return "Lost: buffer full", say.Fill("The message is lost because too much work was waiting for {node}.", to)
	}
	return "Lost on the link", say.Fill("The link to {node} loses some of its messages, and this is one of them.", to)
}
