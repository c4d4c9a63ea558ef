package draw_test

import (
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/mode/challenge/grades"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

func TestGradesLeadToResultsAndBack(t *testing.T) {
	t.Parallel()
	result, err := os.ReadFile("../../../grade/testdata/version1/result.txt")
	require.NoError(t, err)
	answer, err := json.Marshal(table.Answer{CSV: "who\n",
		Offered: []table.Challenge{{Title: "Mine", Source: "r/mine.txt", Script: "text"}},
		Rows:    []table.Row{{Who: "<b>A", Checked: true, Solved: true, Moves: 6, Script: string(result)}, {Who: "B", Note: "Damaged."}}})
	require.NoError(t, err)
	m := pagetest.Page(t, 3)
	text := func(key string) string { e, _ := scenetest.Find(scene.Draw(m), key); return e.Text }
	click := func(key string) []browser.Request {
		e, ok := scenetest.Find(scene.Draw(m), key)
		require.True(t, ok, key)
		m.Window.TakeRequests()
		require.NoError(t, m.Update(app.Act{ID: action.ID(scenetest.Attr(e, "data-act")), Arg: scenetest.Attr(e, "data-arg")}))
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
	_, hasTable := scenetest.Find(scene.Draw(m), "grades.table")
	require.False(t, hasTable)
}

// gradesPage is a page with the sample challenge and result of package grade.
type gradesPage struct {
	*app.Model
	t                 *testing.T
	challenge, result string
}

func newGradesPage(t *testing.T) gradesPage {
	read := func(name string) string {
		content, err := os.ReadFile("../../../grade/testdata/version1/" + name)
		require.NoError(t, err)
		return string(content)
	}
	return gradesPage{pagetest.Page(t, 3), t, read("challenge.txt"), read("result.txt")}
}

func (p gradesPage) show(graded table.Table) {
	answer, err := json.Marshal(table.Answer{Table: graded})
	require.NoError(p.t, err)
	require.NoError(p.t, p.Update(app.Grading{}))
	require.NoError(p.t, p.Update(app.Graded{Answer: answer}))
}

func (p gradesPage) has(testID string) []vdom.Element {
	return scenetest.WithAttr(scene.Draw(p.Model), "data-testid", testID)
}

func (p gradesPage) click(testID string) []browser.Request {
	found := p.has(testID)
	require.Len(p.t, found, 1, testID)
	p.Window.TakeRequests()
	require.NoError(p.t, p.Update(app.Act{ID: action.ID(scenetest.Attr(found[0], "data-act")), Arg: scenetest.Attr(found[0], "data-arg")}))
	return p.Window.TakeRequests()
}

func TestAnOpenedResultKeepsTheTablesVerdict(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	p.show(table.Table{Rows: []table.Row{
		{Who: "A", Checked: true, Solved: true, Script: p.result}, {Who: "B"},
		{Who: "C", Differences: "its goals", Script: p.result}, {Who: "D", Unknown: true, Script: p.result},
	}})
	for _, step := range []struct{ button, heading, class, trust string }{
		{"grade-open-0", "Solved", "won", "tip"},
		{"grades-next", "Doesn’t count", "lost", "box bad"},
		{"grades-next", "Solves the challenge that came with it", "", "fault"},
	} {
		p.click(step.button)
		verdict := p.has("challenge-verdict")[0]
		heading, _ := scenetest.Find(scene.Draw(p.Model), verdict.Key+".text")
		require.Equal(t, []string{step.heading, step.class, step.trust}, []string{heading.Text, scenetest.Attr(verdict, "class"), scenetest.Attr(p.has("result-trust")[0], "class")})
	}
	require.Empty(t, p.has("grades-next"))
	p.click("grades-back")
	require.Len(t, p.has("grades-row"), 4)
	require.Empty(t, p.has("grade-own-0"), "a result's copy is not the teacher's challenge")
}

func TestGradingOffersTheTeachersOwnChallenge(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	require.NoError(t, p.Load(p.challenge))
	code := p.Challenges.Attempt().Challenge.Code()
	p.show(table.Table{Unknown: 1, Rows: []table.Row{{Who: "A", Unknown: true}}})
	require.Contains(t, p.has("grade-own-0")[0].Text, "Use “Homework: a quiet election”")
	require.Empty(t, p.has("grade-own-1"))
	require.Contains(t, p.click("grade-own-0"), browser.GradeAgainst{Name: "this browser", Script: p.challenge})

	p.click("grade-link")
	require.Len(t, p.has("dialog-error"), 1, "the field is empty")
	require.NoError(t, p.Update(app.Input{Field: grades.LinkField, Text: " #lesson1.x "}))
	require.Contains(t, p.click("grade-link"), browser.GradeAgainst{Name: "your link", Script: "#lesson1.x"})

	p.show(table.Table{Challenges: []table.Challenge{{Code: code}}, Unknown: 1, Rows: []table.Row{{Unknown: true}}})
	require.Empty(t, p.has("grade-own-0"), "it counts already")
}

func TestTheGradebookAndTheMenusOfTheSettings(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	p.show(table.Table{Rows: []table.Row{{Who: "A"}}})
	require.Empty(t, p.has("grade-name-column"))
	require.Empty(t, p.has("grade-save-book"))
	require.Contains(t, p.click("grade-choose-class"), browser.ChooseFile{Kind: browser.ChooseClass})

	p.show(table.Table{
		Rows:       []table.Row{{Who: "A", ID: "007"}},
		Columns:    []string{"Nafn"},
		Notes:      []table.Note{{About: table.AboutEncoding, Asks: true, Text: "Choose its encoding."}, {About: table.AboutClass, Text: "1 student"}},
		Challenges: []table.Challenge{{Title: "Mine"}, {Title: "Elect S1", Source: "the course", Script: "text"}},
		Gradebook: &table.Gradebook{
			Challenges: []string{"Homework"},
			Students:   []table.Student{{Who: "A", Scores: []string{"1"}, Total: "1"}},
			Uploads:    []table.Upload{{Who: "B", Source: "b.txt", Why: "It has no name."}},
			CSV:        "name\n",
		},
	})
	require.Len(t, p.has("gradebook-row"), 1)
	require.Empty(t, p.has("grade-set-0"))
	require.Contains(t, p.click("grade-set-1"), browser.GradeAgainst{Name: "the course", Script: "text"})
	require.Equal(t, "B (b.txt) doesn’t count. It has no name.", p.has("gradebook-unmatched")[0].Text)
	require.Contains(t, p.click("grade-save-book"), browser.Download{Name: "gradebook.csv", Type: "text/csv", Bytes: []byte("name\n")})
	require.NoError(t, p.Update(app.Act{ID: action.GradeNameColumn, Arg: "Nafn"}))
	require.NoError(t, p.Update(app.Act{ID: action.ID(scenetest.Attr(p.has("grade-encoding")[0], "data-change")), Arg: "gbk"}))
	require.Contains(t, p.Window.TakeRequests(), browser.GradeWith{Settings: `{"NameColumn":"Nafn","IDColumn":"","Encoding":"gbk"}`})
}

// choose chooses a value in a menu or a field, and returns the settings with which the results are graded again.
func (p gradesPage) choose(testID, value string) (settings table.Settings) {
	control := p.has(testID)[0]
	p.Window.TakeRequests()
	require.NoError(p.t, p.Update(app.Act{ID: action.ID(scenetest.Attr(control, "data-change")), Arg: scenetest.Attr(control, "data-arg") + value}))
	for _, r := range p.Window.TakeRequests() {
		if with, is := r.(browser.GradeWith); is {
			require.NoError(p.t, json.Unmarshal([]byte(with.Settings), &settings))
		}
	}
	return settings
}

func TestMenusGiveAResultToStudents(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: &table.Gradebook{
		Students: []table.Student{{Key: "007"}, {Key: "008"}},
		Uploads:  []table.Upload{{Key: "a.txt", Students: []int{0}}, {Key: "b.txt", Why: "It has no name."}},
	}})
	require.Empty(t, p.has("grade-assign-0-0"), "nothing speaks against this match")
	p.choose("grade-assign-1-0", "1")
	require.Equal(t, []table.Assigned{{Source: "b.txt", Students: []string{"008", "007"}}}, p.choose("grade-assign-1-1", "0").Assigned)
	require.Equal(t, []table.Assigned{{Source: "b.txt", Students: []string{"007"}}}, p.choose("grade-assign-1-0", grades.None).Assigned)
	require.Contains(t, p.click("grade-unassign-1"), browser.GradeWith{Settings: `{"NameColumn":"","IDColumn":"","Encoding":""}`})
	p.choose("grade-pick", "0")
	require.Equal(t, []table.Assigned{{Source: "a.txt"}}, p.choose("grade-assign-0-0", grades.None).Assigned)
}

