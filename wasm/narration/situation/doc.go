// Package situation says what holds in a cluster at rest, and suggests one or two moves.
//
// A situation is the first row of a table that fits. Each row checks everything that its words claim. The package doesn't decide
// when a cluster is at rest (wasm/app/session does).
//
// Read table.go, then facts.go and moves.go.
//
//	now := situation.Of(situation.Run{History: h, Frame: frame, Requests: requests, IsQuiet: true})
package situation
