package diagram

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
)

// Fate is what happened to a message. Sent and Delivered are event numbers.
type Fate struct {
	Message   view.Message
	Name      string   // its sender, receiver and label
	Sentence  say.Text // what it carried, and what happened to it
	Sent      int
	Delivered int // 0 if it was lost or is still in flight
}

// FateOf returns a message's fate at the history's position, or false if the diagram has no arrow for it.
func (d *Diagram) FateOf(h *history.History, id core.MsgID) (Fate, bool) {
	l := d.layOut(h, true, 0)
	i := slices.IndexFunc(l.arrows, func(a *arrow) bool { return a.message != nil && a.message.ID == id })
	if i < 0 {
		return Fate{}, false
	}
	a := l.arrows[i]
	f := Fate{Message: view.MessageOf(a.message), Name: a.name(), Sent: a.event}
	content := f.Message.Description()
	if id.Copy == 0 { // Unless it is a duplicate, it may have been sent before the record starts.
		f.Sent = a.message.Origin.Event
	}
	switch {
	case !l.hasEnded(a):
		f.Sentence = say.Fill("This message ({content}) has not arrived yet.", content)
	case a.wasLost:
		f.Sentence = say.Fill("This message ({content}) never arrived: {reason}.", content, a.loss.String())
	default:
		f.Delivered, f.Sentence = a.end.event, explain(h, a.end.event)
	}
	return f, true
}

// explain replays an event of the current branch, and returns view.Explain's sentence for it.
func explain(h *history.History, event int) say.Text {
	c, err := h.ClusterAt(position(h, event-1))
	mustReplay(err)
	before, e := view.Capture(c), h.Event(position(h, event))
	effects, err := c.Do(e)
	mustReplay(err)
	return view.Explain(e, effects, before, view.CaptureAfter(before, c)).Sentence
}
