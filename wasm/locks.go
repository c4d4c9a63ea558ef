//go:build js && wasm

package main

import (
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/autosave"
)

// A tab holds a Web Lock on its open run, so that other tabs can tell that the run is in use. Web Locks exist only on
// HTTPS and on localhost.

// lockWaitMs is how long the page waits for a lock that this tab has just given up, as in a reload.
const lockWaitMs = 5_000

// runLocks are the Web Locks that this tab holds.
type runLocks struct {
	current   runLock // the lock of the open run
	tentative runLock // the lock of a run that is being opened
	releasing string  // the previous run, until the browser has released its lock
}

// runLock is the Web Lock of a run.
type runLock struct {
	run     string
	release js.Value // the function that releases the lock; undefined if the lock is not held
}

// switchLock records a run as this tab's current run, releases the previous run's lock and acquires the new run's. If
// another tab holds the lock, the request stays queued; meanwhile, autosave detects that tab's writes to the run.
func (p *page) switchLock(id string) {
	held := &p.locks
	if held.current.run == id {
		return
	}
	if held.current.release.Truthy() {
		held.current.release.Invoke()
		held.releasing = held.current.run
	}
	held.current = runLock{run: id}
	_ = writeStorage("sessionStorage", tabKey, id)
	if held.tentative.run == id {
		held.current, held.tentative = held.tentative, runLock{}
		return
	}
	if locks := js.Global().Get("navigator").Get("locks"); locks.Truthy() {
		p.requestLock(locks, id, map[string]any{}, func(bool) {
			if held.tentative.run == id && held.current.run == id {
				held.current, held.tentative = held.tentative, runLock{}
			}
			p.releaseTentativeLock()
		})
	}
}

// unlockWhileCached adds listeners that release the run's lock when the page enters the browser's back/forward cache,
// and claim the run again when the page is restored. Otherwise Safari would release the lock without telling us.
func (p *page) unlockWhileCached() {
	p.on(js.Global(), "pagehide", func(e *event) {
		if held := p.locks.current; e.Underlying().Get("persisted").Truthy() {
			p.locks.current = runLock{}
			if held.release.Truthy() {
				held.release.Invoke()
			}
		}
	})
	p.on(js.Global(), "pageshow", func(e *event) {
		if e.Underlying().Get("persisted").Truthy() {
			p.update(app.PageRestored{})
		}
	})
}

// releaseTentativeLock releases a lock that was acquired for a run that did not become the current one.
func (p *page) releaseTentativeLock() {
	if held := &p.locks; held.tentative.release.Truthy() {
		held.tentative.release.Invoke()
		held.tentative = runLock{}
	}
}

// tryLock tries to acquire a run's lock as the tentative lock, and calls done with the outcome. locked is false only if
// another tab holds the lock, so it is true in a browser without Web Locks.
func (p *page) tryLock(id string, done func(locked bool)) {
	locks := js.Global().Get("navigator").Get("locks")
	if p.locks.current.run == id || !locks.Truthy() {
		done(true)
		return
	}
	isReloaded := navigationType() == "reload" && p.locks.current.run == "" && id == readStorage("sessionStorage", tabKey)
	wasOurs := isReloaded || id == p.locks.releasing
	p.requestLock(locks, id, map[string]any{"ifAvailable": true}, func(locked bool) {
		if locked || !wasOurs {
			done(locked)
			return
		}
		// The browser may not have released this tab's own lock yet.
		signal := js.Global().Get("AbortSignal").Call("timeout", lockWaitMs)
		p.requestLock(locks, id, map[string]any{"signal": signal}, done)
	})
}

// requestLock requests a run's Web Lock and, if it is granted, stores it as the tentative lock. It calls done once,
// with the outcome.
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
		p.locks.tentative = runLock{id, release}
		p.guard(func() { answer(true) })
		return held
	})
	// The promise settles when the lock is released, or when the request fails.
	p.whenSettled(locks.Call("request", autosave.KeyPrefix+id, options, granted), func(reason js.Value, ok bool) {
		granted.Release()
		if p.locks.releasing == id {
			p.locks.releasing = ""
		}
		if !ok { // Any error but a timeout means that locks aren't allowed here, so carry on as if we had the lock.
			answer(reason.Get("name").String() != "TimeoutError")
		}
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
