// Package draw draws the strip of requests above the picture, and the client with its arrow. Package requests chooses them.
//
// Read strip.go, then chip.go and client.go.
package draw
