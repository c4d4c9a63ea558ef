package logs

import (
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// redacted replaces a text that an anonymous report may not show.
const redacted = "(text left out)"

// quotedBytesMax limits the length of a quotation, so that a damaged line cannot fill the report.
const quotedBytesMax = 300

// quote returns text from a log for use in a sentence. All such text must pass through it, apart from
// the names of members and files.
func (v *voice) quote(text string) string {
	if text = v.sanitise(text); text == redacted {
		return text
	}
	return quote.Code(text)
}

// quoteError returns an error of reading for use in a sentence.
func quoteError(err error) string { return quote.Code(english.ClipMiddle(err.Error(), quotedBytesMax)) }

// sanitise escapes and shortens text from a log. Host names and keys can't be told from other words, so
// an anonymous report keeps only the phrases that etcd is known to write.
func (v *voice) sanitise(text string) string {
	if !v.anonymous {
		return quote.Escape(english.ClipMiddle(text, quotedBytesMax))
	}
	if phrases := fact.Phrases(text); len(phrases) > 0 {
		return strings.Join(phrases, " ... ")
	}
	return redacted
}
