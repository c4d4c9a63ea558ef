package main

import (
	"slices"

	"glassraft/core/history"
	"glassraft/wasm/source/mirror"
	"glassraft/wasm/source/panel"
	"glassraft/wasm/vdom"
)

// tab connects the panel to the page: it takes the page's updates and the user's commands, and answers each with a patch.
type tab struct {
	run   mirror.Copy
	panel panel.Model
	shown vdom.Scene // the scene that is on the page
	event int        // see answer.Event
}

// answer is what the page gets back. web/src/worker/messages.d.ts declares it for JavaScript.
type answer struct {
	panel.Request
	Patch []byte
	// Event is the number of the event that the page wants shown. It is 0 if there is none, or if the copy of the run
	// is still catching up.
	Event int
}

// update adds the page's new events to the copy of the run, and shows the page's current event.
func (t *tab) update(u mirror.Update) (answer, error) {
	if err := t.run.Apply(u); err != nil {
		return answer{}, err
	}
	h, v := t.run.History, u.View
	t.panel.Show(panel.View{View: v, History: h, Behind: u.Behind})
	t.event = 0
	if u.Behind == 0 && v.Event != history.Start {
		t.event = h.Depth(v.Event)
	}
	if u.Command.Name != "" {
		return t.do(u.Command), nil
	}
	return t.draw(panel.Request{}), nil
}

func (t *tab) do(c mirror.Command) answer { return t.draw(t.panel.Do(c.Name, c.Argument)) }

func (t *tab) draw(request panel.Request) answer {
	next := slices.Clone(t.panel.Draw())
	for _, g := range next {
		vdom.DeduplicateKeys(g.Elements)
	}
	vdom.DeduplicateGroupKeys(next)
	patch := vdom.Patch(t.shown, next)
	t.shown = next
	return answer{request, patch, t.event}
}
