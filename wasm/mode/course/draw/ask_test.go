package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/web"
)

func TestAskingOpensAnAnswerAndBackReturns(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "course")
	after := func(msg app.Msg) string {
		m.Window.TakeRequests()
		require.NoError(t, m.Update(msg))
		return scenetest.Outline(m, ui.RootCourse)
	}
	require.Contains(t, after(app.Input{Field: course.QueryField, Text: "red zebras"}), "Loading the questions")
	require.Contains(t, after(app.Act{ID: action.OpenAnswer}), "Loading the questions")
	require.Contains(t, after(app.FileFetched{Path: web.QuestionsIndex, Error: "offline"}), "could not be loaded: offline")
	retry, _ := scenetest.RequireTestID(t, m, "ask-retry")
	require.NotContains(t, after(app.Act{ID: action.ID(scenetest.Attr(retry, "data-act"))}), "Try again")
	require.Contains(t, m.Window.TakeRequests(), browser.FetchFile{Path: web.QuestionsIndex})
	require.Contains(t, after(app.FileFetched{Path: web.QuestionsIndex, Content: pagetest.AsJSON(t, []web.Question{
		{ID: "a", Text: "A zebra?", Answer: "Yes.", Page: "logs", Anchor: "top"},
		{ID: "b", Text: "A red zebra?", Answer: "No.", Lesson: "first-election", Anchor: "3"},
	})}), "Loading the questions")
	require.True(t, m.Moving())
	require.Contains(t, after(app.Animate{}), "step 3 of ")
	require.False(t, m.Moving())

	after(app.Act{ID: action.OpenAnswer, Arg: "a"})
	require.Contains(t, m.Window.TakeRequests(), browser.OpenPage{Address: "logs.html#top"})
	after(app.Act{ID: action.OpenAnswer})
	require.Equal(t, "lesson.first-election.3", m.Lessons.Link())
	require.Contains(t, scenetest.Words(m, "lesson.asked"), "A red zebra?")
	require.Equal(t, "lesson.first-election.3.lookup", m.Navigation.Location().Fragment)
	require.Contains(t, after(app.OpenLink{Fragment: "course"}), "The 2 closest questions")
	require.Empty(t, m.Course.EncodeProgress())
	field, _ := scenetest.Find(scene.Draw(m), "course.query")
	require.Equal(t, "1", scenetest.Attr(field, "data-focus"), "the field has the focus after Back")

	require.NotContains(t, after(app.Act{ID: action.ReplaceQuery}), "zebra")
	field, _ = scenetest.Find(scene.Draw(m), "course.query")
	require.Equal(t, "2", scenetest.Attr(field, "data-focus"), "the field takes the focus from the button")
	after(app.Act{ID: action.OpenLesson, Arg: "a-write"})
	require.Equal(t, "lesson.a-write.1", m.Navigation.Location().Fragment)
}

func TestALinkToAQuestionShowsItsAnswerUntilTheReaderGoesOn(t *testing.T) {
	t.Parallel()
	list := pagetest.AsJSON(t, []web.Question{{ID: "b", Text: "A zebra?", Answer: "No.", Lesson: "first-election", Anchor: "4"}})
	for _, id := range []action.ID{action.CloseAnswer, action.LessonContinue, action.LessonBack} {
		m := pagetest.StartedWith(t, "", "ask.b).")
		require.Contains(t, m.Window.TakeRequests(), browser.FetchFile{Path: web.QuestionsIndex})
		pagetest.Send(t, m, app.FileFetched{Path: web.LessonsIndex, Content: pagetest.AsJSON(t, m.Course.Lessons)})
		pagetest.Send(t, m, app.FileFetched{Path: web.QuestionsIndex, Content: list})
		require.Equal(t, "lesson.first-election.4", m.Lessons.Link())
		require.Equal(t, "A zebra? | No.", scenetest.Words(m, "lesson.asked"))
		pagetest.Press(t, m, id)
		require.NotContains(t, scenetest.Words(m, "lesson."), "zebra", id)
	}
	for failure, want := range map[string]string{"": "no lesson here answers its question", "offline": "could not be loaded: offline"} {
		m := pagetest.StartedWith(t, "", "ask.unknown")
		err := m.Update(app.FileFetched{Path: web.QuestionsIndex, Content: list, Error: failure})
		require.Equal(t, failure == "", err != nil, "a failed download is reported once, in the notice")
		require.Contains(t, m.Notices.Current.Text, want)
	}
}

func TestALookAtAStepIsNoProgress(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "course")
	require.NoError(t, m.Update(app.Act{ID: action.OpenLesson, Arg: "two-leaders"}))
	require.NoError(t, m.Update(app.Act{ID: action.LessonGoTo, Arg: "2"}))
	require.NoError(t, m.Update(app.OpenLink{Fragment: "course"}))
	before := m.Course.Path().Next
	for _, link := range []string{"lesson.a-write.999", "lesson.two-leaders.1", "lesson.two-leaders.6"} {
		require.NoError(t, m.Update(app.OpenLink{Fragment: link}))
		require.NoError(t, m.Update(app.OpenLink{Fragment: "course"}))
		require.Regexp(t, `^two-leaders:2/\d+$`, m.Course.EncodeProgress(), link)
		require.Zero(t, m.Course.Totals(), link)
		require.Equal(t, before.Name, m.Course.Path().Next.Name, link)
	}
	pagetest.Press(t, m, action.CloseCourse)
	require.NoError(t, m.Update(app.Act{ID: action.LessonGoTo, Arg: "3"}))
	require.Contains(t, m.Course.EncodeProgress(), "two-leaders:3/")
}

func TestThePaletteFindsALessonByItsTitle(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Course.Lessons = nil
	pagetest.Press(t, m, action.OpenPalette)
	pagetest.TypeQuery(t, m, "disruptive servers")
	require.Contains(t, m.Window.TakeRequests(), browser.FetchFile{Path: web.LessonsIndex})
	m.Course.Lessons = web.Lessons()
	require.NoError(t, m.Update(app.Submit{}))
	require.Contains(t, m.Course.Lesson(m.Lessons.Position().Name).Title, "Disruptive servers")
}
