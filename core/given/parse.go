package given

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/say"
)

// These limits keep a question on one screen, and its answer within seconds.
const (
	NodesMax     = 9
	EntriesMax   = 40
	TermMax      = 99
	TextBytesMax = 8 << 10
)

// defaultNodesMin is the minimum cluster size when the user doesn't choose a size. Slides often show only two of a
// cluster's logs.
const defaultNodesMin = 3

// Question holds the logs that the user has asked about.
type Question struct {
	Logs  []Log    // one for each node
	Typed int      // the number of logs in the text; the remaining Logs are empty
	Notes []string // how ambiguous parts of the text were interpreted
}

// Parse reads logs that are separated by line breaks or slashes, as in "S1: 1 1 2 / S2: [1, 1] / S3: -". nodes is the
// size of the cluster; 0 means one node per log, but at least three. Errors are sentences that tell the user what to
// write instead.
func Parse(text string, nodes int) (Question, error) {
	rows, err := readRows(text)
	if err != nil {
		return Question{}, err
	}
	model, column, err := matchNotation(rows, style{})
	if err != nil && !mayHaveIndexes(rows, model) { // Retry, reading the t in (1,t=5) as part of a command.
		model, column, err = matchNotation(rows, style{fields: termAlone})
	}
	if err != nil {
		return Question{}, err
	}
	if err := parseRows(rows, column); err != nil {
		return Question{}, err
	}
	if nodes == 0 {
		nodes = max(len(rows), defaultNodesMin)
	}
	if nodes < len(rows) || nodes > NodesMax {
		return Question{}, say.Error("A cluster with these logs has at least {least} and at most {most} nodes.", len(rows), NodesMax)
	}
	q := Question{Logs: make([]Log, nodes), Typed: len(rows), Notes: append(notesOnRows(rows), notesOnEntries(rows, model, column)...)}
	for i, r := range rows {
		q.Logs[i] = r.log
	}
	return q, nil
}

func readRows(text string) (rows []row, err error) {
	if len(text) > TextBytesMax {
		return nil, say.Error("This text is too long. Write at most {logs} logs of {entries} entries.", NodesMax, EntriesMax)
	}
	lines, err := splitRows(tokenize(stripMarkup(strings.Map(plainCharacter, text))))
	if err != nil {
		return nil, err
	}
	rows, err = stripLayout(lines)
	switch {
	case err != nil:
		return nil, err
	case len(rows) == 0:
		return nil, say.Error("Write the terms of each node's entries on a line, such as 1 1 2.")
	case len(rows) > NodesMax:
		return nil, say.Error("This reads as {count} logs, but the limit is {most}. Write one line for each node, with its label and its terms.", len(rows), NodesMax)
	}
	return rows, nil
}

func parseRows(rows []row, column int) error {
	for i := range rows {
		if err := cmp.Or(rows[i].check(rows), rows[i].readTerms(column)); err != nil {
			return say.Error("Log {number}: {problem}", i+1, err)
		}
	}
	return cmp.Or(checkLabels(rows), sortByNumber(rows), checkCommands(rows))
}

// splitRows returns the lines that aren't blank. It splits a single line at its slashes or semicolons.
func splitRows(text span) (lines []span, err error) {
	for _, line := range splitLines(text) {
		_, terms := cutLabel(line)
		words := strings.Fields(terms.kinds)
		if len(words) > 1 && every(words, func(word string) bool { return strings.TrimRight(word, ",;.") == "n/n" }) {
			return nil, say.Error("If “{text}” has pairs of index and term, write only the terms: 1 1 2. If these are logs, put spaces around the slashes.", quote(terms))
		}
		if line = line.trimRight(spaces + "/;").trimLeft(" /;"); line.kinds != "" {
			lines = append(lines, line)
		}
	}
	if len(lines) == 1 {
		return lines[0].split("/;"), nil
	}
	i := slices.IndexFunc(lines, func(line span) bool { return line.has("/;") })
	if i < 0 {
		return lines, nil
	}
	for _, e := range splitEntries(rowOf(lines[i]).terms, style{}) {
		if e.isRemark() && e.text.has("w") && e.rest.has("/;") {
			return nil, errRemark(e.rest)
		}
	}
	return nil, say.Error("“{line}” has a slash or a semicolon. Leave out remarks. Write one log on each line, or all on one line with slashes between them.", quote(lines[i]))
}

