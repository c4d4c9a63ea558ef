package main

import (
	"encoding/json"

	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
	"glassraft/web"
)

// gradeFiles grades what was dropped on the page, and encodes the table for wasm/app/grades.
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
	return json.Marshal(table.Answer{Table: *t, CSV: grade.CSV(t)})
}
