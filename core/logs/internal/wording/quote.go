package wording

import (
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/say/english"
)

// Redacted replaces a text that an anonymous report may not show.
const Redacted = "(text left out)"

// quotedBytesMax limits the length of a quotation, so that a damaged line cannot fill the report.
const quotedBytesMax = 300

// Quote returns text from a log for use in a sentence. All such text must pass through it, apart from
// the names of members and files.
func (v *Voice) Quote(text string) string {
	if text = v.Sanitise(text); text == Redacted {
		return text
	}
	return quote.Code(text)
}

// QuoteError formats a read error for use in a sentence.
func QuoteError(err error) string { return quote.Code(english.ClipMiddle(err.Error(), quotedBytesMax)) }

// Sanitise escapes and shortens text from a log, and hides its tokens. Host names and keys can't be distinguished from other words, so an
// anonymous report keeps only the phrases that etcd is known to write. If there are none, the result is Redacted.
func (v *Voice) Sanitise(text string) string {
	if !v.Anonymous {
		return quote.Escape(english.ClipMiddle(quote.HideTokens(text), quotedBytesMax))
	}
	if phrases := fact.Phrases(text); len(phrases) > 0 {
		return strings.Join(phrases, " ... ")
	}
	return Redacted
}
