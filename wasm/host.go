//go:build js && wasm

package main

import "syscall/js"

// host has the JavaScript functions that the page provides for this program. web/src/host.js defines them.
var host = js.Global().Get("glassraftHost")
