// Package draw draws the list of stops, the decision card, and the lists of voters below the card. Package card chooses
// the stops and the card, and wasm/picture/table/draw highlights the log entries that the card is about.
//
// A card has one row for each check that a node made for its decision, such as "Log long enough?" (see view.Check).
//
// Read card.go first, then words.go and statements.go (the text of each check), voters.go and stops.go.
package draw
