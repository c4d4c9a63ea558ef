// Package draw draws the lists of lessons, challenges and scripts. Package course has their contents and the reader's progress.
//
// Read course.go, then challenges.go and scripts_dialog.go.
package draw
