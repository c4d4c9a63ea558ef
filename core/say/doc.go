// Package say exists for the page; programs that use the engine don't need it. It makes the texts that the page shows, so
// that they can be translated: [Fill] makes a text, and [Shown] returns its translation.
//
// The functions that make a text return English, whatever the language: scripts, exports and programs never see anything else. If the page has
// loaded a [Catalogue], the function also fills in the translated template, and remembers the result. [Shown] then returns it
// for the English text, at the moment at which that text is drawn.
//
// So a text can only be translated if it is a constant of type [Text], or was made here. Never cut it up, and never join it with +.
//
// Read fill.go, then join.go and catalogue.go.
package say
