package condition

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/check"
	"glassraft/core/internal/syntax"
)

// Parse parses a condition. Its errors name the column (in characters,
// from 1), the offending word and what is legal there.
func Parse(text string) (Condition, error) {
	if len(text) > BytesMax {
		return Condition{}, fmt.Errorf("condition of %d bytes (legal: up to %d)", len(text), BytesMax)
	}
	tokens, err := syntax.Tokenise(text)
	if err != nil {
		return Condition{}, err
	}
	p := parser{text: text, tokens: tokens}
	if p.peek().Kind == syntax.End {
		return Condition{}, errors.New("condition is missing (legal: one like S1.role = leader)")
	}
	root, err := p.parseOr()
	if err != nil {
		return Condition{}, err
	}
	if t := p.peek(); t.Kind != syntax.End {
		return Condition{}, p.errorAt(t, "unexpected %q (legal: and, or)", syntax.Clip(t.Text))
	}
	c := Condition{root}
	// String may add spaces and quotes, so check its length, too.
	if n := len(c.String()); n > BytesMax {
		return Condition{}, fmt.Errorf("condition of %d bytes when it is written out (legal: up to %d)", n, BytesMax)
	}
	return c, nil
}

// parser is a recursive-descent parser: it has a method for each rule
// of the grammar.
type parser struct {
	text   string
	tokens []syntax.Token
	at     int // the index of the next token
	depth  int // the current nesting depth of parentheses and "not"
}

func (p *parser) peek() syntax.Token { return p.tokens[p.at] }

// take returns the next token and advances, but never past the end.
func (p *parser) take() syntax.Token {
	t := p.tokens[p.at]
	if t.Kind != syntax.End {
		p.at++
	}
	return t
}

func (p *parser) takeIf(kind syntax.TokenKind, text string) bool {
	if !p.peek().Is(kind, text) {
		return false
	}
	p.at++
	return true
}

func (p *parser) errorAt(t syntax.Token, format string, a ...any) error {
	return fmt.Errorf("column %d: %s", syntax.Column(p.text, t.Start), fmt.Sprintf(format, a...))
}

func (p *parser) parseOr() (expression, error) {
	return p.parseChain("or", connectiveOr, p.parseAnd)
}

func (p *parser) parseAnd() (expression, error) {
	return p.parseChain("and", connectiveAnd, p.parseUnary)
}

// parseChain parses parts separated by "and" or "or". It flattens nested expressions with the same
// operator.
func (p *parser) parseChain(word string, by connective, part func() (expression, error)) (expression, error) {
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
		if !p.takeIf(syntax.Word, word) {
			break
		}
	}
	if len(parts) == 1 {
		return parts[0], nil
	}
	return expression{connective: by, parts: parts}, nil
}

func (p *parser) parseUnary() (expression, error) {
	open := p.peek()
	negated := p.takeIf(syntax.Word, "not")
	if !negated && !p.takeIf(syntax.Bracket, "(") {
		c, err := p.parseComparison()
		return expression{comparison: c}, err
	}
	p.depth++
	defer func() { p.depth-- }()
	if p.depth > NestingMax {
		return expression{}, p.errorAt(open, "%q is too deep within others (legal: up to %d)", open.Text, NestingMax)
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
	case t.Kind == syntax.End:
		return expression{}, p.errorAt(t, `")" is missing, for the "(" in column %d`, syntax.Column(p.text, open.Start))
	case !t.Is(syntax.Bracket, ")"):
		return expression{}, p.errorAt(t, "unexpected %q (legal: and, or, a closing parenthesis)", syntax.Clip(t.Text))
	}
	return e, nil
}

