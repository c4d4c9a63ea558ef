//go:build js && wasm

package main

import (
	"syscall/js"

	"honnef.co/go/js/dom/v2"

	"glassraft/wasm/app"
	"glassraft/wasm/app/logview"
)

// fileBytesMax is the largest saved run or script that can be opened. Logs may be of any size.
const fileBytesMax = 64 << 20

// listenFiles opens files that are dropped on the page, and text that is pasted into it.
func (p *page) listenFiles() {
	p.on(p.document, "dragover", func(e dom.Event) { e.PreventDefault() })
	p.on(p.document, "drop", func(e dom.Event) {
		e.PreventDefault()
		p.open(e.Underlying().Get("dataTransfer").Get("files"))
	})
	p.on(p.document, "paste", typed(func(e *dom.ClipboardEvent, target *element) {
		if isTextField(target) {
			return
		}
		text := e.ClipboardData().GetData("text/plain")
		if text == "" {
			return
		}
		e.PreventDefault()
		if logview.IsLog([]byte(text[:min(len(text), logview.HeadBytes)])) {
			p.readLogs(js.ValueOf([]any{js.Global().Get("File").New([]any{text}, "pasted text")}))
			return
		}
		p.update(app.FileOpened{Name: "pasted", Content: []byte(text)})
	}))
}

// chooseFile opens the browser's dialog for files.
func (p *page) chooseFile() {
	if p.chooser == nil {
		p.chooser = control(elementOf(p.document.Underlying().Call("createElement", "input")))
		p.chooser.SetType("file")
		p.chooser.Set("multiple", true)
		p.on(p.chooser, "change", func(dom.Event) { p.open(p.chooser.Get("files")) })
	}
	p.chooser.SetValue("") // The same file may be chosen again.
	p.chooser.Click()
}

// open opens a run, a script or logs. The beginning of a file tells what it is, and several files can only be logs.
func (p *page) open(files js.Value) {
	switch files.Length() {
	case 0:
		return
	case 1:
	default:
		p.readLogs(files)
		return
	}
	file := files.Index(0)
	p.settle(file.Call("slice", 0, logview.HeadBytes).Call("arrayBuffer"), func(buffer js.Value, ok bool) {
		if ok && logview.IsLog(contentOf(buffer)) {
			p.readLogs(js.ValueOf([]any{file}))
			return
		}
		p.read(file)
	})
}

// read reads a file and opens it.
func (p *page) read(file js.Value) {
	name := file.Get("name").String()
	if file.Get("size").Int() > fileBytesMax {
		p.update(app.Failed{Text: name + " is larger than 64 MB: it is not a Glassraft run"})
		return
	}
	p.settle(file.Call("arrayBuffer"), func(buffer js.Value, ok bool) {
		if !ok {
			p.update(app.Failed{Text: name + " cannot be read"})
			return
		}
		p.update(app.FileOpened{Name: name, Content: contentOf(buffer)})
	})
}

// reading is what the program for long tasks is doing with logs. files is an array, and undefined if it is doing nothing.
type reading struct{ files, controller js.Value }

// readLogs lets the program for long tasks read logs. It gets the files and not their content, so that
// they may be of any size. Further logs are added to those of the open report, and to those that are still
// being read: then the program starts again with all of them.
func (p *page) readLogs(files js.Value) {
	all := js.Global().Get("Array").New()
	switch {
	case p.reading.files.Truthy():
		p.reading.controller.Call("abort")
		all = p.reading.files.Call("slice")
	case p.model.Logs.IsOpen():
		all = p.logs.Call("slice")
	}
	for i := range files.Length() {
		all.Call("push", files.Index(i))
	}
	p.reading.files, p.reading.controller = all, js.Global().Get("AbortController").New()
	signal := p.reading.controller.Get("signal")
	current := func() bool { return !signal.Get("aborted").Bool() } // Messages of an ended worker can still arrive.
	count := all.Length()
	tell := p.callback(func(args []js.Value) {
		if current() {
			p.update(app.ReadingLogs{Files: count, Part: args[0].Float()})
		}
	})
	p.update(app.ReadingLogs{Files: count})
	p.task("logs", all, tell, func(answer js.Value, why string) {
		tell.Release()
		if !current() {
			return
		}
		p.reading.files = js.Undefined()
		if why != "" {
			p.update(app.LogsRead{Error: why})
			return
		}
		p.logs = all
		p.update(app.LogsRead{Answer: contentOf(answer)})
	}, signal)
}
