// Package draw draws challenges and quizzes, and the dialogs for sharing and grading them. The state is in
// wasm/mode/challenge, which is imported as game because core/challenge has the same name.
//
// A challenge's screen is the picture of the cluster with a column beside it. The column shows the task, the goals and
// the possible moves. Simulated time doesn't pass by itself, so messages don't fly: they are parked on the stage until
// a move delivers or drops them.
//
// Package game defines attempt, piece, row, reason, replay, quiz and case. Package wasm/mode/challenge/grades defines
// the words for grading, and wasm/doc.go the words for drawing. wasm/scene/doc.go explains the data-* attributes.
//
// Read look.go (what the mode shows) first, then column.go, rows.go (the possible moves), history.go (the moves so far)
// and end.go (what follows a solution). stage.go, messages.go and letters.go draw on the stage. The quiz*.go files draw
// a quiz, and the grade*.go files draw the grading dialog.
package draw
