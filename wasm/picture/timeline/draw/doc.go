// Package draw draws the footer, with its buttons and the strip. A mode changes what is drawn through ui.TimelineLook.
//
// Read footer.go and strip.go.
package draw
