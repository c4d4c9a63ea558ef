// Package card chooses the decision that the page shows as a card. It computes no decision itself: view.Decide does, and
// wasm/card/draw puts it into words. Each mode says which events the card may be about, with a Scope.
//
// Read card.go (collecting the decisions), choose.go (which one is shown), and then cells.go (the entries that it points at).
//
//	changed, err := cards.Update() // after the run has moved
//	fmt.Println(cards.Shown().Outcome)
package card
