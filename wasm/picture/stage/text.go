package stage

import (
	"strings"
	"unicode"

	"glassraft/core/say/english"
)

// IsWide reports whether a character is Chinese, Japanese or Korean, or a full-width symbol.
func IsWide(r rune) bool { return r >= 0x2e80 && r <= 0xd7a3 || r >= 0xff00 && r <= 0xff60 }

// RegularWidth is the width of regular text, as a fraction of the width of bold text.
const RegularWidth = 0.94

// TextWidth estimates the width of bold text at a font size. The caller must translate the text first. The web app
// ships no font, so this uses the widths of Inter, the widest font that the style sheet names.
func TextWidth(text string, size float64) (width float64) {
	for _, r := range text {
		width += size * letterWidth(r)
	}
	return width
}

// letterWidth returns the width of a character, as a fraction of the font size.
func letterWidth(r rune) float64 {
	switch {
	case IsWide(r), strings.ContainsRune("MW@%…→←", r):
		return 1
	case r == 'm', r == 'w':
		return 0.9
	case strings.ContainsRune(" .,:;'’!|iIjl", r):
		return 0.29
	case strings.ContainsRune("frt()/-", r):
		return 0.41
	case unicode.IsUpper(r):
		return 0.72
	case unicode.IsLower(r):
		return 0.61
	}
	return 0.67
}

// LetterCount returns the width of a text in Latin letters. A wide character counts as 1.9 of them.
func LetterCount(text string) int {
	tenths := 0
	for _, r := range text {
		tenths += 10
		if IsWide(r) {
			tenths += 9
		}
	}
	return (tenths + 9) / 10
}

// Clip shortens a text to the width of limit Latin letters, but keeps at least its first character. The caller must
// translate the text first.
func Clip(text string, limit int) string {
	clipped := english.Clip(text, limit)
	for characters := limit - 1; characters >= 2 && LetterCount(clipped) > limit; characters-- {
		clipped = english.Clip(text, characters)
	}
	return clipped
}
