//go:build js && wasm

package main

import (
	"fmt"
	"syscall/js"

	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/settings"
)

// doErrand carries out a request of the model.
func (p *page) doErrand(request browser.Request) {
	switch e := request.(type) {
	case browser.Copy:
		p.copy(e.Text)
	case browser.SelectText:
		p.selected = e.TestID
	case browser.Download:
		p.offerFile(e.Name, e.Type, bytesOf(e.Bytes))
	case browser.Export:
		p.export(e)
	case browser.DrawQRCode:
		p.task("qr", bytesOf([]byte(e.Text)), js.Undefined(), func(answer js.Value, why string) {
			drawn := app.QRCodeDrawn{Text: e.Text, Error: why}
			if why == "" {
				drawn.Code = string(contentOf(answer))
			}
			p.update(drawn)
		})
	case browser.ChooseFile:
		p.chooseFile()
	case browser.OpenPage:
		p.window.Open(e.Address, "_blank", "noopener,noreferrer")
	case browser.OpenGuide:
		p.window.Open(e.Name+".html", "_blank", "noopener")
	case browser.OpenLicences:
		host.Call("openLicences")
	case browser.OpenNotes:
		p.window.Open("notes.html", "glassraft-notes", "width=560,height=720")
	case browser.SavePicture:
		p.settle(host.Call("savePicture", e.Root, e.Name, e.PNG), func(answer js.Value, done bool) {
			if !done {
				p.update(app.Failed{Text: "The picture could not be made: " + answer.Get("message").String() + ". Please check the connection and reload the page."})
			}
		})
	case browser.FetchFile:
		p.fetch(e)
	case browser.StartSearch:
		p.search(e)
	case browser.StoreRun:
		p.keep(e)
	case browser.LockRun:
		p.hold(e.ID)
	case browser.DeleteRun:
		remove("localStorage", autosave.KeyPrefix+e.ID)
	case browser.ListRuns:
		p.list(func(kept []autosave.Entry) { p.update(app.RunsListed{Entries: kept}) })
	case browser.FetchRun:
		p.fetchKept(e.ID)
	case browser.SaveSettings:
		_ = write("localStorage", settings.Key, e.Value) // Losing the settings does no harm.
	case browser.SaveDraft:
		_ = write("sessionStorage", draftKey, e.Text) // If the text cannot be kept, it is still on the page.
		_ = write("sessionStorage", draftClosedKey, map[bool]string{true: "yes"}[e.Closed])
	case browser.OpenOffline:
		host.Call("showOfflineStatus")
	case browser.DropFragment:
		location := p.window.Location()
		js.Global().Get("history").Call("replaceState", js.Null(), "", location.Pathname()+location.Search())
	default:
		panic(fmt.Sprintf("invariant: the browser cannot carry out %T", request))
	}
}

// copy puts a text on the clipboard. A browser may not have one, or not allow it.
func (p *page) copy(text string) {
	clipboard := js.Global().Get("navigator").Get("clipboard")
	if !clipboard.Truthy() {
		p.update(app.Copied{Text: text})
		return
	}
	p.settle(clipboard.Call("writeText", text), func(_ js.Value, done bool) {
		p.update(app.Copied{Text: text, Done: done})
	})
}

// export lets worker-client.js convert a run into another form, and offers the result as a file.
func (p *page) export(e browser.Export) {
	p.task(e.Kind, bytesOf(e.Saved), js.Undefined(), func(answer js.Value, why string) {
		if why != "" {
			p.update(app.Failed{Text: why})
			return
		}
		p.offerFile(e.Name, e.Type, answer)
	})
}

// task gives a task to the program wasm/worker, by way of worker-client.js. tell, unless it is undefined, is a
// function that hears which part of the task is done. signal may be an AbortSignal that ends the task. If the
// task fails, why is the reason; otherwise it is "".
func (p *page) task(kind string, input, tell any, done func(answer js.Value, why string), signal ...any) {
	p.settle(host.Call("runTask", append([]any{kind, input, tell}, signal...)...), func(answer js.Value, ok bool) {
		if !ok {
			done(js.Undefined(), answer.Get("message").String())
			return
		}
		done(answer, "")
	})
}

func bytesOf(content []byte) js.Value {
	bytes := js.Global().Get("Uint8Array").New(len(content))
	js.CopyBytesToJS(bytes, content)
	return bytes
}

// contentOf returns the bytes of an ArrayBuffer.
func contentOf(buffer js.Value) []byte {
	bytes := js.Global().Get("Uint8Array").New(buffer)
	content := make([]byte, bytes.Length())
	js.CopyBytesToGo(content, bytes)
	return content
}

// offerFile offers the user a file to save.
func (p *page) offerFile(name, kind string, bytes js.Value) {
	blob := js.Global().Get("Blob").New([]any{bytes}, map[string]any{"type": kind})
	host.Call("saveFile", name, blob)
}

// fetch loads a file of the site. The model gets it as app.FileFetched.
func (p *page) fetch(e browser.FetchFile) { p.bring(e, func(f app.FileFetched) { p.update(f) }) }

// bring loads a file of the site, and calls done with it or with the reason why that failed.
func (p *page) bring(e browser.FetchFile, done func(app.FileFetched)) {
	back := func(content []byte, why string) {
		done(app.FileFetched{Path: e.Path, Name: e.Name, Content: content, Error: why})
	}
	p.settle(js.Global().Call("fetch", e.Path), func(response js.Value, ok bool) {
		switch {
		case !ok:
			back(nil, response.Get("message").String())
			return
		case !response.Get("ok").Bool():
			back(nil, fmt.Sprintf("the server answered %d", response.Get("status").Int()))
			return
		}
		p.settle(response.Call("arrayBuffer"), func(buffer js.Value, ok bool) {
			switch {
			case !ok:
				back(nil, buffer.Get("message").String())
			case buffer.Get("byteLength").Int() > script.BytesMax:
				back(nil, "it is larger than a script may be")
			default:
				back(contentOf(buffer), "")
			}
		})
	})
}
