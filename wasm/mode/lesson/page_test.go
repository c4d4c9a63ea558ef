package lesson_test

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/picture/panels"
	"glassraft/web"
)

// Continue disappears at a question or a move, so what leads on must get the focus.
func TestGoingForwardsMovesTheFocus(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, pagetest.QuizLesson)
	require.Empty(t, m.Lessons.Focus())
	pagetest.Act(t, m, action.LessonContinue, "")
	first := m.Lessons.Focus()
	require.NotEmpty(t, first)
	pagetest.Act(t, m, action.LessonChoose, "1")
	require.NotContains(t, []string{"", first}, m.Lessons.Focus())
	pagetest.Act(t, m, action.LessonBack, "")
	require.Empty(t, m.Lessons.Focus(), "Back keeps the focus")
}

func TestALessonGoesFromWordsToWords(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, pagetest.QuizLesson)
	lesson := func() player.Slide { return m.Lessons.Player().Slide() }
	require.Equal(t, player.Slide{
		Title: "A quiz", Grade: "basic", Section: "First", References: []string{"this part"}, Step: 1, Steps: 4,
		Paragraphs: []string{"One node.", "It waits for its timeout."},
		Sections:   []player.Section{{Title: "First", Step: 1, Current: true}, {Title: "Second", Step: 2}, {Title: "Third", Step: 4}},
	}, lesson())
	require.Equal(t, 1, m.Session.Frame.Event, "the node is there")
	back, _ := m.Dispatcher.ByID("lesson-back")
	require.False(t, back.Enabled())

	pagetest.Act(t, m, action.LessonNext, "")
	l := lesson()
	require.Equal(t, "Who leads?", l.Question)
	require.Equal(t, []string{"all of it"}, l.References)
	require.Equal(t, "Second", l.Section)
	require.False(t, l.Answered)
	pagetest.Act(t, m, action.LessonAnswer, "0")
	require.Equal(t, []player.Choice{{Text: "S2", Chosen: true}, {Text: "S1", Right: true}}, lesson().Choices)
	pagetest.Act(t, m, action.LessonAnswer, "1")
	require.True(t, lesson().Choices[1].Chosen, "the answer can be changed")
	pagetest.Act(t, m, action.LessonAnswer, "0")
	require.False(t, lesson().Revealed)
	require.Nil(t, lesson().Prediction)

	require.NoError(t, m.Update(app.Key{Key: "l"}))
	require.Equal(t, []string{"S1 leads."}, lesson().Paragraphs)
	require.Equal(t, 3, lesson().Step)
	require.Equal(t, &player.Prediction{Chosen: "S2", Right: "S1"}, lesson().Prediction)
	require.Empty(t, lesson().Errors)
	require.Error(t, m.Update(app.Act{ID: action.LessonAnswer, Arg: "0"}), "this step is not a question")

	require.NoError(t, m.Update(app.Key{Key: "Shift+L"}))
	require.True(t, lesson().Answered)
	require.True(t, lesson().Revealed)
	pagetest.Act(t, m, action.LessonAnswer, "1")
	require.True(t, lesson().Choices[0].Chosen, "the right answer is revealed, so the choice is final")
	require.Equal(t, 1, m.Session.Frame.Event)
	pagetest.Act(t, m, action.LessonNext, "")
	pagetest.Act(t, m, action.LessonExplore, "")
	require.Equal(t, panels.TabNext, m.Panels.Tab)
	require.NoError(t, m.Do("crash 1"))
	require.True(t, lesson().LeftScript)
	pagetest.Act(t, m, action.ReturnToScript, "")
	require.Equal(t, panels.TabLesson, m.Panels.Tab)
	require.False(t, lesson().LeftScript)
	require.Equal(t, 3, lesson().Step)

	pagetest.Act(t, m, action.LessonNext, "")
	require.Equal(t, []string{"line 20: expectation does not hold: leader is S1, not none"}, lesson().Errors)
	require.False(t, lesson().Finished)
	pagetest.Act(t, m, action.LessonNext, "")
	require.True(t, lesson().Finished)
	require.Equal(t, 4, lesson().Step)
	pagetest.Act(t, m, action.LessonBack, "")
	require.Equal(t, 4, lesson().Step)
	require.False(t, lesson().Finished)

	pagetest.Act(t, m, action.LessonGoTo, "2")
	require.Equal(t, "Who leads?", lesson().Question)
	require.Error(t, m.Update(app.Act{ID: action.LessonGoTo, Arg: "5"}))
}

