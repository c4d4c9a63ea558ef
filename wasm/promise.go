//go:build js && wasm

package main

import (
	"syscall/js"
	"time"
)

// The browser answers at once, by throwing an exception, or later through a promise.

// awaitTimeout limits how long the page waits for an answer before it continues without one.
const awaitTimeout = 2 * time.Second

// catchException calls do and returns the exception that it threw, or undefined.
func catchException(do func()) (thrown js.Value) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case js.Error:
			thrown = r.Value
		case *js.ValueError: // the browser does not have this storage at all
			thrown = js.Global().Get("Error").New(r.Error())
		default:
			panic(r)
		}
	}()
	do()
	return js.Undefined()
}

// whenSettled calls done when a promise is fulfilled or rejected.
func (p *page) whenSettled(promise js.Value, done func(value js.Value, ok bool)) {
	var kept, broken js.Func
	release := func() { kept.Release(); broken.Release() }
	value := func(args []js.Value) js.Value {
		if len(args) == 0 {
			return js.Undefined()
		}
		return args[0]
	}
	kept = p.guardedFunc(func(args []js.Value) { release(); done(value(args), true) })
	broken = p.guardedFunc(func(args []js.Value) { release(); done(value(args), false) })
	promise.Call("then", kept, broken)
}

// await blocks until ask has an answer, and returns it. After awaitTimeout, it returns the
// zero value instead. Only the program's first goroutine may wait.
func await[T any](ask func(done func(T))) (answer T) {
	answered := make(chan T, 1)
	ask(func(a T) {
		select {
		case answered <- a:
		default:
		}
	})
	if len(answered) > 0 { // Browsers compile a function at its first call, and select and timers need many.
		return <-answered
	}
	select {
	case answer = <-answered:
	case <-time.After(awaitTimeout):
	}
	return answer
}
