package condition

import "glassraft/core/internal/syntax"

// Placeholder is a subject whose value is inserted into a text, such as S1.term in "term {S1.term}".
type Placeholder struct{ operand operand }

// String returns the subject as conditions write it.
func (p Placeholder) String() string { return p.operand.String() }

// ParsePlaceholder parses the text between braces.
func ParsePlaceholder(text string) (Placeholder, bool) {
	tokens, err := syntax.Tokenise(text)
	if err != nil {
		return Placeholder{}, false
	}
	p := parser{tokens: tokens, rename: sameName}
	o, err := p.parseSubject()
	return Placeholder{o}, err == nil && o.selector.kind != anyNode && p.peek().Kind == syntax.End
}

// Value returns the subject's value as text. It returns false if the value is missing or differs
// between the nodes.
func (p Placeholder) Value(s Situation) (text string, found bool) {
	o, first := p.operand, true
	result := o.evalForSelectedNodes(&s, false, false, func(at scope) result {
		v := o.subject.read(at)
		if v.missing != "" || v.unknown != "" {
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
