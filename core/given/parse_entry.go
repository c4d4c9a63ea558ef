package given

import (
	"slices"
	"strconv"
	"strings"
)

// field says how a number in an entry is labelled: as a term (T1), as an index (i=2), or not at all.
type field int

const (
	absent field = iota
	unnamed
	termField
	indexField
)

var fieldOfName = map[string]field{
	"t": termField, "term": termField, "任期": termField,
	"i": indexField, "idx": indexField, "index": indexField, "索引": indexField,
}

// notations lists the accepted notations. The key describes the entry's one or two numbers, ignoring its command. The
// value lists the columns that may hold the term, in order of preference.
var notations = map[[2]field][]int{
	{unnamed}:               {0},    // 1 or [1:add]
	{termField}:             {0},    // T1
	{unnamed, unnamed}:      {1, 0}, // (2,1) or 1.2
	{unnamed, termField}:    {1},    // [2:T1]
	{termField, unnamed}:    {0},    // T1@2
	{indexField, termField}: {1},    // {index: 2, term: 1}
	{termField, indexField}: {0},    // {term: 1, i: 2}
	{indexField, unnamed}:   {1},    // (index 2, 1)
	{unnamed, indexField}:   {0},    // (1, index 2)
}

// termAlone is the notation with a single unlabelled number, which is the term.
var termAlone = [2]field{unnamed}

// style describes how an entry is written. If one entry of a text is annotated, all must have the same style.
type style struct {
	fields     [2]field
	bracket    string
	hasCommand bool
}

// entry is a log entry as the user wrote it, such as [2:T1] or (1,add).
type entry struct {
	style

	text    span
	before  span // the separators before it
	rest    span // the log from this entry on
	numbers []int
	command []string
	index   int // its position in the row, from 1
}

func (e entry) isValid() bool     { return notations[e.fields] != nil }
func (e entry) isPlain() bool     { return e.fields == termAlone && !e.hasCommand }
func (e entry) isAnnotated() bool { return e.isValid() && !e.isPlain() }
func (e entry) isBlank() bool     { return e.text.hasOnly("-_[] ") && e.text.has("[") == e.text.has("]") }
func (e entry) isRemark() bool    { return !e.isValid() && !e.isBlank() }

// splitLog splits the text of a log into entries. Brackets around the whole text are ambiguous: (1,2) can be a list or
// a single entry. It is read as a single entry if it has the known style, or if it is annotated and its contents don't
// form a list.
func splitLog(terms span, known style) []entry {
	const padding = separators + "-_" // Trailing blanks are not gaps: the log just ends earlier.
	if terms = terms.trimLeft(spaces).trimRight(padding); terms.beginsWith("|") {
		terms = terms.from(1)
	}
	inner, bracket := terms.unwrap()
	entries := splitEntries(inner.trimRight(padding), known)
	isList := every(entries, func(e entry) bool { return e.isValid() && e.fields == entries[0].fields })
	if whole := parseEntry(terms.trim(spaces), known); bracket != "" && whole.isAnnotated() {
		if !isList || whole.style == known {
			return splitEntries(terms, known)
		}
	}
	for len(entries) > 0 && entries[len(entries)-1].isBlank() {
		entries = entries[:len(entries)-1]
	}
	return entries
}

// splitEntries splits a text at separators and after closing brackets, but not within brackets.
func splitEntries(text span, known style) (entries []entry) {
	for !text.hasOnly(separators) {
		rest := text.trimLeft(separators)
		end := rest.find(separators + closing)
		if rest.from(end).beginsWith(closing) {
			end++
		}
		e := parseEntry(rest.to(end), known)
		e.before, e.rest = text.to(len(text.kinds)-len(rest.kinds)), rest
		e.index = len(entries) + 1
		entries, text = append(entries, e), rest.from(end)
	}
	return entries
}

// parseEntry extracts an entry's numbers and command. A command extends to the next comma or bracket, and numbers
// inside it are not terms or indexes. If text is not an entry, the result is not valid (see isValid).
func parseEntry(text span, known style) entry {
	const joiners = spaces + `:=@."'`
	inner, bracket := text.unwrap()
	e := entry{text: text, bracket: bracket}
	for _, rest := range inner.split(",|" + opening + closing) {
		inCommand := false
		for rest = rest.trim(joiners); rest.kinds != ""; rest = rest.trimLeft(joiners) {
			f, number, after := e.cutNumber(rest, known, inCommand)
			mayBeArgument := f == unnamed && e.hasCommand && (len(e.numbers) > 0 || inner.has(opening))
			// A number followed by a colon begins another entry.
			continuesCommand := inCommand && !strings.HasPrefix(rest.kinds, "n:")
			switch {
			case f != absent && len(e.numbers) < len(e.fields) && !mayBeArgument:
				e.fields[len(e.numbers)] = f
				e.numbers = append(e.numbers, number)
			case f == absent && (continuesCommand || rest.beginsWith("w<")):
				inCommand, e.hasCommand = true, true
				e.command = append(e.command, rest.texts[0])
			default:
				return entry{text: text}
			}
			rest = after
		}
	}
	isUnclosed := text.has(opening) && text.find(closing) == len(text.kinds)
	isIncomplete := isUnclosed || strings.Contains(text.kinds, "..") || strings.HasSuffix(text.kinds, ":")
	mayRepeat := text.kinds == "n(w)" && len(text.texts[2]) > 1 && isOneOf(stemOf(text.texts[2]), "x") // 1(x3) may mean three entries.
	hasPrime := strings.Count(text.kinds, "'")%2 == 1                                                  // t2' is a different term from t2.
	hasSuffix := hasPrime && !e.hasCommand || strings.HasPrefix(inner.kinds, "nw")                     // 2a may also differ from 2.
	if isIncomplete || hasSuffix || mayRepeat {
		return entry{text: text}
	}
	if hasPrime { // b' is a different command from b.
		e.command = append(e.command, "'")
	}
	return e
}

// cutNumber reads a number such as 2, t2 or "term: 2" from the start of s. If s starts with anything else, it returns
// absent and skips one token.
func (e entry) cutNumber(s span, known style, inCommand bool) (f field, number int, rest span) {
	word := strings.ToLower(s.texts[0])
	stem := stemOf(word)
	value, rest := word[len(stem):], s.from(1)
	if next := rest.trimLeft(spaces + `:="'`); value == "" && next.beginsWith("n") {
		value, rest = next.texts[0], next.from(1)
	}
	number, err := strconv.Atoi(value)
	f = fieldOfName[stem]
	hasAllNumbers := e.fields == termAlone && known.fields == termAlone
	expectsCommand := inCommand || hasAllNumbers || slices.Contains(e.fields[:], f)
	isKey := len(stem) == 1 && expectsCommand && !isTermWord(word) // In 1:i=5, i is the command's key, not an index.
	switch {
	case err == nil && stem == "" && !inCommand:
		return unnamed, number, rest
	case err != nil || f == absent || isKey:
		return absent, 0, s.from(1)
	}
	return f, number, rest
}

// isTermWord reports whether a word refers to a term, as t1 and term do. A lone T doesn't count, because it may be the
// name of a node or a key.
func isTermWord(word string) bool {
	return len(word) > 1 && fieldOfName[strings.ToLower(stemOf(word))] == termField
}
