package english

import (
	"fmt"
	"strconv"

	"glassraft/core/say"
)

// Count returns a number with its noun, as in "1 vote" or "2 votes". The noun must form its plural by adding an s.
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return strconv.Itoa(n) + " " + noun + "s"
}

// Names returns the result of each value's String method.
func Names[T fmt.Stringer](values []T) []string {
	names := make([]string, len(values))
	for i, value := range values {
		names[i] = value.String()
	}
	return names
}

// List joins values for use in a sentence: "S1, S2 and S4".
func List[T fmt.Stringer](values []T) string { return say.List(Names(values)) }

// Clip shortens a text to at most limit characters. If it cuts off the end, the last character is "…".
func Clip(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit-1]) + "…"
	}
	return text
}

// ClipStart is like Clip, but keeps the end of the text.
func ClipStart(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return "…" + string(runes[len(runes)-limit+1:])
	}
	return text
}
