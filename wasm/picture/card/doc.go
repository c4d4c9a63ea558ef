// Package card chooses three things for the page to show: the decision on the card, the counts that are drawn as bands,
// and the list of stops in a lesson's step or a challenge's move. Package view computes the decisions, package stop
// finds the stops, and wasm/picture/card/draw draws the card and the list. The choice never depends on a lesson's text.
//
//	changed, err := cards.Update() // after the run has moved
//	if stops, current := cards.Stops(); current >= 0 {
//		fmt.Println(stops[current].Label)
//	}
//
// # Terms
//
// The glossary in wasm/doc.go defines card, band, step, move and playback. Package narration defines decision, count
// and marks.
//
//	scope        the events that the card and the stops are about; each mode supplies one (see [Scope])
//	description  a stop's caption, card and marks (see narration.Description)
//	asked card   the decision that a lesson requests with the "card" command; also called the chosen card
//	focus        what a lesson's picture emphasises: a card or a count, and its marks
//	rival        a candidate or leader other than the one that the card or the stop is about
//
// # Which card is shown
//
//   - Free play shows the card of the latest stop, or that of the current event if the user steps by events.
//   - A lesson shows the asked card, however old its decision is, or else the card of the step's last stop, if it has
//     one. A step without events keeps the previous step's card and stops.
//   - A challenge shows the card of the move's current stop.
//
// A lesson shows a card only while the deciding node's role, term, vote, log and voters are as the decision left them.
// If they have changed by the end of the step, the reader can still see the asked card by selecting its stop.
//
// # The stops of a step
//
// A step has up to StopsMax stops. The least important are dropped first, but never the last stop or that of the asked
// card. If that card's decision is made during the step, and the card is still shown at the step's end, the stops after
// it are dropped, except for faults, repairs and violations. Stops that only replicate a new leader's empty entry are
// dropped too, unless the step has no others. A step in which only time passes gets a stop that says so.
//
// The stops of a try's option don't end at the asked card, and its decisive stops are never dropped: the one that made
// the option's condition true, and the first in which a leader steps down.
//
// # Bands
//
// The picture has at most two bands, and a cluster with one leader and no open count has none. Quizzes and the logs of
// a real cluster have none either. A lesson can also ask for the bands of past majorities (see [PastBands]). In those,
// a vote counts once it is sent, and an entry once it is on disk.
//
// # Files
//
// Read scope.go, card.go and decided.go first, then counts.go (free play and the bands), stops.go and move.go
// (challenges). The other files are for lessons; start with step.go.
package card
