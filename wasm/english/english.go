package english

import (
	"fmt"
	"strconv"

	"glassraft/core/say"
)

// Count returns a number with its noun, whose plural must only add an s: "1 vote", "2 votes".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return strconv.Itoa(n) + " " + noun + "s"
}

// Names returns the name of each value, such as a node.
func Names[T fmt.Stringer](values []T) []string {
	names := make([]string, len(values))
	for i, value := range values {
		names[i] = value.String()
	}
	return names
}

// List names values in a sentence: "S1, S2 and S4".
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
