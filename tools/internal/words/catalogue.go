package words

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"glassraft/core/script"
)

// translationPrefix marks a line as the translation of the line above it.
const translationPrefix = "= "

// ParseOriginal parses page.words, which has one translatable text (a piece) per line. Empty lines and lines that begin with #
// are ignored.
func ParseOriginal(text string) []string {
	var pieces []string
	for line := range strings.SplitSeq(text, "\n") {
		if line != "" && !strings.HasPrefix(line, "#") {
			pieces = append(pieces, line)
		}
	}
	return pieces
}

// ParseTranslation parses a translation of page.words: each piece, and on the next line "= " and its translation, which must
// contain the same placeholders ({1}, {2}, ...) in any order. Errors name the first line that doesn't fit the original, or a
// piece that has no translation.
func ParseTranslation(original []string, text string) (map[string]string, error) {
	translations := map[string]string{}
	piece := ""
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		line = strings.TrimSpace(line)
		translated, isTranslation := strings.CutPrefix(line, strings.TrimSpace(translationPrefix))
		translated = strings.TrimSpace(translated)
		switch {
		case line == "" || strings.HasPrefix(line, "#"):
		case !isTranslation && piece != "":
			return nil, fmt.Errorf("line %d: want %q and the translation of %q, got %q", i+1, translationPrefix, piece, line)
		case !isTranslation && !slices.Contains(original, line):
			return nil, fmt.Errorf("line %d: the page does not say %q%s", i+1, line, suggestion(line, original))
		case !isTranslation:
			piece = line
		case piece == "":
			return nil, fmt.Errorf("line %d: no text above the translation %q", i+1, line)
		case translated == "":
			return nil, fmt.Errorf("line %d: the translation of %q is empty", i+1, piece)
		case !slices.Equal(placeholders(piece), placeholders(translated)):
			return nil, fmt.Errorf("line %d: the values %v of %q became %v in %q", i+1, placeholders(piece), piece, placeholders(translated), translated)
		case translations[piece] != "":
			return nil, fmt.Errorf("line %d: %q is translated twice", i+1, piece)
		default:
			translations[piece], piece = translated, ""
		}
	}
	for _, piece := range original {
		if translations[piece] == "" {
			return nil, fmt.Errorf("%q has no translation", piece)
		}
	}
	return translations, nil
}

// suggestion returns a "did you mean" hint with the original text that is closest to an unknown line, or "" if none is close.
func suggestion(line string, original []string) string {
	if piece, found := script.Nearest(line, original); found {
		return fmt.Sprintf(" (did you mean %q?)", piece)
	}
	return ""
}

var placeholder = regexp.MustCompile(`\{\d+\}`)

// placeholders returns the placeholders in a piece, such as {1}, sorted.
func placeholders(piece string) []string {
	return slices.Sorted(slices.Values(placeholder.FindAllString(piece, -1)))
}
