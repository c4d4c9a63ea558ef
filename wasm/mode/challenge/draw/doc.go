// Package draw draws a challenge, the quiz "Be a node", and the dialogs for writing, sharing and grading challenges. Package
// wasm/mode/challenge has the state, and core/challenge the rules. Because they share a name, the first is imported as game.
//
// Read look.go (what the mode shows), column.go (the task, the goals and the buttons), rows.go (the possible moves), history.go
// (the moves so far, and dead ends), stage.go (what it adds to the stage) and letters.go (the rows' letters in the picture).
package draw
