// Package requests chooses the chips of the strip above the picture, and says when the client talks to a node.
//
// It has no rule for outcomes: those come from check.Status, like the story's. It does not draw (wasm/picture/requests/draw does).
//
// Read focus.go (the request that the moment is about), strip.go (which requests get a chip) and words.go.
//
//	focus := requests.FocusOf(session, cards)
//	chips := requests.Chips(session, focus)
package requests
