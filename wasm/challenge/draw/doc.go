// Package draw draws a challenge, the quiz "Be a node", and the dialogs for writing, sharing and grading challenges. Package
// wasm/challenge has the state, and core/challenge the rules. Because they share a name, the first is imported as game.
//
// Read look.go (what the mode shows), column.go (the task, the goals and the buttons), move_list.go (the moves so far, and dead
// ends) and stage.go (what it adds to the stage).
package draw