func TestOneClickAcceptsALikelyStudent(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: &table.Gradebook{
		Students: []table.Student{{Key: "007", Who: "Ann", ID: "007"}, {Key: "008", Who: "Li"}, {Key: "009", Who: "Sam"}},
		Uploads: []table.Upload{
			{Key: "a.txt", Source: "a.txt", Likely: []int{0}, Why: "It has another id."},
			{Key: "b.txt", Source: "b.txt", Students: []int{1}, Likely: []int{2}, Why: "They are a team."},
		},
	}})
	require.Equal(t, []string{"Should a.txt count for Ann (007)? It has another id.", "Should b.txt also count for Sam? They are a team."},
		scenetest.TextsOf(scene.Draw(p.Model), "gradebook-question"))
	require.Equal(t, "Yes, credit Ann", p.has("grade-accept-0-0")[0].Text)
	p.click("grade-accept-0-0")
	p.click("grade-accept-1-2")
	require.Equal(t, []table.Assigned{{Source: "a.txt", Students: []string{"007"}}, {Source: "b.txt", Students: []string{"008", "009"}}},
		p.Grades.Table.Settings.Assigned)
	require.Empty(t, p.has("gradebook-question"))
}

func TestTheGradebookOfAnLMSIsShownButNotSaved(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: &table.Gradebook{LMS: "Canvas", Students: []table.Student{{Who: "A"}}}})
	require.Len(t, p.has("gradebook-row"), 1)
	require.Empty(t, p.has("grade-save-book"))
	require.Contains(t, p.has("gradebook-refusal")[0].Text, "into Canvas could erase grades. Fill in a column")
}

