// Package narration describes a stop: it writes the caption, and chooses the card and what the picture highlights. The
// caption has a headline that says what happened, and a sentence that says why. Both come mostly from the stop's main
// change and from the decision that led to it.
//
// Package stop decides where a run pauses: it turns each event's effects into changes, and groups the changes into
// stops. The session's UpdateDescription then has this package describe the stop, and updateCounts in picture/card picks
// the card to show. Nothing is drawn here.
//
//	desc, err := narration.Tell(h, stop.Latest(h, h.At()), new(narration.Moments))
//	fmt.Println(desc.Headline, desc.Sentence)
//
// # Terms
//
// Package stop defines change, main change, wave, ballot and action. See also the glossary in wasm/doc.go.
//
//	act       what one node did in a stop: one change, or several of the same kind merged into one
//	main act  the act that contains the main change
//	group     acts of several nodes that one headline describes together, as in "S2 and S3 vote for S1"
//	cause     the change in which a node decided what it does in an act: Accepts is the cause of Stores
//	moment    an event together with the frames before and after it
//	decision  the checks that a node made in one event, and their outcome (see view.Decision)
//	count     a tally of votes or acknowledgements; it is open while the node still waits for a majority
//	phrase    a template for a headline or a sentence, which has yet to be given the nodes' names
//	marks     the messages, log entries and state machines that the picture highlights; unrelated to history.Mark
//
// # Files
//
// Start with TellAfter in description.go. Then read headlines.go (what happened), reasons*.go (why) and marks.go.
// decisions.go words the outcomes of decisions, which cards and a challenge's list of moves use too.
// event.go and sending.go describe the earlier event that the side panels explain (see Cause in wasm/app/session).
package narration
