//go:build js && wasm

package main

import "syscall/js"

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