func TestALargeClassGetsALimitedNumberOfMenus(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	book := &table.Gradebook{Students: make([]table.Student, 1000), Uploads: slices.Repeat([]table.Upload{{Key: "a"}}, 1000)}
	book.Uploads[999].Key = "last"
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: book})
	require.Len(t, p.has("gradebook-unmatched"), 11)
	p.choose("grade-pick", "999")
	require.Len(t, p.has("grade-assign-999-0"), 1)
}

func TestTheTeachersFileIsSavedOnceItsChangesAreShown(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	book := &table.Gradebook{Challenges: []string{"One", "Two"}, Columns: []table.Column{{Name: "HW", Points: "10"}}}
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: book})
	require.Empty(t, p.click("grade-save-filled"), "no column is chosen")
	require.Equal(t, "true", scenetest.Attr(p.has("grade-save-filled")[0], "aria-disabled"))
	p.choose("grade-fill-column-1", "0")
	require.Equal(t, "10", scenetest.Attr(p.has("grade-fill-points-1")[0], "placeholder"))
	require.Equal(t, []table.Fill{{}, {Column: "HW", Points: "2,5"}}, p.choose("grade-fill-points-1", "2,5").Fills)

	book.Filled = &table.Filled{Name: "class-graded.csv", Content: []byte{0xff}, Changes: []table.Change{{Who: "A", New: "10"}}}
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: book})
	require.Len(t, p.has("fill-change"), 1)
	require.Contains(t, p.click("grade-save-filled"), browser.Download{Name: "class-graded.csv", Type: "application/octet-stream", Bytes: []byte{0xff}})
	require.NoError(t, p.Update(app.Grading{}))
	require.Empty(t, p.click("grade-save-filled"), "it waits for the worker")
	book.Filled.Content = []byte("new")
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: book})
	require.Contains(t, p.Window.TakeRequests(), browser.Download{Name: "class-graded.csv", Type: "application/octet-stream", Bytes: []byte("new")})
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: book})
	require.Empty(t, p.Window.TakeRequests(), "one click saves once")

	p.choose("grade-fill-column-1", "0")
	p.choose("grade-fill-points-1", "many")
	p.click("grade-save-filled")
	book.Filled.Problem = "that is not a number"
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: book})
	require.Empty(t, p.Window.TakeRequests())
	require.Empty(t, p.click("grade-save-filled"))
	require.Contains(t, p.has("fill-status")[0].Text, "not a number")
}

