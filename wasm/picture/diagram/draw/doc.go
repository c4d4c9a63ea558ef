// Package draw puts the shapes from package diagram on the page. It also draws the switch between the Nodes, Storage
// and Messages views.
package draw
