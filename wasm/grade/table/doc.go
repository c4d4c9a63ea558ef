// Package table has only the types of the table of grades; package grade fills it in and writes it as CSV.
// It is separate and small, because the page shows the table, but
// leaves the grading to its worker.
package table
