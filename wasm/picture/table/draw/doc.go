// Package draw draws the table into the stage's SVG, with the roles of a table for screen readers. Package table has its sizes.
//
// Read table.go, then row.go and entries.go. The other files each draw one part of a row, or what stands above and below the rows.
package draw
