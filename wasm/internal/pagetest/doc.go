// Package pagetest sets up and drives a complete app.Model, which it calls a page, for the tests of the web app's
// features. To test one component in isolation, use package apptest. To check what is drawn, use package scenetest.
//
// Read page.go first. setups.go and challenge.go create pages in common states, and browser.go has a fake browser with
// tabs and storage.
//
//	m := pagetest.Page(t, 3)
//	pagetest.Until(t, m, pagetest.HasLeader)
//	pagetest.Press(t, m, action.Propose)
package pagetest