func TestNoFileIsOlderThanTheLatestChoice(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	book := &table.Gradebook{Challenges: []string{"One"}, Columns: []table.Column{{Name: "HW"}}, Uploads: []table.Upload{{}}, Assigned: "source,student\n"}
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: book})
	p.choose("grade-fill-column-0", "0")
	for _, button := range []string{"grade-save", "grade-save-book", "grade-save-assigned", "grade-save-filled"} {
		require.Empty(t, p.click(button), button)
	}

	require.NoError(t, p.Update(app.Graded{Error: "Its worker did not start."}))
	require.Empty(t, p.Window.TakeRequests(), "a failure saves nothing")
	require.Equal(t, grades.None, p.has("grade-fill-column-0")[0].Value, "the menu shows what the files have")
	require.Len(t, p.click("grade-save-book"), 1)
}

func TestMatchesMadeByHandAreUnsavedUntilAFileHasThem(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	answer := func(student string) {
		pagetest.Send(t, m, app.Graded{Answer: pagetest.AsJSON(t, table.Answer{
			Gradebook: &table.Gradebook{},
			Settings:  table.Settings{Assigned: []table.Assigned{{Source: "a.txt", Students: []string{student}}}},
		})})
	}
	pagetest.Send(t, m, app.Grading{})
	require.False(t, m.Grades.HasUnsavedMatches())
	answer("007")
	pagetest.Act(t, m, action.SaveGrades, "") // This table has no matches in it.
	require.True(t, m.Grades.HasUnsavedMatches())
	pagetest.Act(t, m, action.SaveGradebook, "")
	answer("007")
	require.False(t, m.Grades.HasUnsavedMatches())

	answer("008")
	pagetest.Act(t, m, action.CloseDialog, "")
	pagetest.Send(t, m, app.Grading{})
	require.True(t, m.Grades.HasUnsavedMatches(), "more files don't replace the table")
	pagetest.Act(t, m, action.ClearGrades, "")
	require.True(t, m.Grades.HasUnsavedMatches(), "the first click only warns")
	require.Contains(t, scenetest.TextIn(scene.Draw(m), "card.error"), "aren’t saved")
	pagetest.Act(t, m, action.ClearGrades, "")
	require.False(t, m.Grades.HasUnsavedMatches())
}

func TestAQuestionAboutAPairTakesOneAnswer(t *testing.T) {
	t.Parallel()
	for button, want := range map[string][]string{"grade-accept-0-all": {"007", "008"}, "grade-accept-0-1": {"008"}, "grade-accept-0-none": nil} {
		p := newGradesPage(t)
		p.show(table.Table{Rows: []table.Row{{}}, Gradebook: &table.Gradebook{
			Students: []table.Student{{Key: "007", Who: "Ann"}, {Key: "008", Who: "Li"}},
			Uploads:  []table.Upload{{Key: "a.txt", Likely: []int{0, 1}}},
		}})
		require.Equal(t, "Credit only Li", p.has("grade-accept-0-1")[0].Text)
		p.click(button)
		require.Equal(t, []table.Assigned{{Source: "a.txt", Students: want}}, p.Grades.Table.Settings.Assigned, button)
		require.Empty(t, p.has("gradebook-question"), button)
	}
}

