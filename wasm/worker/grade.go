package main

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
	"glassraft/web"
)

// playedMoves caches the outcomes of the moves that have been replayed. It is returned with the grades, and the web app
// passes it back unread with the next grading task, which then doesn't replay the same moves.
type playedMoves struct {
	Played       grade.Played
	Translations map[string]string // for the outcomes' notes, which can be translated only when they are created
}

// readJSON decodes the first file, if there is one.
func readJSON(files []grade.File, into any) error {
	if len(files) == 0 {
		return nil
	}
	text, err := files[0].Read()
	if err != nil {
		return err
	}
	return json.Unmarshal(text, into)
}

// gradeFiles grades the files that the user dropped on the page, and returns the table as JSON for
// wasm/mode/challenge/grades. settings and earlier hold at most one JSON file each; earlier is the output of the
// previous call. texts is the current translation catalogue, or nil.
func gradeFiles(in grade.Input, settings, earlier []grade.File, texts say.Catalogue, progress func(float64)) ([]byte, error) {
	cache := playedMoves{Played: grade.Played{}, Translations: map[string]string{}}
	if err := errors.Join(readJSON(settings, &in.Settings), readJSON(earlier, &cache)); err != nil {
		return nil, err
	}
	if texts != nil {
		maps.Copy(texts, cache.Translations)
	}
	in.Played = cache.Played
	in.Linked, in.FindsClass = web.ChallengeText, true
	in.Each = func(count int, play func(int)) {
		for i := range count {
			progress(float64(i) / float64(count))
			play(i)
		}
	}
	for _, c := range web.Challenges() {
		in.Course = append(in.Course, c.Text)
	}
	t, err := grade.Grade(in)
	if err == nil && dropHiddenFills(&in.Settings, t.Gradebook) {
		t, err = grade.Grade(in)
	}
	if err != nil {
		return nil, err
	}
	csv := grade.CSV(t) // The CSV is not translated, because teachers process it with scripts.
	translate(t)
	for _, outcomes := range cache.Played {
		for _, o := range outcomes {
			cache.Translations[o.Note] = say.Shown(o.Note)
		}
	}
	return json.Marshal(struct {
		table.Answer
		playedMoves
	}{table.Answer{Table: *t, CSV: csv, Settings: in.Settings}, cache})
}

// dropHiddenFills forgets each column that the dialog's menus don't offer, and its points. Such a choice was made for an
// earlier class list. It reports whether there was one.
func dropHiddenFills(s *table.Settings, book *table.Gradebook) (hasDropped bool) {
	if book == nil {
		return false
	}
	for i, fill := range s.Fills {
		isOffered := slices.ContainsFunc(book.Columns, func(c table.Column) bool { return c.Name == fill.Column })
		if fill.Column != "" && (!isOffered || i >= len(book.Challenges)) {
			s.Fills[i], hasDropped = table.Fill{}, true
		}
	}
	return hasDropped
}

// translate translates the table's strings in place. The main module can't do that, because the translation of a string
// from say.Fill is known only to the program that built the string.
func translate(t *table.Table) {
	for i := range t.Rows {
		r := &t.Rows[i]
		r.Differences = say.Shown(r.Differences)
		r.Identical = say.Shown(r.Identical)
		r.Note = say.Shown(r.Note)
		r.Source = say.Shown(r.Source)
	}
	for i := range t.Offered {
		t.Offered[i].Source = say.Shown(t.Offered[i].Source)
	}
	for i := range t.Notes {
		t.Notes[i].Text = say.Shown(t.Notes[i].Text)
	}
	for i := range t.Unreadable {
		u := &t.Unreadable[i]
		u.Source, u.Why = say.Shown(u.Source), say.Shown(u.Why)
	}
	if t.Gradebook == nil {
		return
	}
	for i := range t.Gradebook.Students {
		s := &t.Gradebook.Students[i]
		s.Note = say.Shown(s.Note)
	}
	for i := range t.Gradebook.Uploads {
		u := &t.Gradebook.Uploads[i]
		u.Source, u.Why = say.Shown(u.Source), say.Shown(u.Why)
	}
	if filled := t.Gradebook.Filled; filled != nil {
		filled.Problem = say.Shown(filled.Problem)
		for i, warning := range filled.Warnings {
			filled.Warnings[i] = say.Shown(warning)
		}
	}
}
