package script

import (
	"strings"

	"glassraft/core/internal/condition"
	"glassraft/core/say"
)

// Texts and questions can contain values from the run: in "S1 leads term {S1.term}", the braces
// are replaced with the value of S1.term at that moment. They can contain any subject of
// conditions that refers to one node, to the cluster, or to every node if all have the same value.
// If the text in braces is something else, or the value is missing, it stays as it is.

// withValues fills in the placeholders of a text with the run's current values.
func (r *Runner) withValues(text string) string {
	if !strings.Contains(text, "{") {
		return text
	}
	s := r.situation().internal()
	return say.Replace(text, func(name string) (string, bool) {
		if p, is := condition.ParsePlaceholder(name); is {
			return p.Value(s)
		}
		return "", false
	})
}

// Named returns the subjects of a text's placeholders, such as {S1.term}, as conditions write them.
func Named(text string) []string {
	var named []string
	for part := range strings.SplitSeq(text, "{") {
		if inside, _, closed := strings.Cut(part, "}"); closed {
			if p, is := condition.ParsePlaceholder(inside); is {
				named = append(named, p.String())
			}
		}
	}
	return named
}
