// Command web measures the page in a headless Chromium: how soon the first picture
// appears, how long the page takes to react to an input, how evenly it draws, and how
// much memory a long run needs.
//
//	go run ./tools/bench/web
//	go run ./tools/bench/web -only "25 nodes"
//	go run ./tools/bench/web -only link
//	go run ./tools/bench/web -only clients
//	go run ./tools/bench/web -only Share
//	go run ./tools/bench/web -against HEAD~3
//
// It only prints numbers, because they differ between machines; nothing here is a test.
// It measures the page as it ships and controls it by ordinary events.
//
// Read measure.go for what is measured (JavaScript that runs in the page), scripts.go
// for the functions that it uses, main.go for how, and compare.go for comparisons with another
// commit. For a profile, use the browser's
// developer tools.
package main
