package syntax

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
)

// DescribeUnknown quotes an unknown name and adds a suggestion or, if no legal name is close, the list
// of legal names.
func DescribeUnknown(name string, legal []string) string {
	if best, found := Nearest(name, legal); found {
		return fmt.Sprintf("%q (did you mean %s?)", name, best)
	}
	return fmt.Sprintf("%q (legal: %s)", Clip(name), strings.Join(legal, ", "))
}

// WithSuggestion replaces an error about a word with a suggestion if a legal word is close.
func WithSuggestion(err error, argument, word string, legal []string) error {
	if best, found := Nearest(word, legal); found {
		return fmt.Errorf("%s %q (did you mean %s?)", argument, word, best)
	}
	return err
}

// Nearest returns the legal name closest to a misspelled one, or false if none is close. It ignores
// case.
func Nearest(name string, legal []string) (string, bool) {
	const distanceMax = 2 // the largest edit distance that counts as close
	best, bestDistance := "", distanceMax+1
	for _, l := range legal {
		if d := editDistance(strings.ToLower(name), strings.ToLower(l)); d < bestDistance {
			best, bestDistance = l, d
		}
	}
	// An unfinished word is more likely than two typos: "camp" means campaign, not card.
	completed := slices.IndexFunc(legal, func(l string) bool { return strings.HasPrefix(l, name) })
	if bestDistance == distanceMax && completed >= 0 && !strings.HasPrefix(best, name) {
		return legal[completed], true
	}
	return best, best != ""
}

// Clip shortens user input so that it can be quoted in an error message.
func Clip(word string) string {
	const lettersMax = 40
	return english.ClipAfter(word, lettersMax)
}

// editDistance returns the number of insertions, deletions, substitutions and transpositions that turn
// a into b (optimal string alignment). It returns len(a) if a is longer than any verb.
func editDistance(a, b string) int {
	if len(a) > 40 {
		return len(a)
	}
	twoRowsUp, rowAbove := make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range rowAbove {
		rowAbove[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row := make([]int, len(b)+1)
		row[0] = i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			row[j] = min(rowAbove[j]+1, row[j-1]+1, rowAbove[j-1]+cost)
			isTransposed := i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1]
			if isTransposed {
				row[j] = min(row[j], twoRowsUp[j-2]+1)
			}
		}
		twoRowsUp, rowAbove = rowAbove, row
	}
	return rowAbove[len(b)]
}
