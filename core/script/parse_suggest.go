package script

import (
	"fmt"
	"strings"

	"glassraft/core/internal/english"
)

// describeUnknown quotes an unknown name and adds a suggestion or, if no legal name is close, the list
// of legal names.
func describeUnknown(name string, legal []string) string {
	if best, found := Nearest(name, legal); found {
		return fmt.Sprintf("%q (did you mean %s?)", name, best)
	}
	return fmt.Sprintf("%q (legal: %s)", clipForError(name), strings.Join(legal, ", "))
}

// withSuggestion replaces an error about a word with a suggestion if a legal word is close.
func withSuggestion(err error, what, word string, legal []string) error {
	if best, found := Nearest(word, legal); found {
		return fmt.Errorf("%s %q (did you mean %s?)", what, word, best)
	}
	return err
}

// Nearest returns the legal name closest to a misspelled one, or false if none is close. It ignores
// case.
func Nearest(name string, legal []string) (string, bool) {
	const lettersMax = 2 // the largest edit distance that counts as close
	best, bestDistance := "", lettersMax+1
	for _, l := range legal {
		if d := editDistance(strings.ToLower(name), strings.ToLower(l)); d < bestDistance {
			best, bestDistance = l, d
		}
	}
	return best, best != ""
}

// clipForError shortens an offending text for an error.
func clipForError(word string) string {
	const lettersMax = 40
	return english.ClipAfter(word, lettersMax)
}

// editDistance returns the number of insertions, deletions, substitutions and transpositions that turn
// a into b (optimal string alignment). It returns len(a) if a is longer than any verb.
func editDistance(a, b string) int {
	if len(a) > 40 {
		return len(a)
	}
	two, one := make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range one {
		one[j] = j
	}
	for i := 1; i <= len(a); i++ {
		now := make([]int, len(b)+1)
		now[0] = i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			now[j] = min(one[j]+1, now[j-1]+1, one[j-1]+cost)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				now[j] = min(now[j], two[j-2]+1)
			}
		}
		two, one = one, now
	}
	return one[len(b)]
}
