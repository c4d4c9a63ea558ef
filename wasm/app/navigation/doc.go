// Package navigation decides which run the page shows. It opens new clusters, files, links and saved runs, and offers the way
// back to what the user did before.
//
// Read start.go (what a page starts with), then open.go (files and links), resume.go (saved runs) and new.go (new clusters).
//
//	err := n.OpenFile("run.graft", content)
package navigation
