//go:build js && wasm

package main

import (
	"fmt"
	"hash/crc32"
	"strings"
	"syscall/js"
)

// All iframes in a browser tab share its sessionStorage, even those on different host pages, so each iframe appends its
// own ID to its storage keys. The ID is stored in the iframe's entry in the browser's history.

// iframeID is "" if the page is not in an iframe.
var iframeID = findIframeID()

func isInIframe() bool { return !js.Global().Get("top").Equal(js.Global()) }

// findIframeID returns the ID that this iframe had before Back, Forward or a reload, or else a new one.
func findIframeID() string {
	if !isInIframe() {
		return ""
	}
	if entry, isKnown := readHistoryEntry(); isKnown {
		return entry.Iframe
	}
	if place := describeIframePosition(); place != "" {
		// Reloading the host page may clear the history entry, so derive an ID that will be the same afterwards.
		return fmt.Sprint(".", crc32.ChecksumIEEE([]byte(place+" "+addressOf(js.Global()))))
	}
	return "." + newTabID()
}

// describeIframePosition returns a string that identifies this iframe across reloads. It is the name that player.js or
// Share gave the iframe, or else consists of the iframe's index, the host page's URL and the iframe's id attribute. Without
// such a name, it is "" if the host page is on another origin or is itself in an iframe.
func describeIframePosition() string {
	window := js.Global()
	if name := window.Get("name").String(); strings.HasPrefix(name, "glassraft-player ") {
		return name
	}
	parent := window.Get("parent")
	if !parent.Equal(window.Get("top")) || !window.Get("frameElement").Truthy() {
		return ""
	}
	for i := range parent.Length() {
		if parent.Index(i).Equal(window) {
			page, _, _ := strings.Cut(addressOf(parent), "#")
			return fmt.Sprint(i, " ", page, " ", window.Get("frameElement").Get("id").String())
		}
	}
	return ""
}

func addressOf(window js.Value) string { return window.Get("location").Get("href").String() }
