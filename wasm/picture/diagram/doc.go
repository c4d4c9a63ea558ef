// Package diagram draws a run as a space-time diagram: a line for the client and for each node, and arrows between them.
// The same shapes serve the page and the saved figure. It handles no input, and never moves the history.
//
// Read record.go, which folds effects into points and arrows, then layout.go, which places them, and paint.go.
// diagram.go keeps the record short.
//
//	svg, _ := new(diagram.Diagram).Figure(h, diagram.View{}, "An election")
package diagram
