package condition

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/internal/syntax"
	"glassraft/core/view"
)

// value is the value of a subject at one moment, or the value it is compared
// with. Its kind determines which fields are used.
type value struct {
	number  uint64   // a number, a time in µs, a node (0 means none), or 1 for true
	word    string   // a name or a text
	none    bool     // the value is the keyword none instead of a text
	list    []uint64 // a list of terms or node ids
	missing string   // why the value is missing; empty if it is not
	unknown string   // why the value can't be determined; empty if it can
	because string   // an extra reason that Explain appends, such as why a recovery failed; usually empty

	// runs is the run-length encoding of a log's terms. It is only expanded to compare it with a list
	// or to print it.
	runs []view.TermRun
}

func (v value) equal(w value) bool {
	if v.number != w.number || v.word != w.word || v.none != w.none {
		return false
	}
	if v.list == nil && w.list == nil {
		return slices.Equal(v.runs, w.runs)
	}
	return v.length() == w.length() && slices.Equal(v.items(), w.items())
}

// length returns the number of items in a list value.
func (v value) length() int {
	length := len(v.list)
	for _, run := range v.runs {
		length += run.Count
	}
	return length
}

// items returns the items of a list value, and expands runs if necessary.
func (v value) items() []uint64 {
	if len(v.runs) == 0 {
		return v.list
	}
	items := make([]uint64, 0, v.length())
	for _, run := range v.runs {
		for range run.Count {
			items = append(items, uint64(run.Term))
		}
	}
	return items
}

// numberValue returns a value of any kind that is stored as one number.
func numberValue[T ~uint64 | ~int64 | ~int](n T) value { return value{number: uint64(n)} }

func boolValue(b bool) value {
	if b {
		return value{number: 1}
	}
	return value{}
}

func nodeListValue(ids []core.NodeID) value {
	var v value
	for _, id := range ids {
		v.list = append(v.list, uint64(id))
	}
	return v
}

// valueKind is the type of a subject's values. Only values of the same kind can be
// compared.
type valueKind uint8

const (
	numberKind valueKind = iota
	nodeKind
	boolKind
	nameKind // one of the fixed words in subject.names
	listKind
	textKind
	timeKind
)

// legalValuesByKind describes the values of each kind, for errors and help.
var legalValuesByKind = [...]string{
	numberKind: "a whole number",
	nodeKind:   fmt.Sprintf("S1 to S%d or none", core.NodesMax),
	boolKind:   "true or false",
	nameKind:   "a name",
	listKind:   "a list such as [1 2 3]",
	textKind:   `a word, quoted text such as "5 apples", or none`,
	timeKind:   syntax.LegalTimes,
}

var (
	equalityOperators = []string{"=", "!="}
	orderOperators    = []string{"=", "!=", "<", "<=", ">", ">="}
)

// operators returns the operators that can compare values of this kind.
func (k valueKind) operators() []string {
	if k == numberKind || k == timeKind {
		return orderOperators
	}
	return equalityOperators
}

// format returns a value as it is written in a condition.
func (k valueKind) format(v value) string {
	switch k {
	case nodeKind:
		return core.NodeID(v.number).String()
	case boolKind:
		return strconv.FormatBool(v.number == 1)
	case nameKind:
		return v.word
	case listKind:
		return fmt.Sprint(v.items())
	case textKind:
		if v.none {
			return wordNone
		}
		return quoteIfNeeded(v.word)
	case timeKind:
		return core.Time(v.number).String()
	}
	return strconv.FormatUint(v.number, 10)
}

const wordNone = "none"

// keywords must be quoted to be used as values. Otherwise "S1.answer = and safe" would not be reported as a
// missing value.
var keywords = []string{"and", "or", "not", "is"}

// quoteIfNeeded quotes a text unless it is a plain word that is not a keyword.
func quoteIfNeeded(text string) string {
	plain := text != "" && text != wordNone && !slices.Contains(keywords, text)
	for _, r := range text {
		letter := 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z'
		plain = plain && (letter || '0' <= r && r <= '9' || r == '-' || r == '_')
	}
	if plain {
		return text
	}
	return strconv.Quote(text)
}

// listItemsShownMax is the maximum number of list items shown: one for each node of the
// largest cluster.
const listItemsShownMax = core.NodesMax

// abbreviate formats a value for an explanation. It shows only the end of a long list, because that is
// where logs differ.
func (k valueKind) abbreviate(v value) string {
	more := v.length() - listItemsShownMax
	switch {
	case more > 0:
		end := fmt.Sprint(v.items()[more:])
		return fmt.Sprintf("[… %s (%d in all)", end[1:], v.length())
	case k == textKind && !v.none:
		return quoteIfNeeded(syntax.Clip(v.word))
	}
	return k.format(v)
}

// parseValue parses a value that is one token. It returns false if the subject
// cannot have this value.
func (s *subject) parseValue(t syntax.Token) (value, bool) {
	if t.Kind == syntax.Quoted {
		return value{word: t.Text}, s.kind == textKind
	}
	switch s.kind {
	case numberKind:
		n, err := strconv.ParseUint(t.Text, 10, 64)
		return numberValue(n), err == nil
	case nodeKind:
		id, known := parseNode(t.Text)
		return numberValue(id), known || t.Text == wordNone
	case boolKind:
		return boolValue(t.Text == "true"), t.Text == "true" || t.Text == "false"
	case nameKind:
		return value{word: t.Text}, slices.Contains(s.names, t.Text)
	case textKind:
		if t.Text == wordNone {
			return value{none: true}, true
		}
		return value{word: t.Text}, true
	case timeKind:
		at, ok := syntax.ParseTime(t.Text)
		return numberValue(at), ok
	}
	return value{}, false
}
