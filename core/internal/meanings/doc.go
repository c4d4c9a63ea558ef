// Package meanings selects the release whose meanings a script has.
//
// A few commands and conditions have changed their meaning between releases. A script file always has today's. But a
// stored result, link or search must keep the outcome that it had, so it is played with the meanings of its release.
package meanings
