package syntax

import "strings"

// Word processors, web pages and phones replace quotes, dashes and lower-case letters when people type or copy text.
// Prose that is shown to the reader may contain such characters, but commands may not.

// TypographicQuotes are the characters that stand in for a plain ".
const TypographicQuotes = "“”„‟«»"

// lookalikes lists the typographic variants of some ASCII characters.
var lookalikes = map[rune]string{'"': TypographicQuotes, '\'': "‘’‚‛", '-': "‐‑‒–—―−"}

// ToASCII returns the ASCII character for a typographic or full-width one, and any other character
// unchanged.
func ToASCII(r rune) rune {
	if r >= '！' && r <= '～' {
		return r - '！' + '!'
	}
	for plain, like := range lookalikes {
		if strings.ContainsRune(like, r) {
			return plain
		}
	}
	return r
}
