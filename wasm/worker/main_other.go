//go:build !(js && wasm)

package main

import (
	"fmt"
	"os"
)

// main only explains that the program needs a browser.
func main() {
	fmt.Fprintln(os.Stderr, "worker: this program runs in a browser; play -h says how a run is exported here")
	os.Exit(2)
}
