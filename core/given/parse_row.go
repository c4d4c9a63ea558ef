package given

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// row is the text of one log, and the result of parsing it.
type row struct {
	name

	line    span
	terms   span // the line after its label
	entries []entry
	log     Log
}

func (r row) hasLabel() bool { return r.label != "" }

// hasFirstCell reports whether the line begins with a label, or with a blank cell in its place.
func (r row) hasFirstCell() bool { return len(r.terms.kinds) < len(r.line.kinds) }

const quotedMax = 24 // the maximum length of the input quoted in a message

func quote[T string | span](text T) say.Verbatim {
	return say.Verbatim(english.Clip(strings.TrimSpace(fmt.Sprint(text)), quotedMax))
}

func rowOf(line span) row {
	line = line.trimRight(spaces).trimRight(".,")
	label, terms := cutLabel(line)
	return row{name: nameOf(label), line: line.trim(spaces), terms: terms}
}

// cutLabel splits a line into its label, which may be empty, and the rest. A label is a table's first cell, a name
// before a colon or an equals sign, or a first word such as S1, A, (a) or a).
func cutLabel(line span) (label, terms span) {
	text := line.trim(spaces)
	if cells := text.from(len(text.kinds) - len(strings.TrimPrefix(text.kinds, "|"))); cells.find("|") < len(cells.kinds) {
		cell := cells.to(cells.find("|")).trim(" :=#")
		inCell, rest := cutLabel(cell)
		hasTerm := inCell.kinds != "" && rest.trimLeft(spaces+"[").beginsWith("n_") // as in "S1: 1|2"
		switch {
		case cell.kinds != "" && !isOneOf(cell.String(), "term 任期") && isTermWord(cell.texts[len(cell.texts)-1]):
			return span{}, line
		case cell.kinds == "" || cell.trimLeft("(").beginsWith("w") && !hasTerm:
			return cell, cells.from(cells.find("|"))
		}
	}
	mayBeEntry := !text.trimLeft(`(['"`).beginsWith("w") || isTermWord(text.texts[0])
	if i := text.find(":="); i < len(text.kinds) {
		label, terms = text.to(i).trim(spaces), text.from(i+1)
		// "1: 2:a" and "1:2,2" have a label, but "1:2 2:2" has two entries.
		isSetOff := terms.beginsWith(separators+opening) || terms.hasOnly(separators+"n_-")
		isName := label.kinds == "n" || label.beginsWith("w")
		if !mayBeEntry || isSetOff && isName {
			return label, terms
		}
	}
	end := len(text.kinds) - len(text.trimLeft("w -").kinds)
	switch {
	case strings.HasPrefix(text.kinds, "(w)"), strings.HasPrefix(text.kinds, "w)"):
		end = text.find(")") + 1
	case strings.HasPrefix(text.kinds, "n ["):
		end = 1
	case mayBeEntry || end == 0:
		return span{}, line
	case len(text.String()) > 1 && nameOf(text.to(1)).pattern != "":
		end = 1
	case text.has(":=") && text.has(opening): // as in "Node 1 [1:add]"
		end = strings.IndexAny(text.kinds, opening)
	case !text.from(end).beginsWith("\t,") && !nameOf(text.to(end)).isIndexHeading():
		return span{}, line
	}
	if text.from(end).beginsWith(",") {
		return text.to(end), text.from(end + 1)
	}
	return text.to(end), text.from(end)
}

// check returns an error if r is too long, or if its layout is ambiguous. rows holds all rows, for comparison.
func (r row) check(rows []row) error {
	indent := func(r row) int { return len(r.terms.kinds) - len(r.terms.trimLeft("\t").kinds) }
	isInParentheses := func(r row) bool {
		return r.terms.trim("| ").beginsWith("({") && len(r.entries) > 0 && r.entries[0].bracket == ""
	}
	hasEmptyCell := !r.hasLabel() && r.hasFirstCell()
	mayBePair := isInParentheses(r) && every(r.entries, entry.isPlain)
	for _, other := range rows {
		beginsLater := other.terms.trim(spaces).has("\t") && len(r.entries) > 0 && indent(r) > indent(other)
		hasEmptyCell = hasEmptyCell || beginsLater
		mayBePair = mayBePair && (!isInParentheses(other) || len(other.entries) == 2)
	}
	hasGroups := false // In "1 2, 1 3", the groups could be logs, or pairs of an index and a term.
	for i, e := range r.entries {
		for _, separator := range []string{",", "\t", "|"} {
			hasEmptyCell = hasEmptyCell || strings.Count(e.before.kinds, separator) > min(i, 1)
			hasGroups = hasGroups || i > 0 && e.before.has(separator) != r.entries[1].before.has(separator)
		}
		isBox := every(r.entries, func(e entry) bool { return e.text.beginsWith("[") && !e.isRemark() && !e.before.has(",") })
		isGroup := e.text.has(opening+closing) && !e.isAnnotated() && !isBox
		hasGroups = hasGroups || isGroup
	}
	switch {
	case r.line.hasOnly(spaces):
		return say.Error("write - for an empty log.")
	case len(r.line.kinds) >= 3 && isOneOf(r.line.kinds[:3], "--- ___"): // a horizontal rule, or an empty log?
		return errNoTerm(r.line)
	case r.isIndexHeading():
		return say.Error("“{line}” is labelled like a row of indexes, which must begin at 1, and stand above labelled logs. If it is a log, use labels like S1.", quote(r.line))
	case hasEmptyCell:
		return say.Error("“{text}” has an empty cell. Write _ for an index without an entry.", quote(r.line))
	case hasGroups:
		return say.Error("“{text}” has groups or remarks. Write only terms, with spaces between them, and each log on its own line.", quote(r.terms))
	case mayBePair:
		return say.Error("“{text}” may be one entry or two. Write only terms, without the brackets.", quote(r.terms))
	case len(r.entries) > EntriesMax:
		return say.Error("it has {count} entries, but the limit is {most}.", len(r.entries), EntriesMax)
	}
	return nil
}

// readTerms sets the log from the given column of each entry's numbers.
func (r *row) readTerms(column int) error {
	for _, e := range r.entries {
		text, _ := e.text.unwrap()
		switch {
		case text.kinds == "_":
			r.log = append(r.log, Gap)
		case text.kinds != "n" && !e.isAnnotated():
			return errNoTerm(e.text)
		case !e.isValid() || e.numbers[column] > TermMax:
			return say.Error("“{word}” is above the highest term, {most}. If these are several terms, put spaces between them.", quote(text), TermMax)
		case e.numbers[column] == 0 || e.isPlain() && text.texts[0][0] == '0':
			return say.Error("“{word}” is not a term. Terms begin at 1, so leave out a dummy entry.", quote(text))
		default:
			r.log = append(r.log, core.Term(e.numbers[column]))
		}
	}
	return nil
}

func errNoTerm(text span) error {
	return say.Error("“{word}” is not a term. Write a log as 1 1 2, or with a label as S1: 1 1 2.", quote(text))
}

// isOneOf reports whether word, converted to lower case, is in a space-separated list.
func isOneOf(word, list string) bool {
	return slices.Contains(strings.Fields(list), strings.ToLower(word))
}
