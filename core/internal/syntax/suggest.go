package syntax

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/say/english"
)

// DescribeUnknown quotes an unknown name, and suggests the nearest legal one. If none is close, it lists the legal
// names, or refers to the manual if there are too many.
func DescribeUnknown(name string, legal []string) string {
	if best, found := Nearest(name, legal); found {
		return fmt.Sprintf("%q (did you mean %s?)", name, best)
	}
	if len(legal) > 15 {
		return fmt.Sprintf(`%q; see "The script language" in the manual for the full list`, Clip(name))
	}
	return fmt.Sprintf("%q; expected %s", Clip(name), Alternatives(legal))
}

// Alternatives joins one or more words as "a, b or c". Unlike say.Alternatives, it is never translated, because the
// parsers' errors are always in English.
func Alternatives(words []string) string {
	return strings.TrimPrefix(strings.Join(words[:len(words)-1], ", ")+" or "+words[len(words)-1], " or ")
}

// WithSuggestion rewords an error about an option's value, so that it suggests legal values. argument is the option's
// name, and word is the value. The result wraps err. It is err itself if there are no legal values, or if word is one
// of them or a comma-separated list.
func WithSuggestion(err error, argument, word string, legal []string) error {
	if len(legal) == 0 || slices.Contains(legal, word) || strings.Contains(word, ",") {
		return err
	}
	return fmt.Errorf("the option %s cannot be %s%.0w", argument, DescribeUnknown(word, legal), err)
}

// Nearest returns the legal name that a misspelled or unfinished one stands for, or false if there is none. It ignores
// case. A misspelling has at most two edits, which must change less than half of either word. It must also look
// like a typo rather than a different word.
func Nearest(name string, legal []string) (string, bool) {
	best, bestDistance := "", 3
	for _, l := range legal {
		typed, meant := strings.ToLower(name), strings.ToLower(l)
		if d := editDistance(typed, meant); d < bestDistance && 2*d < min(len(name), len(l)) && isSlip(typed, meant, d) {
			best, bestDistance = l, d
		}
	}
	// An unfinished word of three letters or more is more likely than two typos.
	completed := slices.IndexFunc(legal, func(l string) bool { return strings.HasPrefix(l, name) })
	if bestDistance >= 2 && len(name) >= 3 && completed >= 0 && !strings.HasPrefix(best, name) {
		return legal[completed], true
	}
	return best, best != ""
}

// isSlip reports whether typed, which is d edits away from meant, is more likely a typo than a different word.
func isSlip(typed, meant string, d int) bool {
	numbers := func(s string) []string { return strings.FieldsFunc(s, func(r rune) bool { return r < '0' || r > '9' }) }
	switch {
	case len(numbers(meant)) > 0 && !slices.Equal(numbers(typed), numbers(meant)): // S26 isn't S16.
		return false
	case slices.Equal(slices.Sorted(slices.Values([]byte(typed))), slices.Sorted(slices.Values([]byte(meant)))):
		return true
	case d == 1:
		isOtherForm := typed[0] == meant[0] && len(typed) != len(meant) // such as a plural
		return isOtherForm || !slices.Contains(otherWords, typed)
	}
	// "unapplied" isn't "applied", and "learner" isn't "leader".
	return typed[0] == meant[0] && min(len(typed), len(meant)) >= 8
}

// otherWords lists words of the manual and the lessons that differ from a legal name in one letter, but mean something
// else. Spelling alone can't tell "lost" for "last" from a typo such as "heel" for "heal".
var otherWords = strings.Fields(`
	ack batch block catch cause dead each end fast gain head header hear lag lead line list lock lost note now out past
	patch pick plan point put reader real rest rule same save seen send set slow stop task teach text watch wide`)

// Clip shortens user input so that it can be quoted in an error message.
func Clip(word string) string {
	const lettersMax = 40
	return english.ClipAfter(word, lettersMax)
}

// editDistance returns the number of insertions, deletions, substitutions and transpositions that turn a into b
// (optimal string alignment). To save work, it returns len(a) if a is too long to be a misspelled name.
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
