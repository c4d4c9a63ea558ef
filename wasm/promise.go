//go:build js && wasm

package main

import (
	"syscall/js"
	"time"
)

// This file adapts JavaScript's exceptions and promises to Go.

// awaitTimeout is how long await waits for the browser.
const awaitTimeout = 2 * time.Second

// catchException calls do and returns the JavaScript exception that it threw, or undefined.
func catchException(do func()) (thrown js.Value) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case js.Error:
			thrown = r.Value
		case *js.ValueError: // The API, such as localStorage, doesn't exist in this browser.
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
	var onFulfilled, onRejected js.Func
	release := func() { onFulfilled.Release(); onRejected.Release() }
	value := func(args []js.Value) js.Value {
		if len(args) == 0 {
			return js.Undefined()
		}
		return args[0]
	}
	onFulfilled = p.guardedFunc(func(args []js.Value) { release(); done(value(args), true) })
	onRejected = p.guardedFunc(func(args []js.Value) { release(); done(value(args), false) })
	promise.Call("then", onFulfilled, onRejected)
}

// await starts an asynchronous operation, blocks until it calls done, and returns the result. After awaitTimeout, it
// returns the zero value instead. Only the main goroutine may call it: blocking in a callback would deadlock.
func await[T any](start func(done func(T))) (result T) {
	results := make(chan T, 1)
	start(func(value T) {
		select {
		case results <- value:
		default:
		}
	})
	if len(results) > 0 { // Skip the select: browsers compile lazily, and its code would slow down the start.
		return <-results
	}
	select {
	case result = <-results:
	case <-time.After(awaitTimeout):
	}
	return result
}
