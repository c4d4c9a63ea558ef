// Package card chooses the decision that the page shows as a card, and words its title. It computes no decision itself:
// view.Decide does, and wasm/card/draw draws its checks. Each mode says which events the card may be about, with a Scope.
//
// Read card.go, collect.go (finding the decisions), choose.go (which one is shown), and then title.go and cells.go (the entries
// that it points at).
//
//	changed, err := cards.Update() // after the run has moved
//	fmt.Println(cards.Shown().Outcome)
//
// # Scopes
//
// The card is about:
//
//   - in free play, the current event, while the run is paused; for a late message or one that changes nothing, only after a click on it.
//   - in a lesson, the step's newest decision by the first node that the text names. A step without events keeps the card.
//     The command "card" asks for a node's newest decision, however long ago it was.
//   - in a challenge, the move's newest refusal, or else its newest decision.
//
// It says "earlier" if the node's role, term, log or voters have changed since.
package card
