// Command run runs the measurements natively and then in a headless Chromium, and prints the results as they come.
//
// Read run.go (the report), then browser.go.
package main
