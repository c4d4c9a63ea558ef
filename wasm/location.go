//go:build js && wasm

package main

import (
	"encoding/json"
	"strings"
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/navigation"
)

// Each entry in the browser's history has a navigation.Location as its state. An entry without one is a newly opened link.

// showLocation brings the address and the browser's history up to date. Another page gets a new entry, and a step replaces the
// current one. A frame adds no entries, because its history is that of the page around it.
func (p *page) showLocation() {
	if !p.started || p.pending != nil || p.pendingPopStates > 0 || p.model.Navigation.IsLoading() {
		return
	}
	at := p.model.Navigation.Location()
	if isFrame() {
		at = navigation.Location{}
	}
	if isFrame() && p.model.Navigation.ShowsCourse() {
		at.Fragment = string(p.model.Course.View)
	}
	if p.location != nil && *p.location == at {
		return
	}
	method := "replaceState"
	if p.location != nil && (p.location.Page != at.Page || p.location.HomeVisits != at.HomeVisits) {
		method = "pushState"
	}
	address, _, _ := strings.Cut(p.window.Location().Href(), "#")
	if at.Fragment != "" {
		address += "#" + at.Fragment
	}
	state, _ := json.Marshal(at) // It has only plain fields.
	// A browser refuses too many calls in a short time. The next drawing then tries again.
	thrown := catchException(func() { js.Global().Get("history").Call(method, string(state), "", address) })
	if thrown.IsUndefined() {
		p.location = &at
	}
}

// followHistory opens the current entry of the browser's history, after Back, Forward or a new link.
func (p *page) followHistory() {
	at, isKnown := p.readLocation()
	fragment := p.fragment()
	p.pendingPopStates++
	p.whenIdle(func() {
		p.pendingPopStates--
		p.location = nil
		if !isKnown && fragment != "" {
			p.update(app.OpenLink{Fragment: fragment})
		} else if !isFrame() {
			p.update(app.Return(at))
		}
	})
}

// readLocation returns the state of the current entry, or false if the page hasn't been there yet.
func (p *page) readLocation() (navigation.Location, bool) {
	var at navigation.Location
	err := json.Unmarshal([]byte(js.Global().Get("history").Get("state").String()), &at)
	if err != nil || isFrame() || at.Fragment != p.fragment() {
		return navigation.Location{}, false
	}
	return at, true
}

func (p *page) fragment() string { return strings.TrimPrefix(p.window.Location().Hash(), "#") }

func isFrame() bool { return !js.Global().Get("top").Equal(js.Global()) }
