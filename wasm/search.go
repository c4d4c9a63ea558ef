//go:build js && wasm

package main

import (
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
)

// search ends the workers of the last search, and starts new ones.
func (p *page) search(work browser.StartSearch) {
	if p.searchers.Truthy() {
		p.searchers.Call("abort")
	}
	p.searchers = js.Global().Get("AbortController").New()
	signal := p.searchers.Get("signal")
	current := func() bool { return !signal.Get("aborted").Bool() } // Messages of an ended worker can still arrive.
	for i, task := range work.Tasks {
		tell := p.callback(func(args []js.Value) {
			if current() {
				p.update(app.SearchProgress{Worker: i, Run: args[0].Int()})
			}
		})
		p.task("find", bytesOf(task), tell, func(answer js.Value, why string) {
			tell.Release()
			if !current() {
				return
			}
			result := app.SearchResult{Worker: i, Error: why}
			if why == "" {
				result.Answer = string(contentOf(answer))
			}
			p.update(result)
		}, signal)
	}
}
