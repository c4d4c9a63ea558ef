// Package draw draws the stage: the nodes, the bands, the network, the messages on their way, and the bar below them.
// Package stage decides where the nodes sit. A mode changes what is drawn through ui.StageLook.
//
// Read stage.go first, then nodes.go and messages.go. flights.go works out where each message is, and rows.go does so when the ring is unrolled.
// A band goes through band_layout.go, band_words.go and bands.go.
package draw
