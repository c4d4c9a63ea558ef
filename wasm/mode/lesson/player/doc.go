// Package player plays a script command by command, and knows what a lesson shows at each of its steps. It knows
// nothing of the page, but shares a history with it. Each command runs once, and the player remembers where in the
// history it ended, so going back and forth only takes a Seek.
//
// A Model is a value: to roll back, restore a copy of it, and let history.History.Try restore the history. Running
// commands moves the history, so the caller must seek to CursorEvent afterwards.
//
//	p, err := player.New("election.txt", text)
//	err = p.RunTo(p.CursorAtNextStep(), func() {})
//	err = p.History().Seek(p.CursorEvent())
//	fmt.Println(p.Slide().Paragraphs)
//
// Read player.go first, then lesson.go (what a step shows), moves.go and try.go (waiting for the reader) and text.go
// (the script's lines and their outputs).
//
// # Terms
//
// The glossary in wasm/doc.go defines step, move, try, stop, card and table. In addition:
//
//	position  a point in the history, identified by the event before it; "place" in some names
//	cursor    a point in the script, given as the number of commands before it; the last of them is the current command
//	text      a step's narration (say) or question (ask)
//	open try  a try whose options are on screen; the reader has reached it, and has not moved on yet
//	exercise  a paragraph of the last step that invites the reader to experiment
//	task      an exercise with goals, which this package checks
//	stated    a command's stated output is the expected output that the script lists below it
//
// The user leaves the script by causing an event of their own, which starts a branch that is not part of the script.
package player
