package script

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/check"
)

// ParseCondition parses a condition. Its errors name the column (in characters,
// from 1), the offending word and what is legal there.
func ParseCondition(text string) (Condition, error) {
	if len(text) > ConditionBytesMax {
		return Condition{}, fmt.Errorf("condition of %d bytes (legal: up to %d)", len(text), ConditionBytesMax)
	}
	tokens, err := tokenise(text)
	if err != nil {
		return Condition{}, err
	}
	p := conditionParser{text: text, tokens: tokens}
	if p.peek().kind == endToken {
		return Condition{}, errors.New("condition is missing (legal: one like S1.role = leader)")
	}
	root, err := p.parseOr()
	if err != nil {
		return Condition{}, err
	}
	if t := p.peek(); t.kind != endToken {
		return Condition{}, p.errorAt(t, "unexpected %q (legal: and, or)", clipForError(t.text))
	}
	c := Condition{root}
	// String may add spaces and quotes, so check its length, too.
	if n := len(c.String()); n > ConditionBytesMax {
		return Condition{}, fmt.Errorf("condition of %d bytes when it is written out (legal: up to %d)", n, ConditionBytesMax)
	}
	return c, nil
}

// conditionParser is a recursive-descent parser: it has a method for each rule
// of the grammar.
type conditionParser struct {
	text   string
	tokens []token
	at     int // the index of the next token
	depth  int // the current nesting depth of parentheses and "not"
}

func (p *conditionParser) peek() token { return p.tokens[p.at] }

// take returns the next token and advances, but never past the end.
func (p *conditionParser) take() token {
	t := p.tokens[p.at]
	if t.kind != endToken {
		p.at++
	}
	return t
}

func (p *conditionParser) takeIf(kind tokenKind, text string) bool {
	t := p.peek()
	if t.kind != kind || t.text != text {
		return false
	}
	p.at++
	return true
}

func (p *conditionParser) errorAt(t token, format string, a ...any) error {
	return fmt.Errorf("column %d: %s", columnAt(p.text, t.start), fmt.Sprintf(format, a...))
}

func (p *conditionParser) parseOr() (expression, error) {
	return p.parseChain("or", connectiveOr, p.parseAnd)
}

func (p *conditionParser) parseAnd() (expression, error) {
	return p.parseChain("and", connectiveAnd, p.parseUnary)
}

// parseChain parses parts separated by "and" or "or". It flattens nested expressions with the same
// operator.
func (p *conditionParser) parseChain(word string, by connective, part func() (expression, error)) (expression, error) {
	var parts []expression
	for {
		e, err := part()
		if err != nil {
			return expression{}, err
		}
		if e.connective == by {
			parts = append(parts, e.parts...)
		} else {
			parts = append(parts, e)
		}
		if !p.takeIf(wordToken, word) {
			break
		}
	}
	if len(parts) == 1 {
		return parts[0], nil
	}
	return expression{connective: by, parts: parts}, nil
}

func (p *conditionParser) parseUnary() (expression, error) {
	open := p.peek()
	negated := p.takeIf(wordToken, "not")
	if !negated && !p.takeIf(bracketToken, "(") {
		c, err := p.parseComparison()
		return expression{comparison: c}, err
	}
	p.depth++
	defer func() { p.depth-- }()
	if p.depth > ConditionNestingMax {
		return expression{}, p.errorAt(open, "%q is too deep within others (legal: up to %d)", open.text, ConditionNestingMax)
	}
	if negated {
		e, err := p.parseUnary()
		return expression{connective: connectiveNot, parts: []expression{e}}, err
	}
	e, err := p.parseOr()
	if err != nil {
		return expression{}, err
	}
	switch t := p.take(); {
	case t.kind == endToken:
		return expression{}, p.errorAt(t, `")" is missing, for the "(" in column %d`, columnAt(p.text, open.start))
	case t.kind != bracketToken || t.text != ")":
		return expression{}, p.errorAt(t, "unexpected %q (legal: and, or, a closing parenthesis)", clipForError(t.text))
	}
	return e, nil
}

