// Package panels holds the state of the tabbed panels in the text column beside the picture: the open tab, and the
// selected node, message, entry, snapshot or client. The inspector is the panel that shows the selection's details.
// In presentation mode, a glimpse shows one panel under the narration until the next step. Other terms are in the
// glossary in wasm/doc.go.
//
// Read panels.go (tabs), and then selection.go.
//
//	p.Select(panels.Selection{Index: 2}) // also opens the inspector
package panels
