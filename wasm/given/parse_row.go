package given

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/english"
)

// row is one log of the text.
type row struct {
	label string // "" if it has none
	log   Log
}

const (
	digits    = "0123456789"
	quotedMax = 24 // how many characters of the text a sentence repeats
)

// indexWords are the words in a label that give away a row of indexes.
var indexWords = []string{"index", "indices", "idx", "slot", "索引", "下标", "序号"}

func parseRow(text string) (row, error) {
	text = strings.TrimRight(strings.TrimSpace(text), ".,")
	if text == "" {
		return row{}, say.Error("write - for an empty log.")
	}
	label, terms := cutLabel(text)
	if slices.ContainsFunc(indexWords, func(word string) bool { return strings.Contains(strings.ToLower(label), word) }) {
		return row{}, say.Error("remove this row of indexes. Every log begins at index 1.")
	}
	words, err := splitTerms(terms)
	if err != nil {
		return row{}, err
	}
	if len(words) > EntriesMax {
		return row{}, say.Error("it has {count} entries, but the limit is {most}.", len(words), EntriesMax)
	}
	r := row{label: english.Clip(label, quotedMax)}
	for _, word := range words {
		term, err := parseTerm(word)
		if err != nil {
			return row{}, err
		}
		r.log = append(r.log, term)
	}
	return r, nil
}

// cutLabel splits a row after its label: a name before a colon or an equals sign, or a first word such as S1, (a) or a).
func cutLabel(text string) (label, terms string) {
	if i := strings.IndexAny(text, ":="); i >= 0 {
		label = strings.TrimSpace(text[:i])
		if beginsWithLetter(strings.TrimLeft(label, "([")) || isNumber(label) {
			return label, text[i+1:]
		}
	}
	word := text
	if i := strings.IndexAny(text, " \t,["); i >= 0 {
		word = text[:i]
	}
	if name, _, isClosed := strings.Cut(word, ")"); isClosed && beginsWithLetter(strings.TrimPrefix(name, "(")) {
		return name + ")", text[len(name)+1:]
	}
	if beginsWithLetter(word) && isNumber(strings.TrimLeftFunc(word, unicode.IsLetter)) {
		return word, strings.TrimPrefix(text[len(word):], ",")
	}
	return "", text
}

func beginsWithLetter(text string) bool { return strings.IndexFunc(text, unicode.IsLetter) == 0 }

func isNumber(text string) bool { return text != "" && strings.Trim(text, digits) == "" }

// splitTerms returns a word for each entry of a log.
func splitTerms(text string) ([]string, error) {
	text = strings.TrimSpace(text)
	for _, pair := range []string{"[]", "()", "{}"} {
		if strings.HasPrefix(text, pair[:1]) && strings.HasSuffix(text, pair[1:]) {
			text = strings.TrimSpace(text[1 : len(text)-1])
		}
	}
	text = strings.TrimRight(text, " \t,-_") // Empty places at the end are no gaps: the log just ends before them.

	// In "1 2, 1 3" or "[1 2] [1 3]", the groups could be logs, or pairs of an index and a term.
	hasGroups := strings.ContainsAny(text, "[](){}|")
	for _, separator := range []string{",", "\t"} {
		cells := strings.Split(text, separator)
		isUneven := slices.ContainsFunc(cells, func(cell string) bool { return len(strings.Fields(cell)) != 1 })
		hasGroups = hasGroups || len(cells) > 1 && isUneven
	}
	if hasGroups {
		return nil, say.Error("write only terms, with spaces between them, and each log on its own line.")
	}
	return strings.Fields(strings.ReplaceAll(text, ",", " ")), nil
}

func parseTerm(word string) (core.Term, error) {
	quoted := say.Verbatim(english.Clip(word, quotedMax))
	term, err := strconv.Atoi(word)
	switch {
	case word == "_":
		return Gap, nil
	case !isNumber(word):
		return 0, say.Error("“{word}” is not a term. Write a log as 1 1 2, or with a label as S1: 1 1 2.", quoted)
	case word[0] == '0':
		return 0, say.Error("“{word}” is not a term. Terms begin at 1, so leave out a dummy entry.", quoted)
	case err != nil || term > TermMax:
		return 0, say.Error("“{word}” is above the highest term, {most}. If these are several terms, put spaces between them.", quoted, TermMax)
	}
	return core.Term(term), nil
}