// The lessons of the course run on the page as they do natively, and each leads to the next.
func TestEveryLessonGoesOnThePageAsNatively(t *testing.T) {
	t.Parallel()
	require.NotEmpty(t, web.Lessons())
	for i, lesson := range web.Lessons() {
		if !suite.IsFull() && i%6 != 0 {
			continue
		}
		t.Run(lesson.Name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			pagetest.Act(t, m, action.OpenLesson, lesson.Name)
			require.NotEmpty(t, lesson.Title)
			require.Equal(t, lesson.Title, m.Lessons.Player().Title())
			require.Equal(t, panels.TabLesson, m.Panels.Tab)
			require.NotEmpty(t, m.Session.Frame.Nodes, "there is something to see")
			p := m.Lessons.Player()
			for step := 1; ; step++ {
				l := p.Slide()
				require.Equal(t, step, l.Step)
				require.Empty(t, l.Errors)
				require.NotEmpty(t, l.Section)
				if l.Question != "" {
					pagetest.Act(t, m, action.LessonAnswer, strconv.Itoa(len(l.Choices)-1))
					require.True(t, p.Slide().Answered)
				}
				if l.Step == l.Steps {
					break
				}
				pagetest.Act(t, m, action.LessonNext, "")
			}
			if p.Cursor() < p.Len() {
				pagetest.Act(t, m, action.LessonNext, "")
			}
			require.True(t, p.Slide().Finished)
			require.Empty(t, p.DifferingLines())
			for _, v := range m.Session.Checks().Violations() { // only the violations that the lesson expects
				require.Contains(t, lesson.Text, fmt.Sprintf("violated(%v) = ", v.Property))
			}
			native := natively(t, lesson.Text)
			require.Empty(t, native.differing)
			require.Equal(t, native.trace, m.Trace())
			onward, _ := m.Dispatcher.ByID("lesson-onward")
			require.Equal(t, i+1 < len(web.Lessons()), onward.Enabled())
			if onward.Enabled() {
				pagetest.Act(t, m, action.OpenNextLesson, "")
				require.Equal(t, m.Course.NextLesson(lesson.Name).Title, m.Lessons.Player().Title())
			}
		})
	}
}

// A text takes its numbers from the run.
func TestSentencesTakeValuesFromTheRun(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 1)
	require.NoError(t, m.Navigation.OpenFile("own.txt", []byte("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nsay S1 leads term {S1.term}.\nask Is {S2.leader} the leader?\n  + yes\n  - no\n")))
	l := m.Lessons.Player().Slide()
	require.Equal(t, []string{"S1 leads term 1."}, l.Paragraphs)
	pagetest.Press(t, m, action.LessonNext)
	require.Equal(t, "Is S1 the leader?", m.Lessons.Player().Slide().Question)
}

// A press that was meant to end the playback but comes just after its end skips no text.
func TestALatePressSkipsNothing(t *testing.T) {
	t.Parallel()
	now := int64(1_000_000)
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	require.NoError(t, m.Update(app.Start{Window: browser.Window{Clock: func() int64 { return now }}}))
	require.NoError(t, m.Update(app.FileOpened{Name: "own.txt", Content: []byte("glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay One.\ncampaign 1\nstabilize\nsay Two.\npropose 1 set x 1\nstabilize\nsay Three.\n")}))
	pagetest.Press(t, m, action.LessonAdvance)
	require.True(t, m.Lessons.Playback().Active())
	for range 600 {
		require.NoError(t, m.Update(app.Animate{ElapsedMs: 20}))
	}
	require.False(t, m.Lessons.Playback().Active())
	now += 100
	pagetest.Press(t, m, action.LessonAdvance)
	require.False(t, m.Lessons.Playback().Active())
	require.Equal(t, 2, m.Lessons.Player().Step())
	now += 1000
	pagetest.Press(t, m, action.LessonAdvance)
	require.True(t, m.Lessons.Playback().Active())
}

func TestChoosingAPartClosesTheContents(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, pagetest.QuizLesson)
	pagetest.Act(t, m, action.ShowTab, panels.TabParts)
	pagetest.Act(t, m, action.LessonGoTo, "2")
	require.Equal(t, panels.TabLesson, m.Panels.Tab)
}

// If the reader does not answer a question, the right answer still appears.
func TestAQuestionIsAnsweredWhoeverWasAsked(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, pagetest.QuizLesson)
	pagetest.Act(t, m, action.LessonNext, "")
	require.NotEmpty(t, m.Lessons.Player().Slide().Question)
	pagetest.Act(t, m, action.LessonNext, "")
	require.Equal(t, &player.Prediction{Right: "S1"}, m.Lessons.Player().Slide().Prediction)
}

func TestTryingItOnAPhoneShowsTheToolsButNoPanel(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, "glassraft 1\nadd-nodes 1 voters=(1)\nsay Try it yourself: crash S1.\n")
	pagetest.Send(t, m, app.Narrow(true))
	pagetest.Press(t, m, action.LessonExplore)
	require.True(t, m.Lessons.ShowsTools())
	require.Equal(t, panels.TabLesson, m.Panels.Tab)
}
