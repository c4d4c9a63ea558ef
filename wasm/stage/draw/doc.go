// Package draw draws the stage: the nodes, the network, the messages on their way, and the bar below them.
// Package stage decides where the nodes sit. A mode changes what is drawn through ui.StageLook.
//
// Read stage.go first, then nodes.go and messages.go. flights.go works out where each message is, and rows.go does so when the ring is unrolled.
// decided.go ties the decision card to the stage.
package draw
