// Package draw draws the New cluster dialog, whose state is in package setup. If the cluster starts from given logs, it
// also draws a preview of the logs, and the answers that package given has computed for them.
//
// Read dialog.go, then preview.go and answers.go. The styles are in setup.css.
package draw
