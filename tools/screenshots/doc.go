// Command screenshots takes pictures of the page at interesting moments, in light and
// dark colours, at 390, 1280, 1440 and 1920 px, for people to look at:
//
//	go run ./tools/screenshots [-o .build/screenshots] [NAME ...]
//
// With -docs, it replaces the files in docs/pictures instead; make pictures does that.
//
// It builds the site, serves it on a free port and drives a headless Chromium. It
// doesn't compare pictures. Read scenarios.go for the list of names, main.go for how
// the pictures are taken, and animation.go for the film.
package main
