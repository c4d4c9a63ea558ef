//go:build js && wasm

package main

import (
	"syscall/js"

	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
)

// runWorkerTask gives a task to the program wasm/worker, by way of worker-client.js. tell, unless it is undefined, is a
// function that hears which part of the task is done. signal may be an AbortSignal that ends the task. If the
// task fails, why is the reason; otherwise it is "".
func (p *page) runWorkerTask(kind string, input, tell any, done func(answer js.Value, why string), signal ...any) {
	p.whenSettled(host.Call("runTask", append([]any{kind, input, tell}, signal...)...), func(answer js.Value, ok bool) {
		if !ok {
			done(js.Undefined(), answer.Get("message").String())
			return
		}
		done(answer, "")
	})
}

// exportRun lets worker-client.js convert a run into another form, and offers the result as a file.
func (p *page) exportRun(e browser.Export) {
	p.runWorkerTask(e.Kind, bytesToJS(e.Saved), js.Undefined(), func(answer js.Value, why string) {
		if why != "" {
			p.update(app.Failed{Text: why})
			return
		}
		p.download(e.Name, e.Type, answer)
	})
}

// startSearch ends the workers of the last search, and starts new ones.
func (p *page) startSearch(work browser.StartSearch) {
	if p.searchController.Truthy() {
		p.searchController.Call("abort")
	}
	p.searchController = js.Global().Get("AbortController").New()
	signal := p.searchController.Get("signal")
	current := func() bool { return !signal.Get("aborted").Bool() } // Messages of an ended worker can still arrive.
	for i, task := range work.Tasks {
		tell := p.guardedFunc(func(args []js.Value) {
			if current() {
				p.update(app.SearchProgress{Worker: i, Run: args[0].Int()})
			}
		})
		p.runWorkerTask("find", bytesToJS(task), tell, func(answer js.Value, why string) {
			tell.Release()
			if !current() {
				return
			}
			result := app.SearchResult{Worker: i, Error: why}
			if why == "" {
				result.Answer = string(bytesFromJS(answer))
			}
			p.update(result)
		}, signal)
	}
}

// logsTask is what the program for long tasks is doing with logs. files is an array, and undefined if it is doing nothing.
type logsTask struct{ files, controller js.Value }

// readLogs lets the program for long tasks read logs. It gets the files and not their content, so that
// they may be of any size. Further logs are added to those of the open report, and to those that are still
// being read: then the program starts again with all of them.
func (p *page) readLogs(files js.Value) {
	all := js.Global().Get("Array").New()
	switch {
	case p.logsTask.files.Truthy():
		p.logsTask.controller.Call("abort")
		all = p.logsTask.files.Call("slice")
	case p.model.Logs.IsOpen():
		all = p.logFiles.Call("slice")
	}
	for i := range files.Length() {
		all.Call("push", files.Index(i))
	}
	p.logsTask.files, p.logsTask.controller = all, js.Global().Get("AbortController").New()
	signal := p.logsTask.controller.Get("signal")
	current := func() bool { return !signal.Get("aborted").Bool() } // Messages of an ended worker can still arrive.
	count := all.Length()
	tell := p.guardedFunc(func(args []js.Value) {
		if current() {
			p.update(app.ReadingLogs{Files: count, Part: args[0].Float()})
		}
	})
	p.update(app.ReadingLogs{Files: count})
	p.runWorkerTask("logs", all, tell, func(answer js.Value, why string) {
		tell.Release()
		if !current() {
			return
		}
		p.logsTask.files = js.Undefined()
		if why != "" {
			p.update(app.LogsRead{Error: why})
			return
		}
		p.logFiles = all
		p.update(app.LogsRead{Answer: bytesFromJS(answer)})
	}, signal)
}
