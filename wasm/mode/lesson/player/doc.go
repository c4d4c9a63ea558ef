// Package player plays a script command by command, and knows what a lesson says at each of them.
// It runs the script in a history that it shares with the page, and remembers where each command
// ended, so going back and forth is only seeking.
//
// A Model is a value: a copy of it, together with history.History.Try, undoes later changes. It
// moves the history while it runs commands. Afterwards the caller must seek CursorEvent, the end of the
// current command. It knows nothing of the page.
//
// Read player.go first, then lesson.go (what a lesson says), moves.go and try.go (where it waits for the reader) and text.go (the script's lines and
// their outputs).
//
//	p, err := player.New("election.txt", text)
//	err = p.RunTo(p.CursorAtNextStep(), func() {})
//	err = p.History().Seek(p.CursorEvent())
//	fmt.Println(p.Slide().Paragraphs)
package player
