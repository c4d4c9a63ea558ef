package scene_test

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/scene"
)

func TestGradesLeadToResultsAndBack(t *testing.T) {
	t.Parallel()
	result, err := os.ReadFile("../grade/testdata/version1/result.txt")
	require.NoError(t, err)
	answer, err := json.Marshal(table.Answer{CSV: "who\n", Table: table.Table{
		Offered: []table.Challenge{{Title: "Mine", Source: "r/mine.txt", Script: "text"}},
		Rows:    []table.Row{{Who: "<b>A", Checked: true, Solved: true, Moves: 6, Script: string(result)}, {Who: "B", Note: "Damaged."}},
	}})
	require.NoError(t, err)
	m := page(t, 3)
	text := func(key string) string { e, _ := find(scene.Draw(m), key); return e.Text }
	click := func(key string) []browser.Request {
		e, ok := find(scene.Draw(m), key)
		require.True(t, ok, key)
		m.Window.TakeRequests()
		require.NoError(t, m.Update(app.Act{ID: action.ID(attr(e, "data-act")), Arg: attr(e, "data-arg")}))
		return m.Window.TakeRequests()
	}

	require.NoError(t, m.Update(app.Grading{}))
	require.NoError(t, m.Update(app.Grading{Fraction: 0.5}))
	require.Equal(t, "Grading … 50 %", text("grades.status"))
	require.Contains(t, text("grades.caution"), "homework, not exams")
	require.NoError(t, m.Update(app.Graded{Answer: answer}))
	require.Equal(t, "1 solved, 0 not solved, 1 not counted", text("grades.status"))
	require.Equal(t, []string{"<b>A", "B"}, []string{text("grade-open-0"), text("grades.1.who")}, "only a result that can be read is a button")
	require.Contains(t, click("grade-choose-challenges"), browser.ChooseFile{Kind: browser.ChooseChallenges})
	require.Contains(t, click("grade-against-0"), browser.GradeAgainst{Name: "r/mine.txt", Script: "text"})
	require.Contains(t, click("grade-save"), browser.Download{Name: "grades.csv", Type: "text/csv", Bytes: []byte("who\n")})

	require.NoError(t, m.Update(app.Graded{Error: "It is no challenge."}))
	require.Equal(t, "It is no challenge.", text("card.error"))
	click("grade-open-0")
	require.False(t, m.Dialogs.IsOpen())
	require.Equal(t, 6, m.Challenges.Attempt().Count)

	require.NoError(t, m.Update(app.Act{ID: action.GradeResults}))
	require.Equal(t, "<b>A", text("grade-open-0"))
	require.Contains(t, click("grade-clear"), browser.ForgetResults{})
	_, hasTable := find(scene.Draw(m), "grades.table")
	require.False(t, hasTable)
}
