// Package card chooses the decision that the page shows as a card, the counts that it draws as bands, and the stops of a lesson's
// step or a challenge's move. It computes no decision itself: package view does, and wasm/picture/card/draw draws its checks. The stops are
// those of package stop. Each mode says which events count, with a Scope. Nothing here depends on a lesson's words.
//
// Read scope.go, card.go, decided.go, counts.go (free play, and the bands), stops.go and move.go (challenges). The other files are for
// lessons: step.go, quiet.go (a step without stops), focus.go (what the picture is about), returns.go (the tags of nodes that are
// back), asked.go (the command "card") and past.go (the command "show").
//
//	changed, err := cards.Update() // after the run has moved
//	if stops, current := cards.Stops(); current >= 0 {
//		fmt.Println(stops[current].Label)
//	}
//
// # Scopes
//
// The card is about:
//
//   - in free play, the description of the latest stop, or the current event if the user steps by events.
//   - in a lesson, the step's newest stop that has one. A step without events keeps the card and the stops. The command "card" asks
//     for a node's newest decision, however long ago it was.
//   - in a challenge, the description of the move's current stop.
//
// A lesson's card is shown only while its node's role, term, vote, log and voters are as the decision left them. Afterwards, a stop
// shows the card that was asked for.
//
// # The stops of a step
//
// A step has up to StopsMax stops. The least important go first; the last stop and the step's card always stay. A step ends with its
// card's stop, apart from later faults, repairs and violations. It leaves out how a new leader's empty entry spreads, unless that is
// all it has, and it gets a stop for time that passes without news.
//
// # Bands
//
// The picture has at most two bands, and a cluster with one leader and no open count has none. In a past band, a vote counts once it
// is sent, and an entry once it is on disk. Quizzes and the logs of a real cluster have no bands.
package card
