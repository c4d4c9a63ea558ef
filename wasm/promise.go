//go:build js && wasm

package main

import "syscall/js"

// This file adapts JavaScript's exceptions and promises to Go.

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
