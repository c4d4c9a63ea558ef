// Package card chooses the decision that the page shows as a card. It computes no decision itself: view.Decide does, and
// wasm/card/draw puts it into words. Each mode says which events the card may be about, with a Scope.
//
// Read card.go (collecting the decisions), choose.go (which one is shown), and then cells.go (the entries that it points at).
//
//	changed, err := cards.Update() // after the run has moved
//	fmt.Println(cards.Shown().Outcome)
//
// # Scopes
//
// The card is about:
//
//   - in free play, the current event, while the run is paused; for a heartbeat or a late message, only after a click on it.
//   - in a lesson, the step's newest decision by the first node that the text names. A step without events keeps the card.
//   - in a challenge, the move's newest refusal, or else its newest decision.
//
// It says "earlier" if the node's role, term, log or voters have changed since.
package card
