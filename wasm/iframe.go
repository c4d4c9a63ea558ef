//go:build js && wasm

package main

import (
	"fmt"
	"hash/crc32"
	"strings"
	"syscall/js"
)

// All iframes of a tab share its sessionStorage, even those on different pages. So each appends its own ID to its keys.
// The ID is kept in the iframe's entry in the browser's history.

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
	if place := describeIframePosition(); place != "" { // A reload of the page around it may empty the entry.
		return fmt.Sprint(".", crc32.ChecksumIEEE([]byte(place+" "+addressOf(js.Global()))))
	}
	return "." + newTabID()
}

// describeIframePosition returns the page around this iframe, and its position and id there. It returns "" if that page is on another origin,
// unless player.js has put both into the iframe's name.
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
