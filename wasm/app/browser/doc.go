// Package browser is the page's view of the browser: what it knows about the window, and the requests that only the browser can
// carry out, such as copying a text or writing to the storage.
//
// It never touches the browser. Package wasm takes the requests after each message, and brings the answers back as messages
// of package app.
//
//	window.Send(browser.Copy{Text: link})
//	for _, request := range window.TakeRequests() { ... }
package browser
