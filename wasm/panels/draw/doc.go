// Package draw draws the panels next to the stage: the explanation, the story, the inspector, what comes next, Figure 2 and the
// table of the nodes' logs. Package panels decides which tab is open and what is selected. A mode changes what is drawn through
// ui.PanelsLook.
//
// Read tabs.go first. Each panel has a file of its name, such as inspector.go, and the table of logs begins in log_table.go.
package draw
