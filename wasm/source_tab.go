//go:build js && wasm

package main

import (
	"encoding/json"
	"syscall/js"

	"glassraft/core/history"
	"glassraft/wasm/app"
	"glassraft/wasm/source/mirror"
)

// sourceTab is the connection to the program wasm/source, through web/src/source-client.js.
type sourceTab struct {
	sender          mirror.Sender
	isOpen          bool    // the last picture showed the tab
	update, request js.Func // what source-client.js calls Page; undefined until the tab has been open
}

// syncSourceTab brings the tab Source up to date, if it is open.
func (p *page) syncSourceTab() {
	s, wasOpen := &p.source, p.source.isOpen
	s.isOpen = p.model.Source.IsOpen()
	if !s.isOpen {
		s.sender.Command = mirror.Command{}
		if !s.sender.Has(p.model.Session.History()) {
			s.sender.Reset() // Let go of a run that has ended.
		}
		return
	}
	if s.update.IsUndefined() {
		s.update, s.request = js.FuncOf(p.nextSourceUpdate), p.guardedFunc(p.onSourceRequest)
	}
	host.Call("showSource", s.update, s.request, !wasOpen)
}

// nextSourceUpdate returns the next update as JSON, or nil. Its argument says whether the worker is a new one. JavaScript calls it
// before and after a picture, and after an answer of the worker, so inside a transaction only if an update is pending.
func (p *page) nextSourceUpdate(_ js.Value, args []js.Value) (text any) {
	p.guard(func() {
		if args[0].Bool() {
			p.source.sender.Reset()
		}
		if p.pending != nil || !p.model.Source.IsOpen() {
			return
		}
		if update, ok := p.source.sender.Next(p.model.Session.History(), p.model.Source.View()); ok {
			encoded, _ := json.Marshal(update) // It has only strings, numbers and booleans.
			text = string(encoded)
		}
	})
	return text
}

// onSourceRequest opens the run that the tab asks for, or else goes to its event, unless that belongs to a run that has ended.
func (p *page) onSourceRequest(args []js.Value) {
	switch {
	case args[1].Truthy():
		p.update(app.SourceRun{Saved: bytesFromJS(args[1])})
	case p.source.sender.Has(p.model.Session.History()):
		p.update(app.SourceSeek{Event: history.EventID(args[0].Int())})
	}
}
