package lesson_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/lesson/editor"
	"glassraft/web"
)

// A figure is next to the text after it, and only there.
func TestAFigureStandsBesideItsWords(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, `glassraft 1
section All
say Guess.
ask How short?
  - very
  + not so
figure 16-bottom
say So short.
expect leader = none
figure 16-top
say And so wide.
say That is all.
`)
	figures := func() (list []string) {
		for {
			list = append(list, m.Lessons.Player().Slide().Figure)
			if m.Lessons.Player().Slide().Finished {
				return list
			}
			pagetest.Act(t, m, action.LessonNext, "")
		}
	}
	require.Equal(t, []string{"", "", web.Figure("16-bottom"), web.Figure("16-top"), ""}, figures())
	pagetest.Act(t, m, action.LessonGoTo, "3")
	require.Equal(t, web.Figure("16-bottom"), m.Lessons.Player().Slide().Figure)
	pagetest.Act(t, m, action.LessonBack, "")
	require.Empty(t, m.Lessons.Player().Slide().Figure)
}

// The preview in the editor also shows the figure.
func TestPreviewHasTheFigure(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Press(t, m, action.NewLesson)
	text := "glassraft 1\nfigure 16-top\nsay Chance.\nsay More."
	require.NoError(t, m.Update(app.EditorInput{Text: text, Caret: len(text) - 10}))
	require.Equal(t, []string{"Chance."}, m.Editor.Preview.Paragraphs)
	require.Equal(t, web.Figure("16-top"), m.Editor.Preview.Figure)
	require.NoError(t, m.Update(app.EditorInput{Text: text, Caret: len(text)}))
	require.Equal(t, editor.Preview{Paragraphs: []string{"More."}}, m.Editor.Preview)
}

// Each lesson with a listing shows it at exactly one step. A copy of the lesson outside the course only names the source.
func TestAListingStandsAtTheStepThatCitesIt(t *testing.T) {
	t.Parallel()
	figures := func(m *app.Model) (list []string) {
		for {
			slide := m.Lessons.Player().Slide()
			if slide.Figure != "" {
				list = append(list, slide.Figure)
			}
			if slide.Step == slide.Steps {
				return list
			}
			require.NoError(t, m.Lessons.GoToCommand(m.Lessons.Player().CursorAtNextStep()))
		}
	}
	for _, lesson := range pagetest.CourseLessons {
		if lesson.Listing != "" {
			m := pagetest.StartedWith(t, "", "lesson."+lesson.Name)
			require.Equal(t, []string{lesson.Listing}, figures(m), lesson.Name)
			require.NoError(t, m.Lessons.OpenScript("", lesson.Text))
			require.Empty(t, figures(m), lesson.Name)
		}
	}
}
