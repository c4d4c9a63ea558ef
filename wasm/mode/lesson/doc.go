// Package lesson plays scripts and lessons on the page. A lesson is a script with texts and questions.
//
// Package player runs the commands, and this package brings the session to the same place. A step runs at once and is then
// played back (see package playback): the history moves through the same events again while the page still shows the old text,
// and nothing reveals what comes next. If the user does something else, the run continues from the event that is shown.
//
// Read mode.go (the state of an open script), steps.go (moving through it), moves.go and tries.go (waiting for the reader), playback.go,
// lecture.go (the clicker), consequence.go, quiz.go, and then open.go and actions.go.
//
//	err := lessons.Open("first-election")
//	err = lessons.Next()
//	fmt.Println(lessons.Player().Slide().Paragraphs)
package lesson
