// Package draw draws the panels in the column of words: the explanation, the story, the inspector, what comes next and
// Figure 2. Package panels decides which tab is open and what is selected. A mode changes what is drawn through
// ui.PanelsLook.
//
// Read tabs.go first. Each panel has a file of its name, such as inspector.go.
package draw
