// Package draw draws the decision card, and the lists of voters below it. Package card chooses the decision. The card's tail and
// its request are part of the stage (wasm/stage/draw), and the frames around its entries part of the logs (wasm/panels/draw).
//
// Read card.go, then words.go and statements.go (what each check is called), and voters.go.
package draw
