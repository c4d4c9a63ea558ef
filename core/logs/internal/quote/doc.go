// Package quote makes text from logs safe to show: in a terminal, in Markdown and on the page.
//
// Sentences of a report contain such text only as a Word, which needs no protection, or as Code. It
// has no backticks then, so every backtick in a sentence begins or ends a quotation.
//
//	quote.Code("cannot open <dir>\n") // `cannot open <dir>\x0a`
package quote
