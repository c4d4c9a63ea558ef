// Package draw draws the footer, with its buttons and the strip, and the timeline with a lane for each node. Package timeline
// decides which part of the run is in view. A mode changes what is drawn through ui.TimelineLook.
//
// Read footer.go, strip.go and lanes.go.
package draw
