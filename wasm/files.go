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

// addFileListeners opens files that are dropped on the page, and text that is pasted into it.
func (p *page) addFileListeners() {
	// The drop zone is a popover, so that it also covers an open dialog. A drag without a next target has left the page.
	zone := p.querySelector("#drop-zone").Underlying()
	p.on(p.document, "dragover", func(e *event) {
		e.PreventDefault()
		if e.Underlying().Get("dataTransfer").Get("types").Call("includes", "Files").Bool() && !zone.Call("matches", ":popover-open").Bool() {
			zone.Call("showPopover")
		}
	})
	p.on(p.document, "dragleave", func(e *event) {
		if e.Underlying().Get("relatedTarget").IsNull() {
			zone.Call("togglePopover", false)
		}
	})
	p.on(p.document, "drop", func(e *event) {
		e.PreventDefault()
		zone.Call("togglePopover", false)
		p.openFiles(e.Underlying().Get("dataTransfer").Get("files"))
	})
	p.on(p.document, "paste", withTarget(asClipboardEvent, func(e *dom.ClipboardEvent, target *element) {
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

// chooseFile opens the browser's file picker.
func (p *page) chooseFile() {
	if p.fileInput == nil {
		p.fileInput = asInput(wrapElement(p.document.Call("createElement", "input")))
		p.fileInput.SetType("file")
		p.fileInput.Set("multiple", true)
		p.on(p.fileInput.Underlying(), "change", func(*event) { p.openFiles(p.fileInput.Get("files")) })
	}
	p.fileInput.SetValue("") // Otherwise choosing the same file again would fire no change event.
	p.fileInput.Click()
}

// openFiles opens a run, a script or logs. The first bytes of a file tell its kind, and several files can only be logs.
func (p *page) openFiles(files js.Value) {
	switch files.Length() {
	case 0:
		return
	case 1:
	default:
		p.readLogs(files)
		return
	}
	file := files.Index(0)
	p.whenSettled(file.Call("slice", 0, logview.HeadBytes).Call("arrayBuffer"), func(buffer js.Value, ok bool) {
		if ok && logview.IsLog(bytesFromJS(buffer)) {
			p.readLogs(js.ValueOf([]any{file}))
			return
		}
		p.readFile(file)
	})
}

// readFile reads a saved run or a script, and sends it to the model.
func (p *page) readFile(file js.Value) {
	name := file.Get("name").String()
	if file.Get("size").Int() > fileBytesMax {
		p.update(app.Failed{Text: name + " is larger than 64 MB: it is not a Glassraft run"})
		return
	}
	p.whenSettled(file.Call("arrayBuffer"), func(buffer js.Value, ok bool) {
		if !ok {
			p.update(app.Failed{Text: name + " cannot be read"})
			return
		}
		p.update(app.FileOpened{Name: name, Content: bytesFromJS(buffer)})
	})
}
