//go:build !(js && wasm)

package main

import (
	"fmt"
	"os"
)

// main runs the task that worker/task.js has set as glassraftTask: { kind, input }. It adds either content, a
// Uint8Array, or error, a string.
func main() {
	fmt.Fprintln(os.Stderr, "worker: this program runs in a browser; play -h says how a run is exported here")
	os.Exit(2)
}
