// Package table holds the table that package grade makes. It is separate and small, because the page shows the table, but
// leaves the grading to its worker.
package table
