//go:build js && wasm

package main

import (
	"syscall/js"

	"glassraft/wasm/app/autosave"
)

// claim is a lock and the function that releases it.
type claim struct {
	run     string
	release js.Value
}

// switchLock makes a run this tab's own. No other tab has its lock: either it was taken when the run was
// requested, or the run is new.
func (p *page) switchLock(id string) {
	s := &p.storage
	if s.run == id {
		return
	}
	if s.release.Truthy() {
		s.release.Invoke()
	}
	s.run, s.release = id, js.Undefined()
	_ = writeStorage("sessionStorage", tabKey, id)
	if s.claim.run == id {
		s.release, s.claim = s.claim.release, claim{}
		return
	}
	if locks := js.Global().Get("navigator").Get("locks"); locks.Truthy() {
		p.requestLock(locks, id, map[string]any{}, func(bool) {
			if s.claim.run == id && s.run == id {
				s.release, s.claim = s.claim.release, claim{}
			}
			p.releaseSpareLock()
		})
	}
}

// releaseSpareLock releases a lock that was taken but not used.
func (p *page) releaseSpareLock() {
	if s := &p.storage; s.claim.release.Truthy() {
		s.claim.release.Invoke()
		s.claim = claim{}
	}
}

// tryLock takes the lock of a run and reports whether it succeeded. In a browser without locks, only a
// reloaded tab can know that no other tab has its run.
func (p *page) tryLock(id string, done func(own bool)) {
	if p.storage.run == id {
		done(true)
		return
	}
	locks := js.Global().Get("navigator").Get("locks")
	reloaded := navigationType() == "reload"
	if !locks.Truthy() {
		done(reloaded && p.storage.run == "")
		return
	}
	p.requestLock(locks, id, map[string]any{"ifAvailable": true}, func(own bool) {
		if own || !reloaded || p.storage.run != "" {
			done(own)
			return
		}
		// The previous page in this tab may not have released the lock yet.
		signal := js.Global().Get("AbortSignal").Call("timeout", lockWaitMs)
		p.requestLock(locks, id, map[string]any{"signal": signal}, done)
	})
}

// requestLock asks for a lock and holds it until claim.release is called.
func (p *page) requestLock(locks js.Value, id string, options map[string]any, done func(own bool)) {
	answered := false
	answer := func(own bool) {
		if !answered {
			answered = true
			done(own)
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
		p.storage.claim = claim{id, release}
		p.guard(func() { answer(true) })
		return held
	})
	// The promise settles when the lock is released, or could not be had.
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