func (p *parser) parseComparison() (comparison, error) {
	left, err := p.parseSubject()
	if err != nil {
		return comparison{}, err
	}
	operators := left.subject.kind.operators()
	t := p.peek()
	isOperator := t.Kind == syntax.Operator || t.Is(syntax.Word, "is")
	switch {
	case isOperator:
		p.take()
	case left.subject.kind == boolKind:
		return comparison{left, operand{value: boolValue(true)}, "="}, nil
	case t.Kind == syntax.Word && !slices.Contains(keywords, t.Text):
		return comparison{}, p.errorAt(t, "unknown operator %s", syntax.DescribeUnknown(t.Text, operators))
	default:
		return comparison{}, p.errorAt(t, "operator after %v is missing (legal: %s)", left, strings.Join(operators, ", "))
	}
	operator := t.Text
	if operator == "is" {
		operator = "="
	}
	if !slices.Contains(operators, operator) {
		if slices.Contains(orderOperators, operator) {
			return comparison{}, p.errorAt(t, "%v has no order, so no %q (legal: %s)", left, operator, strings.Join(operators, ", "))
		}
		return comparison{}, p.errorAt(t, "unknown operator %s", syntax.DescribeUnknown(operator, operators))
	}
	right, err := p.parseRightSide(left)
	return comparison{left, right, operator}, err
}

