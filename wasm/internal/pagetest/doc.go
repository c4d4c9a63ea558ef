// Package pagetest sets up and drives the whole model of the page, for the tests of its features. To test one part without the
// others, use package apptest; to look at the picture, package scenetest.
//
// Read page.go first. setups.go and challenge.go have pages in common states, and browser.go has a browser with tabs and storage.
//
//	m := pagetest.Page(t, 3)
//	pagetest.Until(t, m, pagetest.HasLeader)
//	pagetest.Press(t, m, action.Propose)
package pagetest
