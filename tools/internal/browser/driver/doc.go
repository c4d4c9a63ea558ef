// Package driver drives a tab of Chromium, Firefox or WebKit: it opens pages, evaluates expressions, and moves the mouse.
//
// Each browser has its own protocol: chromedp for Chromium, WebDriver BiDi for Firefox, and WebDriver over HTTP for WebKit. The
// interface Tab hides them. Mouse events and keys use chromedp's types and constants in every browser. The package knows nothing
// about the page, and tools/internal/browser finds and installs the browsers.
//
// Read driver.go, then the browser's own file: chromium.go, firefox.go or webkit.go.
//
//	b, err := driver.Start(ctx, browser.Firefox)
//	tab, err := b.Open(ctx)
//	err = tab.Navigate("http://127.0.0.1:8080/")
//	title, err := tab.Evaluate("document.title") // JSON
package driver