func TestABatchOfQuestionsIsAcceptedTogether(t *testing.T) {
	t.Parallel()
	p := newGradesPage(t)
	p.show(table.Table{Rows: []table.Row{{}}, Gradebook: &table.Gradebook{
		Students: []table.Student{{Key: "007", Who: "Ann"}, {Key: "008", Who: "Li"}, {Key: "009", Who: "Sam"}},
		Uploads: []table.Upload{
			{Key: "a", Source: "a", Likely: []int{0}, Reason: "login", Why: "A login."},
			{Key: "b", Source: "b", Likely: []int{1}, Reason: "address", Why: "An address."},
			{Key: "c", Source: "c", Likely: []int{2}, Reason: "login", Why: "A login."},
			{Key: "d", Source: "d"},
		},
	}})
	texts := func(testID string) []string { return scenetest.TextsOf(scene.Draw(p.Model), testID) }
	require.Equal(t, []string{"a", "c"}, texts("batch-source"))
	require.Equal(t, []string{"Ann", "Sam"}, texts("batch-student"))
	require.Equal(t, []string{"Should b count for Li? An address."}, texts("gradebook-question"))
	require.Equal(t, []string{"4 results still need your decision, so grades may be missing."}, texts("grades-waiting"))
	require.Regexp(t, "; in all, 4 results need your decision$", texts("gradebook-status")[0])
	require.Equal(t, scenetest.Attr(p.has("grades-waiting")[0], "id"), scenetest.Attr(p.has("grade-save-filled")[0], "aria-describedby"))

	require.Len(t, p.click("grade-confirm-all-0"), 1, "the worker grades once")
	ann, sam := table.Assigned{Source: "a", Students: []string{"007"}}, table.Assigned{Source: "c", Students: []string{"009"}}
	require.Equal(t, []table.Assigned{ann, sam}, p.Grades.Table.Settings.Assigned)
	require.Equal(t, "true", p.has("grade-confirm-2")[0].Value)
	require.Equal(t, []table.Assigned{ann}, p.choose("grade-confirm-2", "").Assigned)
	require.Len(t, p.has("grade-assign-2-0"), 1, "another student can be chosen instead")
	require.Equal(t, []table.Assigned{ann, sam}, p.choose("grade-confirm-2", "true").Assigned)

	p.click("grade-accept-1-1")
	p.click("grade-accept-3-none")
	require.Empty(t, p.has("grades-waiting"))
	p.click("grade-confirm-all-0") // It now undoes the batch.
	require.Equal(t, []table.Assigned{{Source: "b", Students: []string{"008"}}, {Source: "d"}}, p.Grades.Table.Settings.Assigned)
}

func TestTheDialogAsksOnceAboutResultsThatNeedOtherMeanings(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	show := func(answer ...string) {
		claims := &table.Claims{Results: 2, Releases: []string{"1.6", "1.7"}, IsOpen: len(answer) == 0}
		rows := []table.Row{{Who: "A", Checked: true, IsUndecided: claims.IsOpen}}
		text, err := json.Marshal(table.Answer{Claims: claims, Rows: rows, Settings: table.Settings{AlsoMeanings: answer}})
		require.NoError(t, err)
		require.NoError(t, m.Update(app.Graded{Answer: text}))
	}
	find := func(key string) vdom.Element {
		e, ok := scenetest.Find(scene.Draw(m), key)
		require.True(t, ok, key)
		return e
	}
	require.NoError(t, m.Update(app.Grading{}))
	show()
	require.Contains(t, find("grades.claims.text").Text, "2 results solve their challenge only in release 1.6 or 1.7")
	require.Equal(t, "0 solved, 0 not solved, 0 not counted, 1 undecided", find("grades.status").Text)
	for key, answer := range map[string][]string{"grades.claims.yes": {"1.6", "1.7"}, "grades.claims.no": {table.NoOtherMeanings}} {
		button := find(key)
		require.Equal(t, "false", scenetest.Attr(button, "aria-pressed"))
		m.Window.TakeRequests()
		require.NoError(t, m.Update(app.Act{ID: action.ID(scenetest.Attr(button, "data-act")), Arg: scenetest.Attr(button, "data-arg")}))
		want, err := json.Marshal(table.Settings{AlsoMeanings: answer})
		require.NoError(t, err)
		require.Contains(t, m.Window.TakeRequests(), browser.GradeWith{Settings: string(want)})
		show(answer...)
		require.Equal(t, "true", scenetest.Attr(find(key), "aria-pressed"))
	}
}
