// Package browser finds the browsers for the end-to-end tests, the measurements and the screenshots, and starts Chromium with the
// right flags. If a browser is missing, it installs it where the machine allows that.
//
// It never skips a test: without a browser the tests fail, and the error says what to do. It knows nothing about the page.
// Read browsers.go, path.go, ensure.go and allocator.go. The package driver drives the browsers, and the command in the folder
// ensure prints their paths.
//
//	allocator, stop, err := browser.Allocator(ctx)
//	tab, stopTab := chromedp.NewContext(allocator)
package browser
