package say

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Text marks a string as English text for users. The extractor offers a constant for translation if it is assigned,
// passed or converted to this type.
type Text = string

// Verbatim is a value that is never translated, such as a key that the user has chosen.
type Verbatim string

// Fill replaces a template's placeholders, such as {node}, with values. Pass the values in the order in which the
// placeholders first appear; a translation may reorder the placeholders. Values are printed as with %v, and are
// translated too, unless they are Verbatim.
func Fill(template Text, values ...any) string {
	return fillBoth(template, catalogue[template], namesIn(template), values)
}

// Count is like Fill, but chooses between a singular template (one, if n is 1) and a plural template (many). In both,
// {n} is replaced with n. The values fill the other placeholders, in the order in which those appear in many.
func Count(n int, one, many Text, values ...any) string {
	english := many
	if n == 1 {
		english = one
	}
	names := append(namesIn(many), "n")
	values = append(slices.Clip(values), n)
	return fillBoth(english, catalogue.plural(many, n), names, values)
}

// fillBoth fills in an English template and returns the result. Unless translated is "", it also fills in that
// template, and caches the result for Shown.
func fillBoth(english, translated string, names []string, values []any) string {
	with := func(format func(any) string) func(string) (string, bool) {
		return func(name string) (string, bool) {
			if i := slices.Index(names, name); i >= 0 && i < len(values) {
				return format(values[i]), true
			}
			return "", false
		}
	}
	text := replace(english, with(inEnglish))
	if translated != "" {
		remember(text, replace(translated, with(inTranslation)))
	}
	return text
}

// Replace is like Fill for a text whose placeholders are not known in advance, such as a lesson's narration. It calls
// value for each placeholder, and leaves the placeholder unchanged if value returns false.
func Replace(text string, value func(name string) (string, bool)) string {
	filled := replace(text, value)
	if translated := Shown(text); translated != text {
		remember(filled, replace(translated, func(name string) (string, bool) {
			v, known := value(name)
			return Shown(v), known
		}))
	}
	return filled
}

// Edit returns edit(text), and applies the same edit to the text's translation, for example to truncate both.
func Edit(text string, edit func(string) string) string {
	edited := edit(text)
	if translated := Shown(text); translated != text {
		remember(edited, edit(translated))
	}
	return edited
}

// Error is like Fill, but returns an error that wraps all errors among the values, as fmt.Errorf does with %w.
func Error(template Text, values ...any) error {
	var causes []error
	for _, v := range values {
		if cause, is := v.(error); is {
			causes = append(causes, cause)
		}
	}
	e := &failure{text: Fill(template, values...)}
	switch {
	case len(causes) == 1:
		e.cause = causes[0]
	case len(causes) > 1:
		e.cause = errors.Join(causes...)
	}
	return e
}

type failure struct {
	text  string
	cause error
}

func (e *failure) Error() string { return e.text }
func (e *failure) Unwrap() error { return e.cause }

func inEnglish(v any) string {
	if text, is := v.(string); is {
		return text
	}
	return fmt.Sprint(v)
}

func inTranslation(v any) string {
	text := inEnglish(v)
	if _, isVerbatim := v.(Verbatim); !isVerbatim {
		return Shown(text)
	}
	if removeCJKSpaces(text) != text {
		return strings.ReplaceAll(text, " ", "\u00a0") // No-break spaces survive removeCJKSpaces.
	}
	return text
}

// namesIn returns the names of a template's placeholders, in order of first appearance. It omits {n}, which Count
// fills.
func namesIn(template string) []string {
	names := make([]string, 0, 4)
	for _, name, rest := cutName(template); name != ""; _, name, rest = cutName(rest) {
		if name != "n" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func replace(template string, value func(name string) (string, bool)) string {
	text := make([]byte, 0, 2*len(template))
	for template != "" {
		before, name, rest := cutName(template)
		text = append(text, before...)
		if name != "" {
			v, known := value(name)
			if !known {
				v = "{" + name + "}"
			}
			text = append(text, v...)
		}
		template = rest
	}
	return string(text)
}

// cutName cuts a template around its first placeholder. If there is none, before is the whole template.
func cutName(template string) (before, name, rest string) {
	open := -1
	for i := range len(template) {
		switch c := template[i]; {
		case c == '{':
			open = i
		case c == '}' && open >= 0 && i > open+1:
			return template[:open], template[open+1 : i], template[i+1:]
		case c == '}':
			open = -1
		}
	}
	return template, "", ""
}

// Capitalise converts the first letter to upper case.
func Capitalise(text string) string {
	return Edit(text, func(text string) string {
		first, size := utf8.DecodeRuneInString(text)
		if upper := unicode.ToUpper(first); upper != first {
			return string(upper) + text[size:]
		}
		return text
	})
}
