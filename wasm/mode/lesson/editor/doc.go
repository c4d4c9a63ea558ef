// Package editor holds the text of a script while the user edits it. It reports why the text is invalid, offers completions,
// and has the worker check a lesson or a challenge (package lint). Each key only parses the text: the check and the preview
// (package preview) wait for a pause.
//
// The text is saved in the tab with every change, so that a reload brings it back. When the page opens something else, the
// editor closes but keeps a text that the user has changed. It never plays the script (package lesson does).
//
// Read model.go (opening, closing and saving), then buffer.go (the text) and findings.go.
//
//	e, err := editor.Open("glassraft 1\n")
//	e.Type("glassraft 1\ncam", 15)
//	fmt.Println(e.Completions) // campaign
package editor
