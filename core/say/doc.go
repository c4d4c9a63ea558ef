// Package say builds the strings that the web app shows, in a way that lets them be translated. Programs that only use
// the simulator don't need it.
//
//	text := say.Fill("{node} votes for {candidate}.", voter, candidate) // always English
//	label := say.Shown(text)                                            // in the user's language
//
// [Fill] and the other functions that build a text always return English, which is all that scripts, exports and Go
// programs see. If the web app has loaded a [Catalogue] of translations, they also fill in the translated template, and
// cache the result under the English text. The web app calls [Shown] to look it up just before drawing.
//
// A text can therefore be translated only if it is a constant of type [Text], or was built by this package. Never slice
// a text, and never concatenate texts with +.
//
// # Writing a text
//
// A template is a text with placeholders, such as {node}. The extractor, which "make translations" runs, finds the
// texts and templates in the source code and lists them for translators. Use these forms:
//
//   - a constant: a parameter, field, variable or result of type say.Text, or say.Text("leader").
//   - a sentence with values: say.Fill, as above, or say.Error.
//   - a plural: say.Count(n, "{n} entry", "{n} entries"). A wrapper around Count must name its two template parameters
//     one and many.
//   - a list, or several sentences: say.List, say.Join, say.Sentences. Use say.List to insert a slice.
//   - a word with two meanings: say.ShownAs("free play", "Play"), in the code that draws it. The first argument says
//     which meaning is intended, and becomes the gettext msgctxt.
//   - a value that the user typed: say.Verbatim(key).
//   - a note for translators: // Translators: … on the same line or the line above.
//   - a text in JavaScript: say("Loading {name}", {name}), with the template in double quotes.
//
// Write whole sentences, and write out each variant instead of inserting “not” or “are”. Don't fill in a template in a
// package-level variable, because the catalogue isn't loaded yet.
//
// The extractor also finds the alternatives passed to helpers named When, Either, Choose or Or, and the values of the
// HTML attributes aria-label, aria-valuetext, placeholder and title. It fails if a template is neither a constant nor a
// say.Text, or gets the wrong number of values.
package say

// Read fill.go, then join.go and catalogue.go.
//
// TestThePageInChineseShowsNoEnglish in tools/translations catches texts that bypass this package. It plays every
// lesson, every challenge and twenty runs with heavy faults, and opens the menus and dialogs. It fails if it sees two
// English words in a row, except in code, references, requests and bracketed terms. Missing translations don't fail it,
// because it substitutes dummy ones. It doesn't check the Source tab or the texts that JavaScript writes.
