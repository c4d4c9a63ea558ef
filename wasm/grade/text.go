package grade

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/wasm/internal/filekind"
)

// These limit the texts in the table, in characters.
const (
	nameLengthMax   = 120
	noteLengthMax   = 300
	sourceLengthMax = 300
	keyLengthMax    = 1000
)

// magicBytes is how many leading bytes checkFormat needs to recognize a binary format.
const magicBytes = 64

var errBinary = say.Error("it is not a text file, a spreadsheet or a zip archive; if it is UTF-16 without a byte order mark, save it as UTF-8")

// checkFormat returns an error if a file has a well-known format that we can't read.
func checkFormat(content []byte) error {
	switch filekind.Of("", content[:min(len(content), magicBytes)]) {
	case filekind.OldOffice:
		return say.Error("it is in an old or encrypted format of Office; save it as CSV or .xlsx")
	case filekind.PDF:
		return say.Error("it is a PDF; ask for the result's link or file")
	case filekind.SavedRun:
		return say.Error("it is a saved run; ask for the result's link or file")
	}
	return nil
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

// withoutFullStop removes the full stop at the end of an English or a Chinese sentence.
func withoutFullStop(text string) string {
	return strings.TrimSuffix(strings.TrimSuffix(text, "."), "。")
}

// resultInText matches a script from its first line to the last move of its result.
var resultInText = regexp.MustCompile(`(?m)^[ \t]*glassraft 1[ \t]*\n(?s:.*?)^result\b.*(\n+[ \t]+\S.*)+`)

// pastedResults returns the results that a student has pasted into a longer text, such as an email or an LMS text
// field.
func pastedResults(text string) []string {
	start := strings.Index(text, "glassraft 1")
	if start < 0 {
		return nil
	}
	text = text[start:min(len(text), start+scriptBytesMax)]
	if strings.Contains(text, "<br") || strings.Contains(text, "</p>") {
		text = markupText("<p>" + text)
	}
	return resultInText.FindAllString(strings.NewReplacer("\u00a0", " ", "\r", "").Replace(text), linksMax)
}
