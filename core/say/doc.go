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
//
// # Writing a text
//
// Don't fill in a template in a package-level variable: the catalogue isn't loaded yet. Use these forms:
//
//   - a constant: a parameter, field, variable or result of type say.Text, or say.Text("leader").
//   - a sentence with values: say.Fill("{node} votes for {candidate}.", voter, candidate), or say.Error.
//   - a plural: say.Count(n, "{n} entry", "{n} entries"); a function that passes both on names them one and many.
//   - a list, or several sentences: say.List, say.Join, say.Sentences.
//   - a word with two meanings: say.ShownAs("free play", "Play") where it is drawn; the meaning becomes its msgctxt.
//   - the user's own text as a value: say.Verbatim(key).
//   - a note for translators: // Translators: … on the same line or the line above.
//   - a text in JavaScript: say("Loading {name}", {name}), with the template in double quotes.
//
// Write whole sentences, and write out each variant instead of inserting “not” or “are”. The extractor looks through When,
// Either, Choose and Or. The values of aria-label, aria-valuetext, placeholder and title count as texts. make translations fails
// if a template is neither a constant nor a say.Text, or gets the wrong number of values. Use say.List for a slice.
//
// TestThePageInChineseShowsNoEnglish in tools/translations plays every lesson, every challenge and twenty runs in cruel
// weather, and opens the menus and dialogs. It fails if it sees two English words in a row outside code, references, requests and
// terms in brackets. A missing translation gets a placeholder, so only a text that bypasses the catalogue fails it. It doesn't
// read the tab Source or the texts that JavaScript writes.
package say
