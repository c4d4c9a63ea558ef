//go:build js && wasm

package main

import (
	"encoding/json"
	"syscall/js"

	"glassraft/core/history"
	"glassraft/wasm/app"
	"glassraft/wasm/source/mirror"
)

// sourceTab is the connection to the wasm/source program, which draws the Source tab in a Web Worker. All calls go
// through web/src/source-client.js.
type sourceTab struct {
	sender          mirror.Sender
	isOpen          bool    // the tab was open at the last draw
	update, request js.Func // the callbacks for source-client.js; undefined until the tab is first opened
}

// syncSourceTab brings the Source tab up to date, if it is open.
func (p *page) syncSourceTab() {
	s, wasOpen := &p.source, p.source.isOpen
	s.isOpen = p.model.Source.IsOpen()
	if !s.isOpen {
		s.sender.Command = mirror.Command{}
		if !s.sender.Has(p.model.Session.History()) {
			s.sender.Reset() // Another run is open now, so let the old one be garbage-collected.
		}
		return
	}
	if !wasOpen && s.sender.Command.Name == "" {
		s.sender.Command.Name = mirror.CommandReveal
	}
	if s.update.IsUndefined() {
		s.update, s.request = js.FuncOf(p.nextSourceUpdate), p.guardedFunc(p.onSourceRequest)
	}
	host.Call("showSource", s.update, s.request, !wasOpen)
}

// nextSourceUpdate returns the next update for the Source tab's worker as JSON, or nil if there is none. args[0] is
// true if the worker is new and needs the run from the start. JavaScript calls it before and after each draw and when
// the worker replies, so the model can only be in the middle of a transaction if p.pending is set.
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

// onSourceRequest handles a request from the Source tab. If args[1] holds a saved run, it opens that run. Otherwise it
// goes to the event whose ID is args[0], unless the run that the tab shows has since been replaced.
func (p *page) onSourceRequest(args []js.Value) {
	switch {
	case args[1].Truthy():
		p.update(app.SourceRun{Saved: bytesFromJS(args[1])})
	case p.source.sender.Has(p.model.Session.History()):
		p.update(app.SourceSeek{Event: history.EventID(args[0].Int())})
	}
}
