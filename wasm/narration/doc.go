// Package narration tells a stop: a headline, one sentence that says why, and what the card and the picture show with them. All of
// it comes from the stop's main change, and from the decision that led to it (view.Decide). It draws nothing, and cuts nothing: package
// stop does that.
//
// In package stop, collect turns an event's effects into changes, and advance ends a stop. The session's UpdateDescription then calls
// Tell, and updateCounts in picture/card chooses the card.
//
// Read description.go, and then headlines.go (what happened), the files named reasons (why) and marks.go. decisions.go names what
// came of a decision, also for cards and for the moves of a challenge.
//
//	told, err := narration.Tell(h, stop.Latest(h, h.At()), new(narration.Moments))
//	fmt.Println(told.Headline, told.Sentence)
package narration
