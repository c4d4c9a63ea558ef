// Package draw draws lessons and scripts as they play, the introduction, and the editor with its preview. Package lesson and
// those below it have the state.
//
// Read look.go (what each of these modes shows), then lesson.go (the column), question.go, move.go, editor.go and preview.go.
package draw
