//go:build js && wasm

package main

import (
	"errors"
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/transaction"
)

// A panic in a callback would end the program and freeze the page. So guard wraps each callback,
// the model changes in transactions (app.Model.Atomically), and scene.Screen recovers from panics in drawing.

// guardedFunc returns a callback for JavaScript that recovers and reports any panic.
func (p *page) guardedFunc(do func(args []js.Value)) js.Func {
	return js.FuncOf(func(_ js.Value, args []js.Value) any {
		p.guard(func() { do(args) })
		return nil
	})
}

// guard calls do. If do panics, guard recovers and reports the panic on the console and on the page.
func (p *page) guard(do func()) {
	defer func() {
		cause := transaction.Recovered(recover())
		if cause == nil {
			return
		}
		logError(cause)
		// A panic that repeats in every animation frame must not keep requesting frames.
		if text := cause.Error(); text != p.lastPanic {
			p.update(app.DrawFailed{})
			p.lastPanic = text
		}
	}()
	do()
}

// reportIfPanic logs an error of the model if it comes from a recovered panic, and redraws the page.
func (p *page) reportIfPanic(err error) {
	if cause, is := errors.AsType[*transaction.Panic](err); is {
		logError(cause)
		p.requestFrame()
	}
}

// logError writes an error to the console, with the stack if it comes from a panic.
func logError(err error) {
	text := "glassraft: " + err.Error()
	if caught, is := errors.AsType[*transaction.Panic](err); is {
		text += "\n" + caught.Stack
	}
	js.Global().Get("console").Call("error", text)
}
