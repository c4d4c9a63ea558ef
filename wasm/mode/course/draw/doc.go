// Package draw draws the course page, the list of challenges, the ending of the one-hour path, and the Scripts dialog.
// Package course holds their contents and the reader's progress, and defines terms such as path and ending.
//
// Read course.go, then challenges.go, ask.go, ending.go and scripts_dialog.go.
package draw
