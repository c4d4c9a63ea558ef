package grade

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// reader reads all files of one grading. It collects what the teacher should know about how it read them.
type reader struct {
	table.Settings
	metadata map[string][]student // who uploaded a path, according to a file next to it

	unreadLists []File // those that listedNames has yet to read
	listed      []string

	notes          []table.Note
	columns        []string        // those among which the teacher can choose
	matchedChoices map[string]bool // the settings that have named a column
}

// notesMax limits the notes of each kind. Each of a thousand files could have its own.
const notesMax = 10

func newReader(s table.Settings) *reader {
	return &reader{Settings: s, metadata: map[string][]student{}, matchedChoices: map[string]bool{"": true}}
}

// listedNames returns the names in whatever may be the class list. Few archives need them, so it reads them on demand. It skips a file whose own
// encoding is a guess, which would confirm itself.
func (r *reader) listedNames() []string {
	for _, f := range r.unreadLists {
		trial := newReader(r.Settings)
		k, err := trial.readClass(f, nil)
		if err != nil || slices.ContainsFunc(trial.notes, func(n table.Note) bool { return n.Asks }) {
			continue
		}
		for _, s := range k.students {
			r.listed = append(r.listed, s.name)
		}
	}
	r.unreadLists = nil
	return r.listed
}

// collectAll returns the entries of all files, in the order of their names.
func (r *reader) collectAll(files []File) (submissions []submission) {
	byName := func(a, b File) int { return cmp.Compare(a.Name, b.Name) }
	for _, f := range slices.SortedStableFunc(slices.Values(files), byName) {
		submissions = append(submissions, r.collect(f, 0)...)
	}
	setKeys(submissions)
	return withoutLMSFiles(r.attribute(submissions))
}

// setKeys numbers the entries that have the same source.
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
