package script

import (
	"strings"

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
	s := r.situation()
	return say.Replace(text, func(name string) (string, bool) {
		if o, is := parsePlaceholder(name); is {
			return o.formatValue(s)
		}
		return "", false
	})
}

// parsePlaceholder parses the text between braces: a subject that has a single value.
func parsePlaceholder(text string) (operand, bool) {
	tokens, err := tokenise(text)
	if err != nil {
		return operand{}, false
	}
	p := conditionParser{text: text, tokens: tokens}
	o, err := p.parseSubject()
	return o, err == nil && o.selector.kind != anyNode && p.peek().kind == endToken
}

// formatValue returns a subject's value as text. It returns false if the value is missing or differs
// between the nodes.
func (o operand) formatValue(s Situation) (text string, found bool) {
	first := true
	result := o.evalForSelectedNodes(&s, false, func(p scope) result {
		v := o.subject.read(p)
		if v.missing != "" {
			return result{}
		}
		was := text
		text = o.subject.kind.format(v)
		if o.subject.kind == textKind && !v.none {
			text = v.word // show the text without quotes
		}
		same := first || text == was
		first = false
		return result{holds: same}
	})
	return text, result.holds
}

// Named returns the subjects of a text's placeholders, such as {S1.term}, as conditions write them.
func Named(text string) []string {
	var named []string
	for _, part := range strings.Split(text, "{") {
		if inside, _, closed := strings.Cut(part, "}"); closed {
			if o, is := parsePlaceholder(inside); is {
				named = append(named, o.String())
			}
		}
	}
	return named
}
