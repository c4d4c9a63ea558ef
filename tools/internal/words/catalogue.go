package words

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"glassraft/core/script"
)

// translationPrefix begins the line that holds a piece's translation.
const translationPrefix = "= "

// Original parses page.words: one piece per line. Empty lines and lines that begin with # are ignored.
func Original(text string) []string {
	var pieces []string
	for line := range strings.SplitSeq(text, "\n") {
		if line != "" && !strings.HasPrefix(line, "#") {
			pieces = append(pieces, line)
		}
	}
	return pieces
}

// ParseTranslation parses a translation of page.words: each piece, and on the next line "= " and its translation, which must
// contain the same values ({1}, {2}, ...) in any order. Errors name the first line that doesn't fit the original, or a
// piece that has no translation.
func ParseTranslation(original []string, text string) (map[string]string, error) {
	said := map[string]string{}
	piece := ""
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		line = strings.TrimSpace(line)
		means, is := strings.CutPrefix(line, strings.TrimSpace(translationPrefix))
		means = strings.TrimSpace(means)
		switch {
		case line == "" || strings.HasPrefix(line, "#"):
		case !is && piece != "":
			return nil, fmt.Errorf("line %d: want %q and the translation of %q, got %q", i+1, translationPrefix, piece, line)
		case !is && !slices.Contains(original, line):
			return nil, fmt.Errorf("line %d: the page does not say %q%s", i+1, line, suggestion(line, original))
		case !is:
			piece = line
		case piece == "":
			return nil, fmt.Errorf("line %d: no text above the translation %q", i+1, line)
		case means == "":
			return nil, fmt.Errorf("line %d: the translation of %q is empty", i+1, piece)
		case !slices.Equal(placeholders(piece), placeholders(means)):
			return nil, fmt.Errorf("line %d: the values %v of %q became %v in %q", i+1, placeholders(piece), piece, placeholders(means), means)
		case said[piece] != "":
			return nil, fmt.Errorf("line %d: %q is translated twice", i+1, piece)
		default:
			said[piece], piece = means, ""
		}
	}
	for _, piece := range original {
		if said[piece] == "" {
			return nil, fmt.Errorf("%q has no translation", piece)
		}
	}
	return said, nil
}

// suggestion suggests the piece that an unknown line probably stands for, or returns "".
func suggestion(line string, original []string) string {
	if piece, is := script.Nearest(line, original); is {
		return fmt.Sprintf(" (did you mean %q?)", piece)
	}
	return ""
}

var placeholder = regexp.MustCompile(`\{\d+\}`)

// placeholders returns the values in a piece, such as {1}, sorted.
func placeholders(piece string) []string {
	return slices.Sorted(slices.Values(placeholder.FindAllString(piece, -1)))
}
