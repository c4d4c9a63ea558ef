// Package panels holds what the panels in the column of words show: the open tab, and the selected node, message, entry or client.
//
// Read panels.go (tabs), and then selection.go.
//
//	p.Select(panels.Selection{Node: 2}) // also opens the inspector
package panels
