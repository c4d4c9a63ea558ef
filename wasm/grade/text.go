package grade

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"glassraft/core/say"
	"glassraft/wasm/english"
	"glassraft/wasm/filekind"
)

// The longest texts in the table, in characters.
const (
	nameLengthMax   = 120
	noteLengthMax   = 300
	sourceLengthMax = 300
)

// windows1252 has the characters of the bytes 0x80 to 0x9f. The higher bytes are their own code points.
var windows1252 = []rune("€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ")

// magicBytes is enough of a file to know the binary formats that decode refuses.
const magicBytes = 64

// decode returns the text of a file in UTF-8, UTF-16 or Windows-1252, without a byte order mark.
func decode(content []byte) (string, error) {
	switch filekind.Of("", content[:min(len(content), magicBytes)]) {
	case filekind.OldOffice:
		return "", say.Error("it is in an old or encrypted format of Office; save it as CSV or .xlsx")
	case filekind.PDF:
		return "", say.Error("it is a PDF; ask for the result's link or file")
	case filekind.SavedRun:
		return "", say.Error("it is a saved run; ask for the result's link or file")
	}
	text, isUTF16 := filekind.FromUTF16(content)
	if !isUTF16 {
		text = decodeBytes(content)
	}
	text = strings.TrimRight(text, "\x00\x1a")
	if strings.Contains(text, "\x00") && !hasLink(text, resultWord) {
		return "", say.Error("it is no text, spreadsheet or zip archive")
	}
	return strings.TrimLeft(text, "\ufeff"), nil
}

// decodeBytes reads whatever isn't UTF-8 as Windows-1252, so that one bad byte doesn't spoil the other names.
func decodeBytes(content []byte) string {
	if utf8.Valid(content) {
		return string(content)
	}
	var b strings.Builder
	for len(content) > 0 {
		r, size := utf8.DecodeRune(content)
		if r == utf8.RuneError && size == 1 {
			r = rune(content[0])
			if r < 0xa0 {
				r = windows1252[r-0x80]
			}
		}
		b.WriteRune(r)
		content = content[size:]
	}
	return b.String()
}

// clean returns a text as one line of limited length, without characters that control a terminal or the direction of text.
func clean(text string, lengthMax int) string {
	return say.Edit(text, func(text string) string {
		text = strings.Map(func(r rune) rune {
			if !unicode.IsSpace(r) && (unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)) {
				return utf8.RuneError
			}
			return r
		}, text[:min(len(text), 8*lengthMax)])
		return english.Clip(strings.Join(strings.Fields(text), " "), lengthMax)
	})
}

// words returns the runs of letters and digits at the start of a text, in lower case.
func words(text string) []string {
	separates := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.FieldsFunc(strings.ToLower(text[:min(len(text), 1000)]), separates)
}

// withoutFullStop removes the full stop at the end of an English or a Chinese sentence.
func withoutFullStop(text string) string {
	return strings.TrimSuffix(strings.TrimSuffix(text, "."), "。")
}
