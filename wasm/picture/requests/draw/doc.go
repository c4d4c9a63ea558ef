// Package draw draws the request strip, which is the row of chips above the picture, and the client with its arrow to
// or from a node. Package requests chooses what to show, and defines the terms.
//
// Read strip.go, then chip.go and client.go.
package draw
