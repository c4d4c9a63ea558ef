package mention

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"glassraft/core"
)

// words is a text as a list of words and punctuation marks. "S1's" is three words, and so is "x=5".
type words []string

func split(text string) words {
	var w words
	start := -1
	for i, r := range text + " " {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			if start < 0 {
				start = i
			}
			continue
		}
		if start >= 0 {
			w, start = append(w, text[start:i]), -1
		}
		if r == '’' {
			r = '\''
		}
		if !unicode.IsSpace(r) {
			w = append(w, string(r))
		}
	}
	return w
}

// sentences splits the words after each full stop, question mark and exclamation mark.
func (w words) sentences() []words {
	var list []words
	start := 0
	for i := range w {
		if w.is(i, ".", "?", "!") || i == len(w)-1 {
			list, start = append(list, w[start:i+1]), i+1
		}
	}
	return list
}

// at returns the i-th word, or "" if there is none.
func (w words) at(i int) string {
	if i < 0 || i >= len(w) {
		return ""
	}
	return w[i]
}

// is reports whether the i-th word is in oneOf, ignoring case.
func (w words) is(i int, oneOf ...string) bool {
	word := w.at(i)
	matches := func(other string) bool { return len(word) == len(other) && strings.EqualFold(word, other) }
	return slices.ContainsFunc(oneOf, matches)
}

// has reports whether any word is in oneOf, ignoring case.
func (w words) has(oneOf ...string) bool {
	for i := range w {
		if w.is(i, oneOf...) {
			return true
		}
	}
	return false
}

// number returns the value of the i-th word, if it is a number.
func (w words) number(i int) (uint64, bool) { return parseNumber(w.at(i)) }

// node returns the node that the i-th word names, such as S3.
func (w words) node(i int) (core.NodeID, bool) {
	digits, is := strings.CutPrefix(w.at(i), "S")
	if !is {
		return 0, false
	}
	n, is := parseNumber(digits)
	return core.NodeID(n), is
}

func parseNumber(word string) (uint64, bool) {
	if word == "" || word[0] > '9' { // Reject most words early, because ParseUint allocates its error.
		return 0, false
	}
	n, err := strconv.ParseUint(word, 10, 64)
	return n, err == nil
}

func appendUnique[T comparable](list []T, value T) []T {
	if slices.Contains(list, value) {
		return list
	}
	return append(list, value)
}
