//go:build js && wasm

package main

import (
	"syscall/js"

	"honnef.co/go/js/dom/v2"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/filekind"
)

// fileBytesMax is the largest saved run or script that can be opened. Logs may be of any size.
const fileBytesMax = 64 << 20

// addFileListeners opens files that are dropped on the page, and text that is pasted into it.
func (p *page) addFileListeners() {
	// The drop zone is a popover, so that it also covers an open dialog.
	zone := p.querySelector("#drop-zone").Underlying()
	p.on(p.document, "dragover", func(e *event) {
		e.PreventDefault()
		if e.Underlying().Get("dataTransfer").Get("types").Call("includes", "Files").Bool() && !zone.Call("matches", ":popover-open").Bool() {
			zone.Call("showPopover")
		}
	})
	p.on(p.document, "dragleave", func(e *event) {
		// Without a relatedTarget, the drag has left the page.
		if e.Underlying().Get("relatedTarget").IsNull() {
			zone.Call("togglePopover", false)
		}
	})
	p.on(p.document, "drop", func(e *event) {
		e.PreventDefault()
		zone.Call("togglePopover", false)
		p.openFiles(e.Underlying().Get("dataTransfer"), filekind.Dropped)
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
		p.openPasted(text)
	}))
}

// openPasted opens a text from the clipboard.
func (p *page) openPasted(text string) {
	kind := filekind.Of("", []byte(text[:min(len(text), filekind.HeadBytes)]))
	pasted := fileBatch{asFiles(say.Text("pasted text"), text), []filekind.File{{Kind: kind}}, filekind.Pasted}
	if p.useOf(pasted) == filekind.Open {
		p.update(app.FileOpened{Name: "pasted", Content: []byte(text)})
		return
	}
	p.useFiles(pasted)
}

// asFiles returns a JavaScript array that holds one File with the given name and content.
func asFiles(name, text string) js.Value {
	return js.ValueOf([]any{js.Global().Get("File").New([]any{text}, name)})
}

// chooseFile opens the browser's file picker. kind is the Kind of a browser.ChooseFile request.
func (p *page) chooseFile(kind string) {
	if p.fileInput == nil {
		p.fileInput = asInput(wrapElement(p.document.Call("createElement", "input")))
		p.fileInput.SetType("file")
		p.fileInput.Set("multiple", true)
		p.on(p.fileInput.Underlying(), "change", func(*event) { p.openFiles(p.fileInput.Get("files"), p.pickerOrigin) })
	}
	switch kind {
	case browser.ChooseChallenges:
		p.pickerOrigin = filekind.PickedAsChallenge
	case browser.ChooseClass:
		p.pickerOrigin = filekind.PickedAsClass
	default:
		p.pickerOrigin = filekind.Dropped
	}
	p.fileInput.Set("webkitdirectory", kind == browser.ChooseFolder)
	p.fileInput.SetValue("") // Otherwise choosing the same file again would fire no change event.
	p.fileInput.Click()
}

// fileBatch holds files that were dropped, picked or pasted together.
type fileBatch struct {
	files  js.Value        // an array of Files
	known  []filekind.File // the names and kinds of the files identified so far, in the same order
	origin filekind.Origin
}

// openFiles opens dropped or picked files. source is the drop's DataTransfer or the file picker's FileList.
func (p *page) openFiles(source js.Value, origin filekind.Origin) {
	p.whenSettled(host.Call("listFiles", source), func(files js.Value, ok bool) {
		if !ok {
			p.update(app.Failed{Text: say.Text("The folder cannot be read.")})
		} else if files.Length() > 0 {
			p.identifyFiles(fileBatch{files: files, origin: origin})
		}
	})
}

// identifyFiles detects each file's kind from its first bytes, one file at a time, and then calls useFiles. It skips
// the remaining files once their kinds can no longer affect what useFiles does.
func (p *page) identifyFiles(b fileBatch) {
	foundResults := len(b.known) > 0 && b.known[len(b.known)-1].Kind == filekind.Results
	isDecided := foundResults || b.origin != filekind.Dropped || p.model.Grades.IsOpen()
	if isDecided || len(b.known) == b.files.Length() {
		p.useFiles(b)
		return
	}
	file := b.files.Index(len(b.known))
	p.whenSettled(file.Call("slice", 0, filekind.HeadBytes).Call("arrayBuffer"), func(buffer js.Value, ok bool) {
		var head []byte
		if ok { // Ignore errors here: they are reported when the file is read in full.
			head = bytesFromJS(buffer)
		}
		name := file.Get("name").String()
		b.known = append(b.known, filekind.File{Name: name, Kind: filekind.Of(name, head)})
		p.identifyFiles(b)
	})
}

func (p *page) useOf(b fileBatch) filekind.Use {
	return filekind.UseOf(b.known, b.origin, p.model.Grades.IsOpen())
}

// useFiles opens the files as a run, as etcd logs or for grading, depending on their kinds and origin.
func (p *page) useFiles(b fileBatch) {
	switch p.useOf(b) {
	case filekind.Open:
		p.readFile(b.files.Index(0))
	case filekind.ReadLogs:
		p.readLogs(b.files)
	case filekind.Grade:
		p.grade("results", b.files)
	case filekind.GradeAgainst:
		p.grade("challenges", b.files)
	case filekind.GradeClass:
		p.grade("class", b.files.Call("slice", 0, 1))
	case filekind.Unpack:
		p.identifyArchives(b)
	}
}

// identifyArchives asks the worker what kind of files each zip archive contains, and then calls useFiles again.
func (p *page) identifyArchives(b fileBatch) {
	var archives []any
	var unknown []*filekind.File
	for i := range b.known {
		if b.known[i].Kind == filekind.Zip {
			archives, unknown = append(archives, b.files.Index(i)), append(unknown, &b.known[i])
		}
	}
	p.update(app.Unpacking{})
	p.runWorkerTask("archives", archives, js.Undefined(), func(kinds js.Value, errText string) {
		p.update(app.Unpacking{Done: true})
		if errText != "" {
			p.update(app.Failed{Text: errText})
			return
		}
		for i, kind := range bytesFromJS(kinds) {
			unknown[i].Kind = filekind.Kind(kind)
		}
		p.useFiles(b)
	})
}

// readFile reads a saved run or a script, and sends it to the model.
func (p *page) readFile(file js.Value) {
	name := file.Get("name").String()
	if file.Get("size").Int() > fileBytesMax {
		p.update(app.Failed{Text: say.Fill("{file} is larger than 64 MB: it is not a Glassraft run", say.Verbatim(name))})
		return
	}
	p.whenSettled(file.Call("arrayBuffer"), func(buffer js.Value, ok bool) {
		if !ok {
			p.update(app.Failed{Text: say.Fill("{file} cannot be read", say.Verbatim(name))})
			return
		}
		p.update(app.FileOpened{Name: name, Content: bytesFromJS(buffer)})
	})
}
