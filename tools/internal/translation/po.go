package translation

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/chai2010/gettext-go/po"
	"github.com/leonelquinteros/gotext/plurals"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

var (
	// The PO library loops forever on some of the comments that hold an entry's previous text, and on a string that continues nothing.
	previousText = regexp.MustCompile(`(?m)^#\|.*\n?`)
	strayString  = regexp.MustCompile(`(?m)(\A|^(#.*|\s*)\n)\s*".*`)

	pluralForms = regexp.MustCompile(`^nplurals\s*=\s*([1-9])\s*;\s*plural\s*=([^;]+);?$`)
)

// Normalise removes the byte order mark and the carriage returns that some editors write.
func Normalise(text []byte) string {
	text, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), text) // It replaces what it can't read.
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// ParsePO parses a PO file. Obsolete entries count as comments.
func ParsePO(text string) (*po.File, error) {
	if !utf8.ValidString(text) {
		return nil, errors.New("want the encoding UTF-8")
	}
	text = previousText.ReplaceAllString(text, "")
	if stray := strayString.FindString(text); stray != "" {
		return nil, fmt.Errorf("want msgid or msgstr before the string in %q", stray)
	}
	// The library takes the last ] of a line for the end of the index, so it must not see those in the translation.
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if keyword, rest, found := strings.Cut(line, `"`); found && strings.HasPrefix(keyword, "msgstr") {
			if len(strings.TrimSpace(keyword)) > len("msgstr [0]") {
				return nil, fmt.Errorf("want msgstr or msgstr[0] to msgstr[9], got %q", keyword)
			}
			if strings.Contains(rest, "]") {
				lines[i] = keyword + "\"\"\n\"" + rest
			}
		}
	}
	return po.Load([]byte(strings.Join(lines, "\n")))
}

// PluralRule evaluates the header Plural-Forms. It returns the number of forms, and the rule as say.Catalogue has it.
func PluralRule(header string) (forms int, rule string, err error) {
	match := pluralForms.FindStringSubmatch(header)
	err = fmt.Errorf("want Plural-Forms such as %q, got %q", EnglishPlurals, header)
	if match == nil {
		return 0, "", err
	}
	defer func() { _ = recover() }() // The library panics on some malformed expressions, and err describes those too.
	expression, invalid := plurals.Compile(strings.TrimSpace(match[2]))
	if invalid != nil {
		return 0, "", err
	}
	forms, _ = strconv.Atoi(match[1])
	for n := range uint32(200) {
		form := expression.Eval(n)
		if form < 0 || form >= forms {
			return 0, "", err
		}
		rule += strconv.Itoa(form)
	}
	return forms, rule, nil
}

// EnglishPlurals is the header Plural-Forms of English and many other languages.
const EnglishPlurals = "nplurals=2; plural=(n != 1);"

// Forms returns an entry's translation, or each of its plural forms.
func Forms(m po.Message) []string {
	if len(m.MsgStrPlural) > 0 {
		return m.MsgStrPlural
	}
	return []string{m.MsgStr}
}
