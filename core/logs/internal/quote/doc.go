// Package quote makes text from logs safe to show: in a terminal, in Markdown and on the page.
//
// A report contains such text only as a plain word (IsWord), which needs no escaping, or as Code. Code
// escapes backticks, so every backtick in a sentence begins or ends a quotation.
//
//	quote.Code("cannot open <dir>\n") // `cannot open <dir>\x0a`
package quote
