package grade

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// student describes an uploader, a sender or a row of the class list. The zero value means unknown.
type student struct {
	name string
	mail string
	ids  []string // student IDs and user names
	// number is the LMS's participant number. It distinguishes students with the same name, but may coincide with
	// another student's ID.
	number string
	// isFromCanvas is set if the student comes from a Canvas file name. The ID is then Canvas's internal one, and the
	// name has no spaces, as in "roesam" for Sam Roe.
	isFromCanvas bool
}

func (s student) isZero() bool { return s.name == "" && s.mail == "" && s.id() == "" }

func (s student) id() string {
	if len(s.ids) > 0 {
		return s.ids[0]
	}
	return s.number
}

// String includes both the name and the email address, since a form may have verified only the address.
func (s student) String() string {
	if s.name != "" && s.mail != "" {
		return clean(s.name, nameLengthMax/2) + " <" + s.mail + ">"
	}
	return cmp.Or(s.name, s.mail, s.id())
}

func (s student) label() string { return clean(cmp.Or(s.name, s.String()), nameLengthMax) }

// unusableID matches a placeholder such as N/A, and an ID that a spreadsheet has rounded, such as 2.02302E+11.
var unusableID = regexp.MustCompile(`(?i)^([^\pL1-9]*|#?n[/.]?a\.?|none|null|unknown|tb[ad]|\d([.,]\d+)?e\+\d+)$`)

// key is equal for two rows of the same student. It is "" if there is no usable ID or email address, since two students
// can have the same name.
func (s student) key() string {
	isUsable := func(id string) bool { return !unusableID.MatchString(id) }
	if !isUsable(s.mail) && !slices.ContainsFunc(s.ids, isUsable) {
		return ""
	}
	return s.String() + "\n" + strings.Join(s.ids, "\n")
}

// mayBeCalled reports whether a typed name is consistent with the student. An empty name always is.
func (s student) mayBeCalled(name string) bool {
	if name == s.name {
		return true
	}
	known := words(s.name + " " + s.mail + " " + strings.Join(s.ids, " "))
	isUnknown := func(word string) bool {
		if s.isFromCanvas {
			name := strings.Join(words(s.name), "")
			return !strings.HasPrefix(name, word) && !strings.HasSuffix(name, word)
		}
		return !slices.Contains(known, word)
	}
	return !slices.ContainsFunc(words(name), isUnknown) || isSameName(s.name, name)
}

// isSameName reports whether two names differ only in case, accents, spaces and the order of their parts.
func isSameName(a, b string) bool {
	keys := nameKeys(a)
	return slices.ContainsFunc(nameKeys(b), func(key string) bool { return slices.Contains(keys, key) })
}

// isSpeltAlike is a stricter test for two names that pass isSameName. They must be split into the same words, and have
// the same accents unless one has none.
func isSpeltAlike(name, listed string) bool {
	if name == listed || strings.ContainsFunc(name, isEastAsian) { // East Asian names don't need spaces.
		return true
	}
	exact := func(text string) []string {
		return slices.Sorted(slices.Values(splitWords(strings.ToLower(norm.NFC.String(text)))))
	}
	isPlain := func(text string) bool {
		return !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) })
	}
	return slices.Equal(exact(name), exact(listed)) || (isPlain(name) || isPlain(listed)) && sortedWords(name) == sortedWords(listed)
}

// nameKeys returns lookup keys for a name: its words joined without spaces, in each rotation and in alphabetical order.
func nameKeys(name string) (keys []string) {
	const wordsMax = 8
	parts := words(name)
	parts = parts[:min(len(parts), wordsMax)]
	for i := range parts {
		keys = append(keys, strings.Join(slices.Concat(parts[i:], parts[:i]), ""))
	}
	if len(parts) > 2 {
		keys = append(keys, strings.Join(slices.Sorted(slices.Values(parts)), ""))
	}
	return keys
}

// plainLetters replaces the letters that Unicode doesn't take apart into a letter and an accent.
var plainLetters = strings.NewReplacer("ł", "l", "ø", "o", "đ", "d", "ı", "i", "ß", "ss", "æ", "ae", "œ", "oe", "'", "", "’", "")

// words splits the first 1,000 bytes of a text into runs of letters and digits, in lower case and without accents.
func words(text string) []string {
	text = text[:min(len(text), 1000)]
	withoutAccent := func(r rune) rune {
		if r >= 0x300 && r <= 0x36f {
			return -1
		}
		return r
	}
	text = strings.Map(withoutAccent, norm.NFKD.String(text))
	if !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII || r == '\'' }) {
		return splitWords(strings.ToLower(text)) // fast path
	}
	return splitWords(plainLetters.Replace(strings.ToLower(norm.NFC.String(text))))
}

// splitWords returns the runs of letters and digits in a text.
func splitWords(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r) })
}

func isEastAsian(r rune) bool {
	return r > unicode.MaxLatin1 && unicode.In(r, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana)
}

// fullName joins a first and a last name. East Asian names have the last name first.
func fullName(first, last string) string {
	if strings.ContainsFunc(last, isEastAsian) {
		first, last = last, first
	}
	return strings.TrimSpace(first + " " + last)
}
