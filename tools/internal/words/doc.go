// Package words loads the translations of the page and its lessons, and checks them against the English originals.
//
// Translations are kept apart from the program. web/page.words lists the pieces of text that a test has seen on the page. A
// translation into German (de) is in web/page.de.words: each piece, with its translation on the line below. The texts of a
// lesson are translated in the same way in web/lessons/NAME.de.words, which core/script reads. Because a translation
// repeats the original, editing the original makes the check fail until the translation is updated. tools/site joins the
// files of each language into one, which web/src/translate.js loads when the page starts: it cuts the page's texts into the same
// pieces and translates each.
//
// The package knows no language and never guesses: a piece without a translation stays in English.
//
// Read pieces_test.go (what a piece is), then catalogue.go (page.words and its translations) and languages.go (all
// translations of a site). A test walks through the page to find every piece; go test ./tools/internal/words -rewrite writes them to
// web/page.words.
//
//	languages, err := words.Languages(web.Words)
package words
