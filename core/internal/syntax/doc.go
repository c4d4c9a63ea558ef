// Package syntax has the pieces that the parsers of commands (core/script) and of conditions (core/internal/condition)
// share: tokens, times, the names of message types, and help with misspelled words and typographic characters.
//
// The vocabulary of commands and conditions is in those two packages. Read token.go and suggest.go first.
//
//	syntax.ParseTime("1.5s")                                 // 1500000, true
//	syntax.DescribeUnknown("camapign", []string{"campaign"}) // "camapign" (did you mean campaign?)
package syntax