func (p *conditionParser) parseComparison() (comparison, error) {
	left, err := p.parseSubject()
	if err != nil {
		return comparison{}, err
	}
	operators := left.subject.kind.operators()
	t := p.peek()
	isOperator := t.kind == operatorToken || t.kind == wordToken && t.text == "is"
	switch {
	case isOperator:
		p.take()
	case left.subject.kind == boolKind:
		return comparison{left, operand{value: boolValue(true)}, "="}, nil
	case t.kind == wordToken && !slices.Contains(keywords, t.text):
		return comparison{}, p.errorAt(t, "unknown operator %s", describeUnknown(t.text, operators))
	default:
		return comparison{}, p.errorAt(t, "operator after %v is missing (legal: %s)", left, strings.Join(operators, ", "))
	}
	operator := t.text
	if operator == "is" {
		operator = "="
	}
	if !slices.Contains(operators, operator) {
		if slices.Contains(orderOperators, operator) {
			return comparison{}, p.errorAt(t, "%v has no order, so no %q (legal: %s)", left, operator, strings.Join(operators, ", "))
		}
		return comparison{}, p.errorAt(t, "unknown operator %s", describeUnknown(operator, operators))
	}
	right, err := p.parseRightSide(left)
	return comparison{left, right, operator}, err
}

// parseSubject parses a subject and its argument.
func (p *conditionParser) parseSubject() (operand, error) {
	t := p.take()
	if t.kind != wordToken || slices.Contains(keywords, t.text) {
		return operand{}, p.errorAt(t, "subject is missing (legal: one like S1.term, leader or safe)")
	}
	o, word := operand{}, t.text
	if node, field, dotted := strings.Cut(t.text, "."); dotted {
		var known bool
		if o.selector, known = parseSelector(node); !known {
			return operand{}, p.errorAt(t, "unknown node %s", describeUnknown(node, append(legalNodeNames(), selectorWords[everyNode:]...)))
		}
		word = field
	}
	ofNode := o.selector.kind != noNode
	plain, with := lookUpSubject(word, ofNode, false), lookUpSubject(word, ofNode, true)
	called := p.peek().kind == bracketToken && p.peek().text == "("
	switch {
	case plain == nil && with == nil:
		return operand{}, p.unknownSubject(t, word, ofNode)
	case called && with == nil:
		return operand{}, p.errorAt(p.peek(), "%s has nothing in parentheses behind it", clipForError(t.text))
	case called:
		p.take()
		o.subject = with
		var err error
		o.argument, err = p.parseArgument(with)
		return o, err
	case plain == nil:
		return operand{}, p.errorAt(t, "%s needs more in parentheses (legal: %s)", clipForError(t.text), with.name())
	}
	o.subject = plain
	return o, nil
}

// fieldsMeant maps the paper's and everyday words for a node's state to our fields.
var fieldsMeant = map[string]string{
	"state": "role", "status": "role", "currentterm": "term", "votedfor": "vote",
	"commitindex": "commit", "committed": "commit", "lastapplied": "applied", "matchindex": "match(NODE)", "nextindex": "next(NODE)",
	"index": "last", "lastindex": "last", "lastlogindex": "last", "lastlogterm": "last-term",
	"entries": "last", "length": "last", "loglength": "last", "log.length": "last", "log.last": "last",
	"has": "copies(REQUEST)", "contains": "copies(REQUEST)", "log.contains": "copies(REQUEST)",
	"alive": "up", "running": "up", "crashed": `up, with "not" in front`, "down": `up, with "not" in front`,
}

func (p *conditionParser) unknownSubject(t token, word string, ofNode bool) error {
	_, node := parseSelector(word)
	meant := fieldsMeant[strings.ToLower(strings.ReplaceAll(strings.ReplaceAll(word, "-", ""), "_", ""))]
	switch {
	case ofNode && meant != "":
		return p.errorAt(t, "unknown field %q (did you mean %s?)", word, meant)
	case ofNode && len(word) == 1:
		return p.errorAt(t, "unknown field %q (did you mean value(%s)?)", word, word)
	case ofNode:
		return p.errorAt(t, "unknown field %s", describeUnknown(word, subjectNames(true)))
	case node:
		return p.errorAt(t, "%s says nothing alone (legal: a field of it, like %s.term)", word, word)
	case slices.Contains(subjectNames(true), word):
		return p.errorAt(t, "%q is a field of a node (legal: S1.%s, every.%s, any.%s, leader.%s)", word, word, word, word, word)
	}
	return p.errorAt(t, "unknown subject %s", describeUnknown(word, subjectNames(false)))
}

