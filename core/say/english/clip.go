package english

import (
	"strings"
	"unicode/utf8"
)

// Clip truncates text to at most runesMax characters, including the final "…". runesMax must be positive.
func Clip(text string, runesMax int) string {
	if utf8.RuneCountInString(text) <= runesMax {
		return text
	}
	return ClipAfter(text, runesMax-1)
}

// ClipStart is like [Clip], but keeps the end of the text.
func ClipStart(text string, runesMax int) string {
	if runes := []rune(text); len(runes) > runesMax {
		return "…" + string(runes[len(runes)-runesMax+1:])
	}
	return text
}

// ClipAfter keeps the first n characters of text, and appends "…" if there were more.
func ClipAfter(text string, n int) string {
	if utf8.RuneCountInString(text) <= n {
		return text
	}
	return string([]rune(text)[:n]) + "…"
}

// ClipBytes keeps the whole characters among the first n bytes of text, and appends "..." if there were more.
func ClipBytes(text string, n int) string {
	if len(text) <= n {
		return text
	}
	return strings.ToValidUTF8(text[:n], "") + "..."
}

// ClipMiddle shortens text to about n bytes by replacing its middle with " ... ". It suits error messages, which end
// with their cause. n must be at least 8.
func ClipMiddle(text string, n int) string {
	if len(text) <= n {
		return text
	}
	return text[:nextRuneStart(text, n/2)] + " ... " + text[nextRuneStart(text, len(text)-n/2):]
}

// nextRuneStart returns the offset of the first character that starts at or after offset. In invalid UTF-8 it gives up
// after the length of one character.
func nextRuneStart(text string, offset int) int {
	for i := 1; i < utf8.UTFMax && !utf8.RuneStart(text[offset]); i++ {
		offset++
	}
	return offset
}
