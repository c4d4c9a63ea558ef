// Package draw draws the dialog "New cluster". Read dialog.go, then preview.go and answers.go. The styles are in setup.css.
package draw
