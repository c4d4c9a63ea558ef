// Package requests chooses which client requests to show in the request strip, the row of chips above the picture. It
// also decides when to draw an arrow between the client and a node.
//
// The requests' outcomes come from check.Status, and wasm/picture/requests/draw does the drawing. Read focus.go,
// strip.go (which requests get a chip) and words.go (the chips' texts).
//
//	focus := requests.FocusOf(session, cards)
//	chips := requests.Chips(session, focus)
//
// # Terms
//
//	focus    the request that the current stop, lesson step or event is about; its chip is called the subject
//	attempt  one sending of a request; a retry is another attempt at the same request
//
// Other terms are in the glossary in wasm/doc.go.
package requests
