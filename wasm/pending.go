//go:build js && wasm

package main

import (
	"syscall/js"
	"time"

	"glassraft/core/say"
	"glassraft/wasm/app"
)

// An update that runs a long script is split into time slices, so that the browser stays responsive (see app.Pending).
// Until it ends, the update is pending: nothing is redrawn, web/src/pending.js shows a progress dialog, and other
// messages wait. Typing in the editor and leaving the page stop it instead, because what waits is not stored yet.

const (
	firstSliceTime = 400 * time.Millisecond // long enough that the dialog doesn't flash for a short script
	sliceTime      = 30 * time.Millisecond
)

// lateAfter returns a function that reports whether d has passed since lateAfter was called.
func lateAfter(d time.Duration) func() bool {
	began := time.Now()
	return func() bool { return time.Since(began) > d }
}

// updateModel passes a message to the model, and may leave the update pending. It logs only panics, because the model shows
// other errors on the page.
func (p *page) updateModel(msg app.Msg) {
	update := p.model.Begin(msg)
	if update.Run(lateAfter(firstSliceTime)) {
		p.reportIfPanic(update.Err)
		return
	}
	p.pending = update
	p.watchLeaving()
	host.Call("showPending", p.onSlice)
}

// runSlice continues the pending update, or stops it if the argument is true.
func (p *page) runSlice(args []js.Value) {
	if args[0].Bool() {
		p.pending.Stop()
	}
	p.continuePending(lateAfter(sliceTime))
}

// finishPending runs the pending update to its end, if there is one, and then the updates queued behind it.
func (p *page) finishPending() {
	for p.pending != nil {
		p.continuePending(func() bool { return false })
	}
}

// stopPending stops the pending update, if there is one, and runs the updates queued behind it. Those that pause are
// stopped too.
func (p *page) stopPending() {
	for p.pending != nil {
		p.pending.Stop()
		p.continuePending(lateAfter(0))
	}
}

// continuePending runs the pending update until late returns true. If the update ends, it closes the progress dialog,
// requests a redraw and makes the calls that whenIdle has queued.
func (p *page) continuePending(late func() bool) {
	update := p.pending
	if !update.Run(late) {
		host.Call("setPendingProgress", say.Shown(update.Progress()))
		return
	}
	host.Call("hidePending")
	waiting := p.afterPending
	p.pending, p.afterPending, p.lastFrameTime = nil, nil, 0
	p.reportIfPanic(update.Err)
	p.requestFrame()
	for _, do := range waiting {
		p.guard(func() { p.whenIdle(do) })
	}
}

// whenIdle calls do as soon as no update is pending.
func (p *page) whenIdle(do func()) {
	if p.pending != nil {
		p.afterPending = append(p.afterPending, do)
		return
	}
	do()
}

// awaitIdle blocks until no update is pending. Only the main goroutine may call it: blocking in a callback would deadlock.
func (p *page) awaitIdle() {
	for p.pending != nil {
		idle := make(chan struct{})
		p.whenIdle(func() { close(idle) })
		<-idle
	}
}
