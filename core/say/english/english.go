package english

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"glassraft/core/say"
)

// Choose returns singular if n is 1, and plural otherwise: Choose(n, "is", "are").
func Choose(n int, singular, plural string) string {
	if n == 1 {
		return singular
	}
	return plural
}

// Count returns a number with its noun: "1 entry", "2 entries". The noun must have a regular plural.
func Count(n int, noun string) string {
	return strconv.Itoa(n) + " " + Choose(n, noun, plural(noun))
}

// CountInProse is like [Count], but spells out the number 1: "one entry", "2 entries".
func CountInProse(n int, noun string) string {
	return Choose(n, "one "+noun, Count(n, noun))
}

// plural returns the regular plural of a noun: "terms", "entries", "keys".
func plural(noun string) string {
	if stem, ok := strings.CutSuffix(noun, "y"); ok && strings.TrimRight(stem, "aeiou") == stem {
		return stem + "ies"
	}
	return noun + "s"
}

// Names returns the result of each value's String method.
func Names[T fmt.Stringer](values []T) []string {
	names := make([]string, len(values))
	for i, value := range values {
		names[i] = value.String()
	}
	return names
}

// List joins values for use in a sentence: "S1, S2 and S4". It returns "" if there are none.
func List[T fmt.Stringer](values []T) string { return say.List(Names(values)) }

// ListValues is like [List], but returns "nobody" if there are no values. It is meant for nodes, and is generic because
// it can't name core.NodeID: core imports this package.
func ListValues[T fmt.Stringer](values []T) string { return cmp.Or(List(values), say.Text("nobody")) }
