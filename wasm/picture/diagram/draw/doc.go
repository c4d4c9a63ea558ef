// Package draw puts the diagram of messages on the page, with the switch that shows it. Package diagram makes its shapes.
//
// Read diagram.go.
package draw
