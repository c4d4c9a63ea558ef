package logs

import (
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// leftOut stands for a text that an anonymous report may not show.
const leftOut = "(text left out)"

// quotedBytesMax limits a quotation, so that a damaged line cannot fill the report.
const quotedBytesMax = 300

// quote is the only way for text from a log into a sentence, apart from the names of members (see
// isName) and files (see quote.File).
func (o Options) quote(text string) string {
	if text = o.show(text); text == leftOut {
		return text
	}
	return quote.Code(text)
}

// show returns what people may see of a text from a log. Nobody can tell a host's name or a key from
// other words, so an anonymous text keeps only the phrases that etcd is known to write.
func (o Options) show(text string) string {
	if !o.Anonymous {
		return quote.Visible(quote.Clip(text, quotedBytesMax))
	}
	if phrases := fact.Phrases(text); len(phrases) > 0 {
		return strings.Join(phrases, " ... ")
	}
	return leftOut
}
