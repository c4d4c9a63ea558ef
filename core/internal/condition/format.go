package condition

import "strings"

// String returns the condition as one line with single spaces and no unnecessary
// parentheses. Parse parses it back.
func (c Condition) String() string { return c.root.format(connectiveNone) }

// MarshalText returns the text of String, so that a condition can be saved, for example with encoding/json.
func (c Condition) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// UnmarshalText is the inverse of MarshalText. An empty text is the zero Condition. After an error, the condition is
// unchanged.
func (c *Condition) UnmarshalText(text []byte) error {
	parsed, err := Parse(string(text))
	if err != nil && len(text) > 0 {
		return err
	}
	*c = parsed
	return nil
}

// format returns the text of an expression, in parentheses if the enclosing operator outer binds more
// tightly.
func (e expression) format(outer connective) string {
	var text string
	switch e.connective {
	case connectiveNone:
		return e.comparison.String()
	case connectiveNot:
		return "not " + e.parts[0].format(connectiveNot)
	case connectiveOr:
		text = e.joinParts(" or ")
	case connectiveAnd:
		text = e.joinParts(" and ")
	}
	if outer > e.connective {
		return "(" + text + ")"
	}
	return text
}

func (e expression) joinParts(word string) string {
	texts := make([]string, len(e.parts))
	for i, part := range e.parts {
		texts[i] = part.format(e.connective)
	}
	return strings.Join(texts, word)
}

func (c comparison) String() string {
	if c.left.subject == nil {
		return ""
	}
	if c.isBareBool() {
		return c.left.String()
	}
	right := c.right.String()
	if c.right.subject == nil {
		right = c.left.subject.kind.format(c.right.value)
	}
	return c.left.String() + " " + c.operator + " " + right
}

// isBareBool reports whether the comparison is "subject = true", which is written without the operator.
func (c comparison) isBareBool() bool {
	isTrue := c.right.subject == nil && c.right.value.number == 1
	return c.left.subject.kind == boolKind && c.operator == "=" && isTrue
}

// String returns the subject as it is written: "every.match(S2)".
func (o operand) String() string {
	if o.subject == nil {
		return ""
	}
	if o.selector.kind == noNode {
		return o.qualifiedName("")
	}
	return o.qualifiedName(o.selector.String())
}

// qualifiedName returns the subject with a node as its prefix, or without a prefix if node is empty.
func (o operand) qualifiedName(node string) string {
	text := o.subject.word
	if node != "" {
		text = node + "." + text
	}
	if o.subject.argument == noArgument {
		return text
	}
	return text + "(" + o.argument.text + ")"
}
