// Package lesson plays scripts and lessons on the page. A lesson is a script with narration and questions.
//
// Package player runs the commands, and this package moves the session to the same position. A step's commands first
// run all at once. The history is then rewound, and the same events are animated (see package playback) while the page
// still shows the old step, so nothing gives away the outcome. If the user interrupts the playback with another action,
// the run continues from the event on screen.
//
//	err := lessons.Open("first-election")
//	err = lessons.Next()
//	fmt.Println(lessons.Player().Slide().Paragraphs)
//
// Read mode.go (the state of an open script), steps.go (moving through it), moves.go and tries.go (waiting for the
// reader), playback.go, lecture.go (presentations), consequence.go, quiz.go, and then open.go and actions.go.
//
// # Terms
//
// The glossary in wasm/doc.go defines step, move, try, stop and card. In addition:
//
//	player        the player.Model that runs the script; not a person
//	cursor        the player's point in the script, given as the number of commands before it
//	text          a step's narration or question
//	task          an exercise with goals at the end of a lesson
//	tools         the playback controls and the tabs, which a lesson hides by default
//	presentation  a teacher showing a lesson on a projector, usually with a clicker (a remote control)
//	consequence   the events that follow from a change that the teacher improvises in a presentation
//	verdict       how a quiz question is scored, such as right, wrong or skipped
//
// The user leaves the script by causing an event of their own, which starts a branch that is not part of the script.
package lesson