// plainCharacter maps Chinese and typographic characters to ASCII, for strings.Map.
func plainCharacter(r rune) rune {
	switch {
	case r >= '！' && r <= '～': // the full-width forms
		return r - '！' + '!'
	case r == '−' || unicode.Is(unicode.Pd, r):
		return '-'
	case r == '\t':
		return r
	case strings.ContainsRune("\n\r\v\f\u0085\u2028\u2029", r):
		return '\n'
	case unicode.IsSpace(r) || unicode.Is(unicode.Cf, r):
		return ' '
	}
	return r
}

// notesOnRows returns notes about rows that are valid, but that the user may have meant differently.
func notesOnRows(rows []row) (notes []string) {
	var renamed []string
	isUnlabelledTable := len(rows) > 1 && !rows[0].hasLabel()
	mayBeNumbered := isUnlabelledTable
	for node, r := range rows {
		if r.hasLabel() && !strings.EqualFold(r.label, idOf(node).String()) {
			renamed = append(renamed, say.Fill("{node} is “{label}”", idOf(node), quote(r.label)))
		}
		isPlainWord := r.hasLabel() && r.pattern == "" && !strings.ContainsAny(r.label, digits)
		// "Marks: 3" is probably a remark, but looks like the log "Mark: 3".
		if isPlainWord && (len(r.log) == 1 || r.terms.hasOnly(spaces)) {
			notes = append(notes, say.Fill("“{line}” counts as a log. If it isn't one, remove it.", quote(r.line)))
		}
		mayBeNumbered = mayBeNumbered && len(r.log) > 0 && int(r.log[0]) == node+1
	}
	if len(renamed) > 0 {
		notes = slices.Insert(notes, 0, say.Fill("Here, {names}.", say.List(renamed)))
	}
	isWidest := every(rows, func(r row) bool { return len(r.log) <= len(rows[0].log) })
	if isUnlabelledTable && isWidest && mayBeIndexes(rows[0]) {
		notes = append(notes, say.Text("The first row counts as a log. If it is a row of indexes, remove it."))
	}
	if mayBeNumbered {
		notes = append(notes, say.Text("The first column counts as terms. If it numbers the nodes, remove it."))
	}
	return notes
}

// notesOnEntries returns at most one note, which says how annotated or ambiguous entries were read.
func notesOnEntries(rows []row, model entry, column int) []string {
	i := slices.IndexFunc(rows, mayLackSpaces)
	switch {
	case model.hasCommand:
		return []string{say.Fill("“{entry}” is read as term {term} at index {index}. The run doesn't use the commands.", quote(model.text), model.numbers[column], model.index)}
	case model.isValid():
		return []string{say.Fill("“{entry}” is read as term {term} at index {index}.", quote(model.text), model.numbers[column], model.index)}
	case i >= 0:
		return []string{say.Fill("{term} counts as one term. For two entries, put a space between the digits.", rows[i].log[0])}
	case slices.ContainsFunc(rows, mayBeIndexes) && every(rows, func(r row) bool { return countsFrom(r.entries, 0, 1) }):
		return []string{say.Text("The numbers count as terms. If they are indexes, write each entry's term instead.")}
	}
	return nil
}

func mayBeIndexes(r row) bool {
	return len(r.log) >= 3 && r.entries[0].isPlain() && countsFrom(r.entries, 0, int(r.log[0]))
}

func mayLackSpaces(r row) bool { return len(r.log) == 1 && r.log[0] > 10 }
