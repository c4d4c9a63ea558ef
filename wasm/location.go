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

// historyEntry is what the page stores in history.state. An entry without this state is a newly opened link.
type historyEntry struct {
	navigation.Location
	Iframe string `json:"iframe,omitempty"` // see iframeID
	Link   string `json:"link,omitempty"`   // the URL fragment with which an iframe was opened

	Presenting bool `json:"presenting,omitempty"` // a reload returns to presentation mode
}

// syncLocation updates the URL and the browser's history to match the model. Going somewhere else, such as to another
// lesson, adds a history entry. Moving within a lesson replaces the current entry.
//
// An iframe never adds entries, because it shares its host page's history. It also moves its fragment from the URL into
// the entry. Otherwise the browser would ignore a second attempt to open the same link in the iframe.
func (p *page) syncLocation() {
	if !p.started || p.pending != nil || p.pendingPopStates > 0 || p.model.Navigation.IsLoading() {
		return
	}
	at := p.model.Navigation.Location()
	presenting := p.model.Appearance.Presenting
	if p.location != nil && *p.location == at && p.wasPresenting == presenting {
		return
	}
	method := "replaceState"
	if p.location != nil && !p.location.IsSamePage(at) {
		method = "pushState"
	}
	address, _, _ := strings.Cut(p.window.Location().Href(), "#")
	entry := historyEntry{Location: at, Iframe: iframeID, Presenting: presenting}
	if isInIframe() {
		old, _ := readHistoryEntry()
		method, entry.Link = "replaceState", cmp.Or(readFragment(), old.Link)
	} else if at.Fragment != "" {
		address += "#" + at.Fragment
	}
	state, _ := json.Marshal(entry) // It has only plain fields.
	// Browsers limit the rate of these calls. If this one throws, the next draw tries again.
	thrown := catchException(func() { js.Global().Get("history").Call(method, string(state), "", address) })
	if thrown.IsUndefined() {
		p.location, p.wasPresenting = &at, presenting
	}
}

// onPopState opens the current entry of the browser's history, after Back, Forward or a new link.
func (p *page) onPopState() {
	entry, isKnown := readHistoryEntry()
	fragment := readFragment()
	// A link to a teacher's own lesson points to its start, not to the current step. If the reader enters the same URL
	// again, stay at the current step, as a reload does.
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
			p.update(app.HistoryNavigated(entry.Location))
		}
	})
}

// readHistoryEntry returns the state of the browser's current history entry, or false if the page hasn't written a
// state for this URL yet.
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
