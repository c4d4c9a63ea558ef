// Package draw draws the report on a real cluster's logs, and the dialog for opening logs. Package logview holds the
// state, and defines passage, verdict, incident and moment.
//
// Read look.go (what the mode shows), report.go and chart.go. member.go draws a member in the inspector.
package draw
