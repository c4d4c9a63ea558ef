// Package draw draws the text column beside the picture: the caption at its top, and the tabbed panels below. Package
// panels decides which tab is open and what is selected. A mode changes what is drawn through ui.PanelsLook. Terms such
// as stop, story, situation and stamp are in the glossary in wasm/doc.go.
//
// These are the main files. Read tabs.go first.
//
//	tabs.go         the tabs
//	explanation.go  the caption, and the Why panel with its details
//	story.go        the Story panel
//	inspector.go    the inspector, which shows the selection's details
//	next.go         the Coming up panel, which lists the possible next events
//	reference.go    the Figure 2 panel, with the Raft paper's rules
package draw
