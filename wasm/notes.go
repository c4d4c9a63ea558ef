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
	channel js.Value
	open    bool // the notes window has announced itself
	sent    lesson.Notes
}

// listenToNotesWindow listens for the window with the speaker's notes to announce itself, and for the keys that it
// forwards.
func (p *page) listenToNotesWindow() {
	p.notes.channel = js.Global().Get("BroadcastChannel").New("glassraft.notes")
	p.notes.channel.Call("addEventListener", "message", p.guardedFunc(func(args []js.Value) {
		switch data := args[0].Get("data"); data.Type() {
		case js.TypeString: // The notes window sends a string when it opens.
			p.notes.open, p.notes.sent = true, lesson.Notes{}
			p.sendNotes()
		case js.TypeObject:
			// Ignore the notes that other tabs send on this channel.
			if key := data.Get("key"); key.Type() == js.TypeString {
				p.update(app.Key{Key: key.String()})
			}
		}
	}))
}

// sendNotes sends the speaker's notes to their window if they have changed.
func (p *page) sendNotes() {
	if !p.notes.open {
		return
	}
	now := p.model.Lessons.Notes(p.model.Cards.Description())
	if now == p.notes.sent {
		return
	}
	p.notes.sent = now
	p.notes.channel.Call("postMessage", map[string]any{
		"where": say.Shown(now.Where), "now": say.Shown(now.Now), "notes": say.Shown(now.Notes), "next": say.Shown(now.Next),
	})
}
