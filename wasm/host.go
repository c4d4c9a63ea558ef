//go:build js && wasm

package main

import "syscall/js"

// host has the JavaScript functions that the page provides for this program. web/src/host.js defines them.
var host = js.Global().Get("glassraftHost")

// applyPatch has patch.js apply a patch to the DOM.
func applyPatch(patch []byte) error {
	thrown := catchException(func() { host.Call("applyPatch", string(patch)) })
	if thrown.IsUndefined() {
		return nil
	}
	return js.Error{Value: thrown}
}

// bytesToJS copies bytes into a new Uint8Array.
func bytesToJS(content []byte) js.Value {
	bytes := js.Global().Get("Uint8Array").New(len(content))
	js.CopyBytesToJS(bytes, content)
	return bytes
}

// bytesFromJS copies the bytes of an ArrayBuffer.
func bytesFromJS(buffer js.Value) []byte {
	bytes := js.Global().Get("Uint8Array").New(buffer)
	content := make([]byte, bytes.Length())
	js.CopyBytesToGo(content, bytes)
	return content
}
