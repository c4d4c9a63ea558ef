// Package draw draws the dialog "New cluster", and words its answers about who can win and which entries are safe.
//
// Read dialog.go, then preview.go and answers.go. The styles are in setup.css.
package draw
