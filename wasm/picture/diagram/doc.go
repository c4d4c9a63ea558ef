// Package diagram draws a run as a space-time diagram: a line for the client and for each node, and arrows between them.
// The same shapes serve the page and the saved figure. It handles no input, and never moves the history.
//
// A point is a moment on a line, and a mark is what it shows. A cell is a mark for log entries. A note is text beside a mark, and a
// label is text on an arrow. A fold is skipped time, a wall is a cut between two neighbouring lines, and a band shades a line while a
// condition lasts. A row is a line's number, and a strip is a part of a wrapped figure.
//
// A message that leaves within 10 ms starts where raft made it. A figure leaves out what New cluster prepared, except after a reload
// or from a file.
//
// Read record.go, which turns effects into points and arrows, then layout_points.go, which places them, and paint.go.
// diagram.go keeps the record short, and figure.go lays it out for print.
//
//	svg, _ := diagram.Figure{Title: "An election"}.SVG(h)
package diagram
