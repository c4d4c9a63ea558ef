// Command program runs all measurements of package bench and prints the results.
// tools/bench/run compiles it for js/wasm and starts it in a browser.
//
// Read main.go.
package main
