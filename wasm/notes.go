//go:build js && wasm

package main

import (
	"syscall/js"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/mode/lesson"
)

// notesWindow is the connection to the window with the speaker's notes.
type notesWindow struct {
	window js.Value // undefined until the window has asked for the notes
	sent   lesson.Notes
}

// listenToNotesWindow answers the window with the speaker's notes that this tab has opened. That window keeps asking for
// the notes, so it finds the page again after a reload. It also passes its keys on.
func (p *page) listenToNotesWindow() {
	p.on(js.Global(), "message", func(e *event) {
		message := e.Underlying()
		data := message.Get("data")
		isOurs := message.Get("origin").Equal(js.Global().Get("origin")) && data.Type() == js.TypeObject
		if !isOurs || !data.Get("speakersNotes").Truthy() {
			return
		}
		p.notes = notesWindow{window: message.Get("source")}
		if p.pending != nil { // The draw after the pending update sends the notes.
			return
		}
		p.sendNotes()
		if key := data.Get("key"); key.Type() == js.TypeString {
			name := key.String()
			if letter, isLetter := shortcutLetter(name, data.Get("code").String()); isLetter {
				name = letter
			}
			p.update(app.Key{Key: p.model.Lessons.KeyFromNotes(name)})
		}
	})
}

// sendNotes sends the speaker's notes to their window if they have changed.
func (p *page) sendNotes() {
	if !p.notes.window.Truthy() {
		return
	}
	now := p.model.Lessons.Notes(p.model.Cards.Description())
	if now == p.notes.sent {
		return
	}
	p.notes.sent = now
	p.notes.window.Call("postMessage", map[string]any{
		"where": say.Shown(now.Where), "now": say.Shown(now.Now), "notes": say.Shown(now.Notes), "next": say.Shown(now.Next),
	}, "/") // "/" stands for this page's origin.
}
