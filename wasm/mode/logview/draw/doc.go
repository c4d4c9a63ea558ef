// Package draw draws the report on a real cluster's logs, and the dialog that asks for them. Package logview has the state.
//
// Read look.go (what the mode shows), report.go and chart.go. member.go draws a member in the inspector.
package draw
