package fsm

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// charset is a set of printable characters, which a text may contain without an escape.
//
// This package can't use strconv.IsPrint, strconv.Quote or %q for arbitrary text, because they follow the Unicode
// version of the Go release. Replicas that were built with different releases would then disagree.
type charset []*unicode.RangeTable

var (
	// printable is the charset of all requests, responses and new snapshots. It is Go 1.26's, and must never change.
	printable = charset{printableInGo126}
	// legacyPrintable is only for reading the snapshots that releases up to 1.2 wrote when built with Go 1.27.
	legacyPrintable = charset{printableInGo126, addedInGo127}
)

// charsetOfSnapshot returns the charset with which a snapshot, or the text of its sessions, was written. Only builds
// with Go 1.27 left the added characters unescaped.
func charsetOfSnapshot(text string) charset {
	if strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(addedInGo127, r) }) {
		return legacyPrintable
	}
	return printable
}

// indexUnprintable returns the offset of the first unprintable character, or -1. Line breaks, any space other than
// the ASCII one, and invalid UTF-8 are unprintable.
func (chars charset) indexUnprintable(text string) int {
	for at := 0; at < len(text); {
		if ' ' <= text[at] && text[at] <= '~' {
			at++
			continue
		}
		r, sizeBytes := utf8.DecodeRuneInString(text[at:])
		if (r == utf8.RuneError && sizeBytes == 1) || !unicode.In(r, chars...) {
			return at
		}
		at += sizeBytes
	}
	return -1
}

// appendQuoted is like strconv.AppendQuote, except that the charset decides which characters are escaped.
func (chars charset) appendQuoted(b []byte, text string) []byte {
	b = append(b, '"')
	for char := range strings.SplitSeq(text, "") {
		if char == `"` || char == `\` || chars.indexUnprintable(char) >= 0 {
			quoted := strconv.QuoteToASCII(char)
			char = quoted[1 : len(quoted)-1]
		}
		b = append(b, char...)
	}
	return append(b, '"')
}