// parseSubject parses a subject and its argument.
func (p *parser) parseSubject() (operand, error) {
	t := p.take()
	if t.Kind != syntax.Word || slices.Contains(keywords, t.Text) {
		return operand{}, p.errorAt(t, "subject is missing (legal: one like S1.term, leader or safe)")
	}
	o, word := operand{}, t.Text
	if node, field, dotted := strings.Cut(t.Text, "."); dotted {
		var known bool
		if o.selector, known = parseSelector(node); !known {
			legal := append(legalNodeNames(), selectorWords[everyNode:]...)
			return operand{}, p.errorAt(t, "unknown node %s", syntax.DescribeUnknown(node, legal))
		}
		word = field
	}
	ofNode := o.selector.kind != noNode
	plain, with := lookUpSubject(word, ofNode, false), lookUpSubject(word, ofNode, true)
	called := p.peek().Is(syntax.Bracket, "(")
	switch {
	case plain == nil && with == nil:
		return operand{}, p.unknownSubject(t, word, ofNode)
	case called && with == nil:
		return operand{}, p.errorAt(p.peek(), "%s has nothing in parentheses behind it", syntax.Clip(t.Text))
	case called:
		p.take()
		o.subject = with
		var err error
		o.argument, err = p.parseArgument(with)
		return o, err
	case plain == nil:
		return operand{}, p.errorAt(t, "%s needs more in parentheses (legal: %s)", syntax.Clip(t.Text), with.name())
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

func (p *parser) unknownSubject(t syntax.Token, word string, ofNode bool) error {
	_, node := parseSelector(word)
	meant := fieldsMeant[strings.ToLower(strings.ReplaceAll(strings.ReplaceAll(word, "-", ""), "_", ""))]
	switch {
	case ofNode && meant != "":
		return p.errorAt(t, "unknown field %q (did you mean %s?)", word, meant)
	case ofNode && len(word) == 1:
		return p.errorAt(t, "unknown field %q (did you mean value(%s)?)", word, word)
	case ofNode:
		return p.errorAt(t, "unknown field %s", syntax.DescribeUnknown(word, subjectNames(true)))
	case node:
		return p.errorAt(t, "%s says nothing alone (legal: a field of it, like %s.term)", word, word)
	case slices.Contains(subjectNames(true), word):
		return p.errorAt(t, "%q is a field of a node (legal: S1.%s, every.%s, any.%s, leader.%s)", word, word, word, word, word)
	}
	return p.errorAt(t, "unknown subject %s", syntax.DescribeUnknown(word, subjectNames(false)))
}

// parseArgument parses the rest of "(argument)": words, or one quoted text.
func (p *parser) parseArgument(s *subject) (argument, error) {
	first := p.peek()
	var words []string
	for p.peek().Kind == syntax.Word {
		words = append(words, p.take().Text)
	}
	if first.Kind == syntax.Quoted {
		words = []string{p.take().Text}
	}
	if words == nil {
		return argument{}, p.errorAt(first, "%s of %s is missing", placeholders[s.argument], s.name())
	}
	if end := p.take(); !end.Is(syntax.Bracket, ")") {
		if end.Kind == syntax.End {
			return argument{}, p.errorAt(end, `")" is missing behind %s`, s.word)
		}
		return argument{}, p.errorAt(end, "unexpected %q (legal: a closing parenthesis)", syntax.Clip(end.Text))
	}
	word := strings.Join(words, " ")
	switch s.argument {
	case nodeArgument:
		id, known := parseNode(word)
		if !known {
			return argument{}, p.errorAt(first, "unknown node %s", syntax.DescribeUnknown(word, legalNodeNames()))
		}
		return argument{text: id.String(), number: uint64(id)}, nil
	case typeArgument:
		name, known := lookUpFold(word, syntax.MessageTypes)
		if !known {
			return argument{}, p.errorAt(first, "unknown type of messages %s", syntax.DescribeUnknown(word, syntax.MessageTypes))
		}
		return argument{text: name, word: name}, nil
	case propertyArgument:
		all := append(append(check.Properties(), check.Determinism, check.SnapshotRestore), check.StepRules()...)
		names := syntax.Names(all...)
		name, known := lookUpFold(word, names)
		if !known {
			return argument{}, p.errorAt(first, "unknown property %s", syntax.DescribeUnknown(word, syntax.Names(check.Properties()...)))
		}
		return argument{text: name, number: uint64(all[slices.Index(names, name)])}, nil
	}
	return argument{text: quoteIfNeeded(word), word: word}, nil
}

// parseRightSide parses the right side of a comparison.
func (p *parser) parseRightSide(left operand) (operand, error) {
	t, s := p.peek(), left.subject
	if t.Kind == syntax.Word && startsSubject(t.Text, s.kind) {
		right, err := p.parseSubject()
		if err != nil {
			return operand{}, err
		}
		if right.subject.kind != s.kind || !slices.Equal(right.subject.names, s.names) {
			return operand{}, p.errorAt(t, "%v cannot be compared with %v (legal: %s; or a subject that is such)", left, right, s.legalValues())
		}
		return right, nil
	}
	isKeyword := t.Kind == syntax.Word && slices.Contains(keywords, t.Text)
	missing := t.Kind == syntax.End || t.Kind == syntax.Operator || isKeyword
	if missing || t.Kind == syntax.Bracket && t.Text != "[" {
		return operand{}, p.errorAt(t, "value of %v is missing (legal: %s)", left, s.legalValues())
	}
	if t.Is(syntax.Bracket, "[") {
		v, err := p.parseList(left)
		return operand{value: v}, err
	}
	p.take()
	v, known := s.parseValue(t)
	if !known && s.kind == nameKind {
		return operand{}, p.errorAt(t, "%v cannot be %s", left, syntax.DescribeUnknown(t.Text, s.names))
	}
	if !known {
		return operand{}, p.errorAt(t, "%v cannot be %q (legal: %s)", left, syntax.Clip(t.Text), s.legalValues())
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
func (p *parser) parseList(left operand) (value, error) {
	open := p.take()
	if left.subject.kind != listKind {
		return value{}, p.errorAt(open, "%v cannot be a list (legal: %s)", left, left.subject.legalValues())
	}
	var v value
	for {
		t := p.take()
		if t.Is(syntax.Bracket, "]") {
			return v, nil
		}
		n, err := strconv.ParseUint(t.Text, 10, 64)
		if t.Kind == syntax.End {
			return value{}, p.errorAt(t, `"]" is missing, for the "[" in column %d`, syntax.Column(p.text, open.Start))
		}
		if t.Kind != syntax.Word || err != nil {
			return value{}, p.errorAt(t, "unexpected %q (legal: whole numbers with spaces between, like [1 1 2])", syntax.Clip(t.Text))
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
