// Package draw draws the stops, the decision card, and the lists of voters below it. Package card chooses them, and wasm/picture/table/draw
// frames the card's entries.
//
// Read card.go, then words.go and statements.go (what each check is called), voters.go and stops.go.
package draw
