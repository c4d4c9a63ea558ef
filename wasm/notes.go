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
		// Answer every request, or the window says that it has lost this tab.
		p.notes.window = message.Get("source")
		if p.pending != nil { // The model can't be read now, and the page ignores its own keys too.
			p.notes.send(p.notes.sent)
			return
		}
		p.notes.send(p.currentNotes())
		if key := data.Get("key"); key.Type() == js.TypeString {
			name := key.String()
			if letter, isLetter := shortcutLetter(name, data.Get("code").String()); isLetter {
				name = letter
			}
			name = p.model.Lessons.KeyFromNotes(name)
			if !p.readsOn(name) {
				p.update(app.Key{Key: name})
			}
		}
	})
}

// sendNotes sends the speaker's notes to their window if they have changed.
func (p *page) sendNotes() {
	if !p.notes.window.Truthy() {
		return
	}
	if now := p.currentNotes(); now != p.notes.sent {
		p.notes.send(now)
	}
}

func (p *page) currentNotes() lesson.Notes { return p.model.Lessons.Notes(p.model.Cards.Description()) }

func (w *notesWindow) send(n lesson.Notes) {
	w.sent = n
	w.window.Call("postMessage", map[string]any{
		"where": say.Shown(n.Where), "now": say.Shown(n.Now), "notes": say.Shown(n.Notes), "next": say.Shown(n.Next),
	}, "/") // "/" stands for this page's origin.
}
