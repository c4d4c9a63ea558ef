// Package table defines the settings and the output of grading; package grade fills the table in and writes it as CSV.
// The types have their own small package because the web app displays the table but leaves the grading to its worker.
// Package grade defines the terms.
package table
