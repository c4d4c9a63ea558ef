// Package panels holds what the panels around the stage show: the open tab, the selected node, message, entry or client, and
// the visible columns of the nodes' logs.
//
// Read panels.go (tabs), selection.go, and then columns.go and logtable.go (the layout of the logs) and logmotion.go
// (what has just changed in them).
//
//	p.Select(panels.Selection{Node: 2}) // also opens the inspector
package panels
