package given

import (
	"strings"
	"unicode"
)

// span is a sequence of tokens. kinds has one byte per token, so that the parser can match patterns with ordinary
// string functions. For example, the kinds of "S1: 12" are "w: n". A method's kinds parameter is a set of such bytes.
type span struct {
	kinds string // w for a word, n for a number, ? for a non-ASCII symbol, ( and ) for angle brackets, or else the character itself
	texts []string
}

const (
	digits     = "0123456789"
	spaces     = " \t\n"
	separators = spaces + ",|"
	opening    = "[({"
	closing    = "])}"
)

// tokenize splits a text into words, numbers and single characters. A word begins with a letter, and may contain digits.
func tokenize(text string) span {
	var kinds []byte
	var texts []string
	var last byte
	for _, r := range text {
		kind := byte(r)
		switch {
		case strings.ContainsRune(digits, r):
			kind = 'n'
		case unicode.IsLetter(r) && !strings.ContainsRune("到至和", r): // These mean "to" and "and", and have no spaces around them.
			kind = 'w'
		case r > unicode.MaxASCII:
			kind = '?'
		}
		switch string([]byte{last, kind}) {
		case "ww", "wn", "nn":
			texts[len(texts)-1] += string(r)
		default:
			kinds, texts = append(kinds, kind), append(texts, string(r))
			last = kind
		}
	}
	pairAngleBrackets(kinds)
	return span{string(kinds), texts}
}

// pairAngleBrackets gives each pair of angle brackets on a line the kinds of parentheses. It leaves arrows and
// comparisons alone, as in x<-3 and [1:x<3].
func pairAngleBrackets(kinds []byte) {
	var open []int // the positions of the unclosed brackets of any kind
	endsWithAngle := func() bool { return len(open) > 0 && kinds[open[len(open)-1]] == '<' }
	for i, kind := range kinds {
		isOperator := isOneOf(string(kinds[i:min(i+2, len(kinds))]), "<- <= >=") || isOneOf(string(kinds[max(i-1, 0):i+1]), "-> =>")
		switch {
		case isOperator:
		case kind == '\n':
			open = nil
		case strings.ContainsRune(opening+"<", rune(kind)):
			open = append(open, i)
		case kind == '>' && endsWithAngle():
			kinds[open[len(open)-1]], kinds[i] = '(', ')'
			open = open[:len(open)-1]
		case strings.ContainsRune(closing, rune(kind)):
			for endsWithAngle() {
				open = open[:len(open)-1]
			}
			open = open[:max(len(open)-1, 0)]
		}
	}
}

func (s span) String() string               { return strings.Join(s.texts, "") }
func (s span) from(i int) span              { return span{s.kinds[i:], s.texts[i:]} }
func (s span) to(i int) span                { return span{s.kinds[:i], s.texts[:i]} }
func (s span) has(kinds string) bool        { return strings.ContainsAny(s.kinds, kinds) }
func (s span) beginsWith(kinds string) bool { return s.kinds != "" && s.to(1).has(kinds) }
func (s span) hasOnly(kinds string) bool    { return s.trim(kinds).kinds == "" }
func (s span) trim(kinds string) span       { return s.trimLeft(kinds).trimRight(kinds) }
func (s span) trimRight(kinds string) span  { return s.to(len(strings.TrimRight(s.kinds, kinds))) }

func (s span) trimLeft(kinds string) span {
	return s.from(len(s.kinds) - len(strings.TrimLeft(s.kinds, kinds)))
}

func (s span) split(kinds string) (parts []span) {
	for s.has(kinds) {
		i := strings.IndexAny(s.kinds, kinds)
		parts, s = append(parts, s.to(i)), s.from(i+1)
	}
	return append(parts, s)
}

// find returns the position of the first token that has one of these kinds and is outside all brackets, or the length
// of s if there is none. An outermost closing bracket counts as outside.
func (s span) find(kinds string) int {
	depth := 0
	for i, kind := range s.kinds {
		if strings.ContainsRune(opening, kind) {
			depth++
		} else if strings.ContainsRune(closing, kind) {
			depth = max(depth-1, 0)
		}
		if depth == 0 && strings.ContainsRune(kinds, kind) {
			return i
		}
	}
	return len(s.kinds)
}

// unwrap removes a pair of brackets that encloses all of s. It also returns the opening bracket, or "" if there is no
// such pair.
func (s span) unwrap() (inner span, bracket string) {
	s = s.trim(spaces)
	if end := s.find(closing); end == len(s.kinds)-1 && isOneOf(s.kinds[:1]+s.kinds[end:], "[] () {}") {
		return s.to(end).from(1).trim(spaces), s.kinds[:1]
	}
	return s, ""
}
