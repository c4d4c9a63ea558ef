// Package draw draws lessons and scripts as they play, the introduction on the home page, and the editor with its
// preview. Their state is in package lesson and its other subpackages.
//
// Read look.go (what each of these modes shows), then lesson.go (the column), question.go, move.go, editor.go and
// preview.go.
//
// # Terms
//
// The glossary in wasm/doc.go defines step, move, try, stop, card, band and the words for drawing. In addition:
//
//	column        the area beside the picture that holds a lesson's text and buttons
//	text          a step's narration or question
//	exercise      a paragraph of the last step that invites the reader to experiment
//	task          an exercise with goals
//	tools         the playback controls and the tabs, which a lesson hides by default
//	presentation  a teacher showing a lesson on a projector
//	target        the nodes, messages or wall that the reader can click to make a move or choose an option of a try
//	nudge         a pulse of the targets' outlines after a click has missed them
package draw
