package main

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/say"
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
	encoded, err := gradeFiles(grade.Input{Results: []grade.File{grade.Text("a", a.Result("A")), grade.Text("b", a.Before.Result("B"))}}, nil, nil, nil,
		func(fraction float64) { fractions = append(fractions, fraction) })
	require.NoError(t, err)
	var answer table.Answer
	require.NoError(t, json.Unmarshal(encoded, &answer))
	require.Equal(t, "1 solved, 1 not solved, 0 not counted", answer.Summary())
	require.Equal(t, grade.CSV(&answer.Table), answer.CSV)
	require.Equal(t, []float64{0, 0.5}, fractions)

	_, err = gradeFiles(grade.Input{Challenges: []grade.File{grade.Text("notes", "Week 3")}}, nil, nil, nil, nil)
	require.ErrorContains(t, err, "notes: it holds neither a challenge")
}

// It sets the language, so it can't run in parallel.
func TestAChoicePlaysNoResultAgain(t *testing.T) {
	const homework = "glassraft 1\ntitle Homework\nchallenge Elect S1.\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	t.Cleanup(func() { say.Use(nil) })
	run := func(challenge string, earlier ...grade.File) (answer string, plays int) {
		texts := say.Catalogue{"Goal not reached: “{goal}”.": "Missed: {goal}"}
		say.Use(texts)
		in := grade.Input{Challenges: []grade.File{grade.Text("h", challenge)}}
		in.Results = []grade.File{grade.Text("a", challenge+"result A\n  campaign 1\n"), grade.Text("b", challenge+"result B\n")}
		encoded, err := gradeFiles(in, nil, earlier, texts, func(float64) { plays++ })
		require.NoError(t, err)
		return string(encoded), plays
	}
	first, plays := run(homework)
	require.Equal(t, 2, plays)
	require.Contains(t, first, `"Note":"Missed: S1 wins"`)

	second, plays := run(homework, grade.Text("earlier", first))
	require.Zero(t, plays)
	require.Equal(t, first, second)

	_, plays = run(homework+"budget 5\n", grade.Text("earlier", first))
	require.Equal(t, 2, plays, "the moves may achieve something else in another challenge")
}

func TestAnotherClassListForgetsTheColumnsThatItLacks(t *testing.T) {
	t.Parallel()
	const homework = "glassraft 1\ntitle Homework\nchallenge Elect S1.\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	run := func(heading string) (answer table.Answer) {
		in := grade.Input{Challenges: []grade.File{grade.Text("h", homework)}, Results: []grade.File{grade.Text("a", homework+"result A B\n  campaign 1\n")}}
		in.Class = []grade.File{grade.Text("class.csv", "Name,"+heading+"\nPoints Possible,20\nA B,\n")}
		settings := grade.Text("settings", `{"Fills":[{"Column":"Homework 4","Points":"7.5"}]}`)
		encoded, err := gradeFiles(in, []grade.File{settings}, nil, nil, func(float64) {})
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(encoded, &answer))
		return answer
	}
	require.Equal(t, "7.5", run("Homework 4").Gradebook.Filled.Changes[0].New)

	answer := run("Homework 4 (1234)")
	require.Nil(t, answer.Gradebook.Filled)
	require.Equal(t, []table.Fill{{}}, answer.Settings.Fills)
	require.Equal(t, []string{"1"}, answer.Gradebook.Students[0].Scores)
}
