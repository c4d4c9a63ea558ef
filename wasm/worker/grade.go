package main

import (
	"encoding/json"

	"glassraft/core/say"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
	"glassraft/web"
)

// gradeFiles grades what was dropped on the page, and encodes the table for wasm/challenge/grades.
func gradeFiles(challenges, dropped []grade.File, progress func(float64)) ([]byte, error) {
	in := grade.Input{Challenges: challenges, Results: dropped, Each: func(count int, play func(int)) {
		for i := range count {
			progress(float64(i) / float64(count))
			play(i)
		}
	}}
	for _, c := range web.Challenges() {
		in.Course = append(in.Course, c.Text)
	}
	t, err := grade.Grade(in)
	if err != nil {
		return nil, err
	}
	csv := grade.CSV(t) // It stays English, for the scripts that teachers run on it.
	translate(t)
	return json.Marshal(table.Answer{Table: *t, CSV: csv})
}

// translate translates the texts that were filled in here, which the page's program can't look up.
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
}
