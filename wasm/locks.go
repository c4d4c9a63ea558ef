//go:build js && wasm

package main

import (
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/autosave"
)

// Web Locks prevent two tabs from working on the same saved run.

// lockWaitMs is how long a reloaded page waits for the lock that it held before the reload. It shows the run meanwhile.
const lockWaitMs = 5_000

// runLocks are the Web Locks that this tab holds.
type runLocks struct {
	current runLock // the lock of the open run
	spare   runLock // the lock of a run that is being opened
}

// runLock is the Web Lock of a run.
type runLock struct {
	run     string
	release js.Value // the function that releases the lock; undefined if the lock is not held
}

// switchLock makes a run this tab's current run: it releases the lock of the previous run and holds the new one's. No
// other tab has that lock, because either tryLock has acquired it or the run is new.
func (p *page) switchLock(id string) {
	held := &p.locks
	if held.current.run == id {
		return
	}
	if held.current.release.Truthy() {
		held.current.release.Invoke()
	}
	held.current = runLock{run: id}
	_ = writeStorage("sessionStorage", tabKey, id)
	if held.spare.run == id {
		held.current, held.spare = held.spare, runLock{}
		return
	}
	if locks := js.Global().Get("navigator").Get("locks"); locks.Truthy() {
		p.requestLock(locks, id, map[string]any{}, func(bool) {
			if held.spare.run == id && held.current.run == id {
				held.current, held.spare = held.spare, runLock{}
			}
			p.releaseSpareLock()
		})
	}
}

// unlockWhileCached gives up the run while the page is in the browser's cache, and claims it again when the page returns.
// Safari would release the lock by itself, and say nothing.
func (p *page) unlockWhileCached() {
	var left autosave.Entry
	p.on(js.Global(), "pagehide", func(e *event) {
		if held := p.locks.current; e.Underlying().Get("persisted").Truthy() {
			left = autosave.Entry{ID: held.run, Value: readStorage("localStorage", autosave.KeyPrefix+held.run)}
			p.locks.current = runLock{}
			if held.release.Truthy() {
				held.release.Invoke()
			}
		}
	})
	p.on(js.Global(), "pageshow", func(e *event) {
		if e.Underlying().Get("persisted").Truthy() {
			p.update(app.PageRestored{Left: left})
		}
	})
}

// releaseSpareLock releases a lock that was acquired for a run that did not become the current one.
func (p *page) releaseSpareLock() {
	if held := &p.locks; held.spare.release.Truthy() {
		held.spare.release.Invoke()
		held.spare = runLock{}
	}
}

// tryLock tries to acquire the lock of a run as the spare lock, and calls done with the outcome. In a browser without
// Web Locks, only a reloaded tab can know that no other tab has its run.
func (p *page) tryLock(id string, done func(locked bool)) {
	if p.locks.current.run == id {
		done(true)
		return
	}
	locks := js.Global().Get("navigator").Get("locks")
	wasOurs := navigationType() == "reload" && p.locks.current.run == "" && id == readStorage("sessionStorage", tabKey)
	if !locks.Truthy() {
		done(wasOurs)
		return
	}
	p.requestLock(locks, id, map[string]any{"ifAvailable": true}, func(locked bool) {
		if locked || !wasOurs {
			done(locked)
			return
		}
		// The previous page in this tab may not have released the lock yet.
		signal := js.Global().Get("AbortSignal").Call("timeout", lockWaitMs)
		p.requestLock(locks, id, map[string]any{"signal": signal}, done)
	})
}

// requestLock requests a run's Web Lock and, if it is granted, stores it as the spare lock. It calls done once, with
// the outcome.
func (p *page) requestLock(locks js.Value, id string, options map[string]any, done func(locked bool)) {
	answered := false
	answer := func(locked bool) {
		if !answered {
			answered = true
			done(locked)
		}
	}
	granted := js.FuncOf(func(_ js.Value, args []js.Value) any {
		if args[0].IsNull() {
			p.guard(func() { answer(false) })
			return nil
		}
		var release js.Value
		executor := js.FuncOf(func(_ js.Value, args []js.Value) any { release = args[0]; return nil })
		held := js.Global().Get("Promise").New(executor)
		executor.Release()
		p.locks.spare = runLock{id, release}
		p.guard(func() { answer(true) })
		return held
	})
	// The promise settles when the lock is released, or when the request fails.
	p.whenSettled(locks.Call("request", autosave.KeyPrefix+id, options, granted), func(js.Value, bool) {
		granted.Release()
		answer(false)
	})
}

// navigationType returns how the page was opened: navigate, reload or back_forward.
func navigationType() string {
	entries := js.Global().Get("performance").Call("getEntriesByType", "navigation")
	if entries.Length() == 0 {
		return ""
	}
	return entries.Index(0).Get("type").String()
}
