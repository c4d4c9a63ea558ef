package script

import (
	"strings"

	"glassraft/core/internal/condition"
	"glassraft/core/say"
)

// The texts of a lesson can contain placeholders: in "S1 leads term {S1.term}", the part in braces is replaced with the
// current value of S1.term. A placeholder can be any subject (see Condition) of one node or of the cluster. It can also
// have the prefix "every", if all nodes have the same value. If the braces contain anything else, or the value is
// missing, the placeholder is left unchanged.

// withValues fills in the placeholders of a text with the run's current values.
func (r *Runner) withValues(text string) string {
	if !strings.Contains(text, "{") {
		return text
	}
	s := r.situation()
	return say.Replace(text, func(name string) (string, bool) {
		if p, is := condition.ParsePlaceholder(name); is {
			return p.Value(s)
		}
		return "", false
	})
}

// Named returns the subjects that a text's placeholders refer to. For "S1 leads term {S1.term}", it returns "S1.term".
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
