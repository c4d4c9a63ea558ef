package grade

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// reader reads the files for one call of Grade, and collects notes for the teacher on how it interpreted them.
type reader struct {
	table.Settings
	metadata map[string][]student // uploaders by path, from receipts and metadata files

	notes          []table.Note
	columns        []string        // the columns that the teacher can choose from
	matchedChoices map[string]bool // the values of NameColumn and IDColumn that matched a column
}

// notesMax limits the notes of each kind, since a thousand files could each produce one.
const notesMax = 10

func newReader(s table.Settings) *reader {
	return &reader{Settings: s, metadata: map[string][]student{}, matchedChoices: map[string]bool{"": true}}
}

// collectAll returns the submissions of all files, in the order of their names.
func (r *reader) collectAll(files []File) (submissions []submission) {
	byName := func(a, b File) int { return cmp.Compare(a.Name, b.Name) }
	for _, f := range slices.SortedStableFunc(slices.Values(files), byName) {
		submissions = append(submissions, r.collect(f, 0)...)
	}
	setKeys(submissions)
	return withoutLMSFiles(r.attribute(submissions))
}

// setKeys gives each submission a unique key, by numbering those that have the same source.
func setKeys(submissions []submission) {
	counts := map[string]int{}
	for i := range submissions {
		sub := &submissions[i]
		sub.key = clean(sub.source, keyLengthMax)
		counts[sub.key]++
		if count := counts[sub.key]; count > 1 {
			sub.key = say.Fill("{source}, result {number}", sub.key, count)
		}
	}
}

func (r *reader) note(about table.Topic, asks bool, text string) {
	note := table.Note{About: about, Asks: asks, Text: text}
	alike := 0
	for _, other := range r.notes {
		if other.About == about && other.Asks == asks {
			alike++
		}
	}
	if alike == notesMax && !slices.Contains(r.notes, note) {
		note.Text = say.Text("More files have similar notes, which are not shown.")
	}
	if alike <= notesMax && !slices.Contains(r.notes, note) {
		r.notes = append(r.notes, note)
	}
}

// checkChoices returns an error if the teacher has named a column that no sheet has.
func (r *reader) checkChoices() error {
	for _, choice := range []string{r.NameColumn, r.IDColumn} {
		if !r.matchedChoices[choice] {
			return say.Error("no sheet with results has the column “{column}” (columns found: {columns})", clean(choice, nameLengthMax), cmp.Or(strings.Join(r.columns, ", "), say.Text("none")))
		}
	}
	return nil
}
