//go:build js && wasm

package main

import (
	"cmp"
	"encoding/json"
	"strings"
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/navigation"
)

// historyEntry is the state of an entry in the browser's history. An entry without one is a newly opened link.
type historyEntry struct {
	navigation.Location
	Iframe string `json:"iframe,omitempty"` // see iframeID
	Link   string `json:"link,omitempty"`   // the fragment that an iframe was given
}

// syncLocation brings the address and the browser's history up to date. Another page gets a new entry, and a step replaces the
// current one. An iframe adds no entries, because its history is that of the page around it. It moves its link from the address into
// the entry, because a browser would ignore the same link a second time.
func (p *page) syncLocation() {
	if !p.started || p.pending != nil || p.pendingPopStates > 0 || p.model.Navigation.IsLoading() {
		return
	}
	at := p.model.Navigation.Location()
	if p.location != nil && *p.location == at {
		return
	}
	method := "replaceState"
	if p.location != nil && !p.location.IsSamePage(at) {
		method = "pushState"
	}
	address, _, _ := strings.Cut(p.window.Location().Href(), "#")
	entry := historyEntry{Location: at, Iframe: iframeID}
	if isInIframe() {
		old, _ := readHistoryEntry()
		method, entry.Link = "replaceState", cmp.Or(readFragment(), old.Link)
	} else if at.Fragment != "" {
		address += "#" + at.Fragment
	}
	state, _ := json.Marshal(entry) // It has only plain fields.
	// A browser refuses too many calls in a short time. The next drawing then tries again.
	thrown := catchException(func() { js.Global().Get("history").Call(method, string(state), "", address) })
	if thrown.IsUndefined() {
		p.location = &at
	}
}

// onPopState opens the current entry of the browser's history, after Back, Forward or a new link.
func (p *page) onPopState() {
	entry, isKnown := readHistoryEntry()
	fragment := readFragment()
	// The address of a teacher's lesson names its start. Entering it again keeps the reader's place, like a reload.
	isSameAddress := p.location != nil && p.location.Fragment == fragment
	if !isKnown && isSameAddress && link.IsLesson(fragment) {
		entry.Location, isKnown = *p.location, true
	}
	p.pendingPopStates++
	p.whenIdle(func() {
		p.pendingPopStates--
		p.location = nil
		if !isKnown && fragment != "" {
			p.update(app.OpenLink{Fragment: fragment})
		} else if isKnown || !isInIframe() {
			p.update(app.Return(entry.Location))
		}
	})
}

// readHistoryEntry returns the state of the current entry, or false if the page hasn't been there yet.
func readHistoryEntry() (historyEntry, bool) {
	var entry historyEntry
	err := json.Unmarshal([]byte(js.Global().Get("history").Get("state").String()), &entry)
	isOurs := entry.Fragment == readFragment()
	if isInIframe() {
		isOurs = entry.Iframe != "" && readFragment() == ""
	}
	if err != nil || !isOurs {
		return historyEntry{}, false
	}
	return entry, true
}

func readFragment() string {
	return strings.TrimPrefix(js.Global().Get("location").Get("hash").String(), "#")
}