// parseArgument parses the rest of "(argument)": words, or one quoted text.
func (p *conditionParser) parseArgument(s *subject) (argument, error) {
	first := p.peek()
	var words []string
	for p.peek().kind == wordToken {
		words = append(words, p.take().text)
	}
	if first.kind == quotedToken {
		words = []string{p.take().text}
	}
	if words == nil {
		return argument{}, p.errorAt(first, "%s of %s is missing", placeholders[s.argument], s.name())
	}
	if end := p.take(); end.kind != bracketToken || end.text != ")" {
		if end.kind == endToken {
			return argument{}, p.errorAt(end, `")" is missing behind %s`, s.word)
		}
		return argument{}, p.errorAt(end, "unexpected %q (legal: a closing parenthesis)", clipForError(end.text))
	}
	word := strings.Join(words, " ")
	switch s.argument {
	case nodeArgument:
		id, known := parseNode(word)
		if !known {
			return argument{}, p.errorAt(first, "unknown node %s", describeUnknown(word, legalNodeNames()))
		}
		return argument{text: id.String(), number: uint64(id)}, nil
	case typeArgument:
		name, known := lookUpFold(word, messageTypes)
		if !known {
			return argument{}, p.errorAt(first, "unknown type of messages %s", describeUnknown(word, messageTypes))
		}
		return argument{text: name, word: name}, nil
	case propertyArgument:
		all := append(append(check.Properties(), check.Determinism, check.SnapshotRestore), check.StepRules()...)
		names := stringsOf(all...)
		name, known := lookUpFold(word, names)
		if !known {
			return argument{}, p.errorAt(first, "unknown property %s", describeUnknown(word, stringsOf(check.Properties()...)))
		}
		return argument{text: name, number: uint64(all[slices.Index(names, name)])}, nil
	}
	return argument{text: quoteIfNeeded(word), word: word}, nil
}

// parseRightSide parses the right side of a comparison.
func (p *conditionParser) parseRightSide(left operand) (operand, error) {
	t, s := p.peek(), left.subject
	if t.kind == wordToken && startsSubject(t.text, s.kind) {
		right, err := p.parseSubject()
		if err != nil {
			return operand{}, err
		}
		if right.subject.kind != s.kind || !slices.Equal(right.subject.names, s.names) {
			return operand{}, p.errorAt(t, "%v cannot be compared with %v (legal: %s; or a subject that is such)", left, right, s.legalValues())
		}
		return right, nil
	}
	missing := t.kind == endToken || t.kind == operatorToken || t.kind == wordToken && slices.Contains(keywords, t.text)
	if missing || t.kind == bracketToken && t.text != "[" {
		return operand{}, p.errorAt(t, "value of %v is missing (legal: %s)", left, s.legalValues())
	}
	if t.text == "[" && t.kind == bracketToken {
		v, err := p.parseList(left)
		return operand{value: v}, err
	}
	p.take()
	v, known := s.parseValue(t)
	if !known && s.kind == nameKind {
		return operand{}, p.errorAt(t, "%v cannot be %s", left, describeUnknown(t.text, s.names))
	}
	if !known {
		return operand{}, p.errorAt(t, "%v cannot be %q (legal: %s)", left, clipForError(t.text), s.legalValues())
	}
	return operand{value: v}, nil
}

// startsSubject reports whether a word on the right side starts a subject rather than a value. If the left
// side holds names or text (k), a bare word is always a value, and only a dotted word such as S1.role is a
// subject.
func startsSubject(word string, k valueKind) bool {
	node, _, dotted := strings.Cut(word, ".")
	if dotted {
		_, known := parseSelector(node)
		return known
	}
	return k != nameKind && k != textKind && slices.Contains(subjectNames(false), word)
}

// parseList parses numbers in brackets.
func (p *conditionParser) parseList(left operand) (value, error) {
	open := p.take()
	if left.subject.kind != listKind {
		return value{}, p.errorAt(open, "%v cannot be a list (legal: %s)", left, left.subject.legalValues())
	}
	var v value
	for {
		t := p.take()
		if t.kind == bracketToken && t.text == "]" {
			return v, nil
		}
		n, err := strconv.ParseUint(t.text, 10, 64)
		if t.kind == endToken {
			return value{}, p.errorAt(t, `"]" is missing, for the "[" in column %d`, columnAt(p.text, open.start))
		}
		if t.kind != wordToken || err != nil {
			return value{}, p.errorAt(t, "unexpected %q (legal: whole numbers with spaces between, like [1 1 2])", clipForError(t.text))
		}
		v.list = append(v.list, n)
	}
}

// lookUpFold looks up a name, ignoring case.
func lookUpFold(word string, names []string) (string, bool) {
	i := slices.IndexFunc(names, func(n string) bool { return strings.EqualFold(n, word) })
	if i < 0 {
		return "", false
	}
	return names[i], true
}
