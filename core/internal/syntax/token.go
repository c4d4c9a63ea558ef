package syntax

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Token is a word, a quoted text, an operator or a bracket in a condition.
type Token struct {
	Kind TokenKind
	Text string // the token's text; if it is Quoted, without the quotes
	End  int    // the offset after the token's last byte
}

// Is reports whether the token has this kind and text.
func (t Token) Is(kind TokenKind, text string) bool { return t.Kind == kind && t.Text == text }

// TokenKind says whether a token is a word, a quoted text, an operator, a bracket or the end.
type TokenKind uint8

const (
	End TokenKind = iota
	Word
	Quoted
	Operator
	Bracket // one of ( ) [ ]
)

const (
	brackets           = "()[]"
	operatorCharacters = "=!<>"
)

// Tokenise splits a text into tokens. The last one has the kind End.
func Tokenise(text string) ([]Token, error) {
	var tokens []Token
	for at := 0; at < len(text); {
		rest := text[at:]
		r, size := utf8.DecodeRuneInString(rest)
		switch {
		case unicode.IsSpace(r):
			at += size
			continue
		case strings.ContainsRune(brackets, r):
			tokens = append(tokens, Token{Bracket, rest[:size], at + size})
			at += size
		case strings.ContainsRune(TypographicQuotes, r):
			return nil, fmt.Errorf("replace %c (U+%04X) with a plain \"", r, r)
		case r == '"':
			quoted, err := strconv.QuotedPrefix(rest)
			if err != nil {
				return nil, fmt.Errorf(`%q has no closing quote, or an invalid escape; write text like "5 apples"`, Clip(rest))
			}
			inner, err := strconv.Unquote(quoted)
			if err != nil {
				panic("invariant: a quoted prefix is quoted: " + err.Error())
			}
			tokens = append(tokens, Token{Quoted, inner, at + len(quoted)})
			at += len(quoted)
		default:
			kind, ends := Word, func(r rune) bool {
				return unicode.IsSpace(r) || strings.ContainsRune(brackets+operatorCharacters+`"`, r)
			}
			if strings.ContainsRune(operatorCharacters, r) {
				kind, ends = Operator, func(r rune) bool { return !strings.ContainsRune(operatorCharacters, r) }
			}
			word := rest
			if end := strings.IndexFunc(rest, ends); end >= 0 {
				word = rest[:end]
			}
			tokens = append(tokens, Token{kind, word, at + len(word)})
			at += len(word)
		}
	}
	return append(tokens, Token{End, "", len(text)}), nil
}
