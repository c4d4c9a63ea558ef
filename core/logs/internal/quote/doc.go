// Package quote makes text from logs safe to show in a terminal, in Markdown and in the web app.
//
// A report contains such text only as a plain word (see [IsWord]), which needs no escaping, or as a code span (see
// [Code]). Code escapes backticks, so every backtick in a sentence begins or ends a quotation.
//
//	quote.Code("cannot open <dir>\n") // `cannot open <dir>\x0a`
package quote
