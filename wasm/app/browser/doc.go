// Package browser describes the browser window to the model, and queues the requests that only the browser can carry
// out, such as copying to the clipboard or saving a run.
//
// It makes no browser calls itself. After each app.Model.Update, package wasm carries out the queued requests, and
// passes the answers back to the model as messages, such as app.Copied.
//
//	window.Send(browser.Copy{Text: link})
//	for _, request := range window.TakeRequests() { ... }
package browser
