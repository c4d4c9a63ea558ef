// Package meanings selects the release whose meanings a script has.
//
// A few commands and conditions have changed their meaning between releases. A script normally has today's. But a lesson,
// challenge, result, link or search must keep the outcome that it had, so a mark can name the release to play it with.
package meanings
