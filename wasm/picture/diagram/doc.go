// Package diagram draws a run as a space-time diagram. The client and each node have a horizontal line, on which time
// runs to the right, and messages are arrows between the lines. Distance shows order, not duration.
//
// [Diagram.Draw] returns SVG shapes for the page, and [Figure.SVG] returns an SVG file for print. The package handles
// no input (see package viewer), and never changes the history's position.
//
//	svg, _ := diagram.Figure{Title: "An election"}.SVG(h)
//
// Drawing has three steps, which are also the reading order:
//
//  1. record.go replays events, and turns their effects into a record of points and arrows. diagram.go caches it.
//  2. layout.go and layout_points.go give each point an x coordinate.
//  3. paint.go turns the visible part of the layout into shapes. For print, figure.go and wrap.go first wrap it.
//
// # Terms
//
// Events are identified by their number on the current branch, counted from 1. See also the glossary in wasm/doc.go,
// whose bands and strip are unrelated to those below.
//
//	row      a line's number: 0 for the client, and otherwise the node's ID
//	point    a moment on a line
//	mark     what is drawn at a point, such as a node's new role
//	cell     a mark that shows log entries or a snapshot
//	cause    the event that made a node do something; the resulting message or disk write can come in a later event
//	note     text beside a mark
//	label    text on an arrow
//	routine  describes a heartbeat, an empty append or a reply to one that changes nothing; it is hidden by default
//	fold     a vertical double line that stands for skipped idle time
//	band     shading along a line while a condition lasts, such as "cut off" or "learner"
//	figure   a diagram that is saved as an SVG file
//	strip    a section of a figure; a long figure wraps into strips, as text wraps into lines
package diagram
