// Package card finds the stops of a lesson's step or a challenge's move, chooses the decision that the page shows as a card, and
// words its title. It computes no decision itself: view.Decide does, and wasm/card/draw draws its checks. Each mode says which
// events count, with a Scope.
//
// Read card.go, collect.go (finding the decisions), choose.go (which one is the card), stops.go, story.go, quiet.go, and then title.go and cells.go
// (the entries that a card points at).
//
//	changed, err := cards.Update() // after the run has moved
//	stops, current := cards.Stops()
//	fmt.Println(stops[current].Label, cards.Shown().Outcome)
//
// # Scopes
//
// The card is about:
//
//   - in free play, the current event, while the run is paused.
//   - in a lesson, the step's newest decision by the first node that the text names. A step without events keeps the card and the
//     stops. The command "card" asks for a node's newest decision, however long ago it was.
//   - in a challenge, the move's newest refusal, or else its newest decision.
//
// A card is shown only while its node's role, term, vote, log and voters are as the decision left them. The chosen card always has
// a stop, where it can be seen afterwards. At any other stop, and at the end if no card is asked for, the stop's own card is shown.
package card
