// Package a11y checks the page against WCAG 2.0, 2.1 and 2.2, levels A and AA, with
// axe-core: every view, dialog and menu, light and dark, in a wide window and on a
// phone.
//
// The tests have a build tag of their own, because axe-core comes from npm:
//
//	make test-a11y
//
// Lighthouse also audits the page, in lighthouse_test.go:
//
//	make test-lighthouse
//
// Read axe_test.go (how a view is checked), then views_test.go (the list of views).
package a11y
