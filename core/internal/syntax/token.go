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
	Kind  TokenKind
	Text  string // the token's text; if it is Quoted, without the quotes
	Start int    // the offset of the token's first byte
	End   int    // the offset after the token's last byte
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
			tokens = append(tokens, Token{Bracket, rest[:size], at, at + size})
			at += size
		case strings.ContainsRune(TypographicQuotes, r):
			return nil, fmt.Errorf("column %d: %c (U+%04X) must be a plain \"", Column(text, at), r, r)
		case r == '"':
			quoted, err := strconv.QuotedPrefix(rest)
			if err != nil {
				return nil, fmt.Errorf("column %d: %q is not quoted text (legal: text like \"5 apples\")", Column(text, at), Clip(rest))
			}
			inner, err := strconv.Unquote(quoted)
			if err != nil {
				panic("invariant: a quoted prefix is quoted: " + err.Error())
			}
			tokens = append(tokens, Token{Quoted, inner, at, at + len(quoted)})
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
			tokens = append(tokens, Token{kind, word, at, at + len(word)})
			at += len(word)
		}
	}
	return append(tokens, Token{End, "", len(text), len(text)}), nil
}

// Column converts an offset into a column, in characters from 1.
func Column(text string, at int) int { return utf8.RuneCountInString(text[:at]) + 1 }
