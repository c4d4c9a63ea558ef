//go:build js && wasm

package main

import (
	"errors"
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/transaction"
)

// A panic in a callback would end the program, and with it everything on the page. So
// guard wraps each callback, the model's changes are all or nothing (app.Model.Whole), and
// scene.Screen looks after the picture.

// guardedFunc returns a function for the browser to call. A fault ends only that call.
func (p *page) guardedFunc(do func(args []js.Value)) js.Func {
	return js.FuncOf(func(_ js.Value, args []js.Value) any {
		p.guard(func() { do(args) })
		return nil
	})
}

// guard calls do. If do panics, guard reports that on the console and on the page.
func (p *page) guard(do func()) {
	defer func() {
		fault := transaction.Recovered(recover())
		if fault == nil {
			return
		}
		logError(fault)
		// A fault that every picture causes must not request the next picture.
		if text := fault.Error(); text != p.lastPanic {
			p.update(app.DrawFailed{})
			p.lastPanic = text
		}
	}()
	do()
}

// reportIfPanic reports an error of the model if it comes from a panic.
func (p *page) reportIfPanic(err error) {
	if fault := (*transaction.Panic)(nil); errors.As(err, &fault) {
		logError(fault)
		p.requestFrame()
	}
}

// logError writes a fault to the console, for developers.
func logError(fault error) {
	text := "glassraft: " + fault.Error()
	if caught := (*transaction.Panic)(nil); errors.As(fault, &caught) {
		text += "\n" + caught.Stack
	}
	js.Global().Get("console").Call("error", text)
}
