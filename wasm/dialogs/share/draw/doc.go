// Package draw draws the dialog that shares a run or a lesson. Package share makes the links and files that it offers.
//
// Read dialog.go.
package draw
