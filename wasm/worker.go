//go:build js && wasm

package main

import (
	"strconv"
	"syscall/js"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
)

// runWorkerTask runs a task in wasm/worker, through worker-client.js. onProgress is a function that receives the task's
// progress, or undefined. signal is an optional AbortSignal that cancels the task. done gets the result, or an error
// message that is not "".
func (p *page) runWorkerTask(
	kind string,
	input, onProgress any,
	done func(result js.Value, errText string),
	signal ...any,
) {
	p.whenSettled(host.Call("runTask", append([]any{kind, input, onProgress}, signal...)...), func(result js.Value, ok bool) {
		if !ok {
			done(js.Undefined(), result.Get("message").String())
			return
		}
		done(result, "")
	})
}

// exportRun has the worker convert a run into another format, and downloads the result.
func (p *page) exportRun(e browser.Export) {
	p.runWorkerTask(e.Kind, bytesToJS(e.Saved), js.Undefined(), func(answer js.Value, errText string) {
		if errText != "" {
			p.update(app.Failed{Text: errText})
			return
		}
		p.download(e.Name, e.Type, answer)
	})
}

// startSearch cancels the workers of the previous search, and starts one for each task.
func (p *page) startSearch(request browser.StartSearch) {
	if p.searchController.Truthy() {
		p.searchController.Call("abort")
	}
	p.searchController = js.Global().Get("AbortController").New()
	signal := p.searchController.Get("signal")
	current := func() bool { return !signal.Get("aborted").Bool() } // Messages from a cancelled worker can still arrive.
	for i, task := range request.Tasks {
		onProgress := p.guardedFunc(func(args []js.Value) {
			if current() {
				p.update(app.SearchProgress{Worker: i, Run: args[0].Int()})
			}
		})
		p.runWorkerTask("find", bytesToJS(task), onProgress, func(answer js.Value, errText string) {
			onProgress.Release()
			if !current() {
				return
			}
			result := app.SearchResult{Worker: i, Error: errText}
			if errText == "" {
				result.Answer = string(bytesFromJS(answer))
			}
			p.update(result)
		}, signal)
	}
}

// findLosingMove implements browser.FindLosingMove. Unless the player has asked for the search, it runs only if the
// worker program needs no download, and shows no error if it fails.
func (p *page) findLosingMove(e browser.FindLosingMove) {
	if p.losingMoveController.Truthy() {
		p.losingMoveController.Call("abort")
	}
	if e.Result == "" {
		return
	}
	p.losingMoveController = js.Global().Get("AbortController").New()
	signal := p.losingMoveController.Get("signal")
	done := func(answer js.Value, errText string) {
		if signal.Get("aborted").Bool() {
			return
		}
		found := app.LosingMoveFound{Result: e.Result}
		if errText == "" {
			found.Move, _ = strconv.Atoi(string(bytesFromJS(answer)))
		} else if e.IsAsked {
			found.DidNotRun = true
			p.update(app.Failed{Text: errText})
		}
		p.update(found)
	}
	p.whenSettled(host.Call("hasTaskProgram"), func(has js.Value, ok bool) {
		if e.IsAsked || ok && has.Bool() {
			p.runWorkerTask("losing-move", bytesToJS([]byte(e.Result)), js.Undefined(), done, signal)
		} else {
			p.update(app.LosingMoveFound{Result: e.Result, DidNotRun: true})
		}
	})
}

// checkTimeMaxMs is the timeout of checkDraft. Without it, checking some scripts would take hours.
const checkTimeMaxMs = 60_000

// checkDraft cancels the previous check and, unless text is "", has the worker lint that lesson or challenge.
func (p *page) checkDraft(text string) {
	if p.checkController.Truthy() {
		p.checkController.Call("abort")
	}
	if text == "" {
		return
	}
	aborter := js.Global().Get("AbortController").New()
	p.checkController = aborter
	finish := func(answer []byte, errText say.Text) {
		if !aborter.Get("signal").Get("aborted").Bool() {
			aborter.Call("abort")
			p.update(app.DraftChecked{Text: text, Answer: answer, Error: errText})
		}
	}
	timer := p.window.SetTimeout(func() {
		p.guard(func() {
			finish(nil, "The check takes too long. Shorten the runs, or check the file with glassraft play -lesson -no-style.")
		})
	}, checkTimeMaxMs)
	p.runWorkerTask("lint", bytesToJS([]byte(text)), js.Undefined(), func(answer js.Value, errText string) {
		p.window.ClearTimeout(timer)
		if errText != "" {
			finish(nil, errText)
			return
		}
		finish(bytesFromJS(answer), "")
	}, aborter.Get("signal"))
}

// grade has the worker grade homework. kind says what the files are: the students' "results", or the teacher's
// "challenges", "class" roster or "settings". If Grades.KeepsResults is true, files from earlier calls are used too.
func (p *page) grade(kind string, files js.Value) {
	if !p.model.Grades.KeepsResults() {
		host.Call("forgetResults", false)
	}
	p.update(app.Grading{})
	onProgress := p.guardedFunc(func(args []js.Value) {
		if fraction := args[0].Float(); fraction > 0 && p.model.Grades.Busy {
			p.update(app.Grading{Fraction: fraction})
		}
	})
	p.whenSettled(host.Call("gradeFiles", kind, files, onProgress), func(answer js.Value, ok bool) {
		onProgress.Release()
		switch {
		case !ok:
			p.update(app.Graded{Error: answer.Get("message").String()})
		case answer.Truthy():
			p.update(app.Graded{Answer: bytesFromJS(answer)})
		}
	})
}

// logsTask tracks the worker while it reads logs. files is an array of the files, or undefined if no task is running.
// controller is the task's AbortController.
type logsTask struct{ files, controller js.Value }

// readLogs has the worker read etcd logs. The worker gets the files rather than their content, so they may be of any
// size. New logs are added to those of the open report or of the running task, and the worker starts again with all of
// them.
func (p *page) readLogs(files js.Value) {
	all := js.Global().Get("Array").New()
	switch {
	case p.logsTask.files.Truthy():
		p.logsTask.controller.Call("abort")
		all = p.logsTask.files.Call("slice")
	case p.model.LogView.IsOpen():
		all = p.logFiles.Call("slice")
	}
	for i := range files.Length() {
		all.Call("push", files.Index(i))
	}
	p.logsTask.files, p.logsTask.controller = all, js.Global().Get("AbortController").New()
	signal := p.logsTask.controller.Get("signal")
	current := func() bool { return !signal.Get("aborted").Bool() } // Messages from a cancelled worker can still arrive.
	count := all.Length()
	onProgress := p.guardedFunc(func(args []js.Value) {
		if current() {
			p.update(app.ReadingLogs{Files: count, Fraction: args[0].Float()})
		}
	})
	p.update(app.ReadingLogs{Files: count})
	p.runWorkerTask("logs", all, onProgress, func(answer js.Value, errText string) {
		onProgress.Release()
		if !current() {
			return
		}
		p.logsTask.files = js.Undefined()
		if errText != "" {
			p.update(app.LogsRead{Error: errText})
			return
		}
		p.logFiles = all
		p.update(app.LogsRead{Answer: bytesFromJS(answer)})
	}, signal)
}
