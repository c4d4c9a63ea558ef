package main

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
	"glassraft/web"
)

func TestGradingKnowsTheCourseAndReportsProgress(t *testing.T) {
	t.Parallel()
	c, err := challenge.Parse(web.Challenges()[0].Text)
	require.NoError(t, err)
	a, err := c.Replay(c.Solution)
	require.NoError(t, err)
	var fractions []float64
	encoded, err := gradeFiles(grade.Input{Results: []grade.File{grade.Text("a", a.Result("A")), grade.Text("b", a.Before.Result("B"))}}, nil,
		func(fraction float64) { fractions = append(fractions, fraction) })
	require.NoError(t, err)
	var answer table.Answer
	require.NoError(t, json.Unmarshal(encoded, &answer))
	require.Equal(t, "1 solved, 1 not solved, 0 not counted", answer.Summary())
	require.Equal(t, grade.CSV(&answer.Table), answer.CSV)
	require.Equal(t, []float64{0, 0.5}, fractions)

	_, err = gradeFiles(grade.Input{Challenges: []grade.File{grade.Text("notes", "Week 3")}}, nil, nil)
	require.ErrorContains(t, err, "notes: it holds neither a challenge")
}
