// Package draw draws the footer, with its buttons and the strip. A mode changes what is drawn through ui.TimelineLook.
//
// The glossary in wasm/doc.go defines strip, branch, stop, story and wall. On the strip, a notch is a circle that marks
// an item of the story, and a hook is a bent arrow that marks a fork, where another branch begins.
//
// The lane is a chart on the strip, with a dot for each answer to a simulated client (answers.go) and a gap for each
// outage (outages.go).
//
// Read footer.go, strip.go and lane.go first.
package draw
