// Package first draws what a visitor sees while the program loads, with the program's own code.
//
// [Home] returns the first screen of the home page. The build renders it into index.html, and the command in the folder texts
// adds its texts to a catalogue. [Start.Draw] returns the first screen of a lesson or a challenge. The command in the folder
// screens prints all of those, and web/src/first-screen.js shows the one that a link asks for.
//
// The stage is drawn at a few sizes, and at least once in each arrangement: the table beside the ring, below it, and rows.
// web/src/first-stage.js chooses among them.
//
//	elements, err := first.Home(false)
//	screen, err := first.Starts()[0].Draw()
package first
