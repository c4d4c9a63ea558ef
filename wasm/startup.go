//go:build js && wasm

package main

import (
	"strconv"
	"strings"
	"syscall/js"
	"time"

	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/settings"
	"glassraft/wasm/picture/stage"
	"glassraft/web"
)

// start reads the URL, the browser's capabilities and everything that is stored, and starts the model with them.
func (p *page) start() {
	address, _, _ := strings.Cut(p.window.Location().Href(), "#")
	navigator := js.Global().Get("navigator")
	window := browser.Window{
		Address: address,
		TabID:   newTabID(),
		Touch:   matchesMedia("(pointer: coarse)"),
		Narrow:  matchesMedia(narrowWindow),
		Safari:  isSafari(navigator.Get("userAgent").String()),
		Cores:   navigator.Get("hardwareConcurrency").Int(),
		Clock:   func() int64 { return int64(js.Global().Get("Date").Call("now").Float()) },
		Stored:  func(key string) string { return readStorage("localStorage", key) },

		Embedded:     p.document.Get("body").Get("classList").Call("contains", "embed").Bool(),
		Phone:        !isFrame() && matchesMedia(phoneWindow),
		PrefersDark:  p.prefersDark,
		StoredRunIDs: savedRunIDs,
	}
	visit := navigation.Visit{
		Run:           readStorage("sessionStorage", tabKey),
		SavedRuns:     readSavedRuns(nil),
		Settings:      readStorage("localStorage", settings.Key),
		ReducedMotion: matchesMedia("(prefers-reduced-motion: reduce)"),
	}
	draft := browser.SaveDraft{Text: readStorage("sessionStorage", draftKey), Closed: readStorage("sessionStorage", draftClosedKey) != ""}
	isEditing := draft.Text != "" && !draft.Closed
	visit.Fragment = readFragment()
	visit.Home = !isFrame() && !window.Embedded && !isEditing
	if entry, isKnown := readHistoryEntry(); isKnown {
		visit.Fragment = entry.Link
		visit.ReturnTo(entry.Location)
	} else if visit.Home && visit.Fragment == "" && navigationType() == "navigate" { // The user has asked for the plain address.
		visit.Run = ""
	}
	if visit.Run != "" {
		visit.RunFailed = readStorage("sessionStorage", openingKey) == visit.Run
		_ = writeStorage("sessionStorage", openingKey, visit.Run)
	}
	sizes := measureFirstScreen()
	for _, size := range sizes {
		p.update(size)
	}
	waitMax := listWaitMaxForLink
	if visit.Fragment == "" || len(sizes) > 0 {
		waitMax = listWaitMaxForRun
	}
	if visit.NeedsLessons() {
		p.awaitList(web.LessonsIndex, waitMax)
	}
	if visit.NeedsQuestions() {
		p.awaitList(web.QuestionsIndex, waitMax)
	}
	if visit.NeedsChallenges() {
		p.awaitList(web.ChallengesIndex, waitMax)
	}
	p.update(app.Start{Window: window, Visit: visit})
	p.awaitIdle() // The page isn't ready before its link is open.
	removeFromStorage("sessionStorage", openingKey)
	if draft.Text != "" {
		p.update(app.RestoreDraft{Draft: draft, Background: visit.Fragment != ""})
	}

	p.started = true
	// Save when the page is hidden, because it may never become visible again.
	p.on(p.document, "visibilitychange", func(*event) {
		if p.document.Get("visibilityState").String() == "hidden" {
			p.update(app.SaveNow{})
		}
	})
	p.on(js.Global(), "pagehide", func(*event) { p.update(app.SaveNow{}) })
	p.unlockWhileCached()
}

// The start waits this long for a list of the course. A link opens whenever the list arrives, but a saved run that starts
// without it is no longer in its lesson. A link whose first screen is shown waits as long as a run, so that the screen stays.
const (
	listWaitMaxForLink = 2 * time.Second
	listWaitMaxForRun  = 20 * time.Second
)

// awaitList loads a list of the course before the page starts. If that takes long, the page starts without it, and the model
// asks for it again. Only the main goroutine may call it: blocking in a callback would deadlock.
func (p *page) awaitList(path string, waitMax time.Duration) {
	p.awaitsList = true
	defer func() { p.awaitsList = false }()
	fetched := make(chan app.FileFetched, 1)
	p.fetchFile(browser.FetchFile{Path: path}, func(f app.FileFetched) { fetched <- f })
	select {
	case f := <-fetched:
		p.update(f)
	case <-time.After(waitMax):
	}
}

// measureFirstScreen returns the sizes of the regions if the page shows a first screen (web/src/first-screen.js). With
// them, the program's first picture has everything in the same places.
func measureFirstScreen() (sizes []app.Resize) {
	regions := host.Call("measureFirstScreen")
	for i := range regions.Length() {
		region := regions.Index(i)
		size := stage.Size{Width: region.Get("width").Float(), Height: region.Get("height").Float()}
		sizes = append(sizes, app.Resize{Root: region.Get("name").String(), Size: size})
	}
	return sizes
}

// matchesMedia reports whether a media query holds.
func matchesMedia(query string) bool {
	return js.Global().Call("matchMedia", query).Get("matches").Bool()
}

// prefersDark implements browser.Window.PrefersDark. The page around a player can override the system: see embed.js.
func (p *page) prefersDark() bool {
	scheme := p.document.Get("documentElement").Get("style").Get("colorScheme").String()
	return scheme == "dark" || scheme != "light" && matchesMedia("(prefers-color-scheme: dark)")
}

// isSafari reports whether a browser is Safari, or any browser on an iPhone or iPad, since these are all
// built on it. The user agent of Chromium-based browsers contains "Safari", too.
func isSafari(userAgent string) bool {
	return strings.Contains(userAgent, "Safari/") && !strings.Contains(userAgent, "Chrome/")
}

// newTabID returns a random ID for this tab.
func newTabID() string {
	words := js.Global().Get("Uint32Array").New(2)
	js.Global().Get("crypto").Call("getRandomValues", words)
	text := ""
	for i := range 2 {
		text += strconv.FormatUint(uint64(words.Index(i).Float()), 36)
	}
	return text
}

// narrowWindow is the media query for which the style sheets have the layout of a phone.
const narrowWindow = "(max-width: 640px)"

// phoneWindow also matches a phone on its side.
const phoneWindow = narrowWindow + ", (max-height: 499px)"
