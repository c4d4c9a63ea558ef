// Command ensure prints the path of the Chromium that the end-to-end tests use, or of the browsers that it is asked for:
//
//	go run ./tools/internal/browser/ensure chromium firefox webkit
//
// It installs a missing browser where the machine allows that. If that fails, it prints the reason to standard error and exits
// with status 1.
//
// Read main.go; the work is done by tools/internal/browser.
package main
