package navigation_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

// inCourse opens a link in the built-in course.
func inCourse(t *testing.T, fragment string) *reader {
	return &reader{pagetest.NewBrowser().Open(t, "", fragment), t}
}

func (r *reader) goTo(steps ...int) {
	for _, step := range steps {
		r.do(action.LessonGoTo, strconv.Itoa(step))
		require.Equal(r.t, step, r.place().step)
	}
}

// finish answers both questions of a shortLesson, and goes to its end.
func (r *reader) finish(lesson string) {
	r.do(action.OpenLesson, lesson)
	for _, step := range []int{2, 4} {
		r.goTo(step)
		r.do(action.LessonChoose, "0")
	}
	r.goTo(6)
	progress, _ := r.Course.ProgressIn(lesson)
	require.True(r.t, progress.Done)
}

// requireContinue checks where Continue leads on the Learn tab and on the home page.
func (r *reader) requireContinue(lesson string, step int) {
	r.t.Helper()
	p := r.progress()
	require.Equal(r.t, []place{{lesson, step}, {lesson, step}}, []place{p.learn, p.home})
}

func TestContinueIgnoresALookAtALaterPart(t *testing.T) {
	t.Parallel()
	r := inCourse(t, "lesson.first-election")
	r.goTo(3, 9, 3)
	r.requireContinue("first-election", 3)
	r.do(action.ListLessons, "")
	require.Contains(t, scenetest.Words(r.Model, ""), "step 3 of")
	require.Contains(t, r.Browser.Settings, "first-election:9/")
}

func TestContinueReturnsToTheOpenQuestionOfTheQuiz(t *testing.T) {
	t.Parallel()
	for _, lookedAt := range []int{22, 27} { // the last part, and the result
		r := inCourse(t, "lesson.quiz")
		r.goTo(2)
		r.do(action.LessonChoose, "0")
		r.goTo(lookedAt, 1, 3)
		r.do(action.LessonContinue, "")
		r.requireContinue("quiz", 4)
	}
}

func TestContinueFollowsBack(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.do(action.OpenLesson, "a")
	r.goTo(5)
	for range 3 {
		r.do(action.LessonBack, "")
	}
	r.lookUp("b", 3)
	r.requireContinue("a", 2)
}

func TestBackFromALinkedStepRecordsNothing(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.Send(app.OpenLink{Fragment: "lesson.b.6"})
	for range 3 {
		r.do(action.LessonBack, "")
		r.Tab = r.Reload()
		require.Zero(t, r.progress())
	}
	r.do(action.LessonContinue, "")
	r.requireContinue("b", 4)

	r.Send(app.OpenLink{Fragment: "lesson.b.6"})
	r.do(action.LessonBack, "")
	r.requireContinue("b", 4)
	r.goTo(2)
	r.requireContinue("b", 2)
}

func TestAFinishedLessonThatIsTakenAgainKeepsItsStep(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.finish("a")
	r.do(action.OpenLesson, "a")
	require.Equal(t, place{"a", 1}, r.place())
	r.requireContinue("b", 1)
	r.goTo(3)
	r.lookUp("c", 2)
	r.requireContinue("a", 3)
	require.Equal(t, "lesson.a.3", r.Course.ResumeLink("a"))
	require.Equal(t, 1, r.Course.Path().Done, "it stays finished")

	r.do(action.OpenLesson, "a")
	r.goTo(6)
	r.requireContinue("b", 1)
}

func TestRewindingForTheTaskLeavesTheReaderAtTheEnd(t *testing.T) {
	t.Parallel()
	r := inCourse(t, "lesson.in-doubt")
	r.do(action.ScriptRunToEnd, "")
	require.NotEmpty(t, r.Lessons.Player().Exercise())
	before := r.progress().learn
	r.do(action.First, "")
	require.Equal(t, 1, r.place().step)
	require.Equal(t, before, r.progress().learn)
}

// Release 1.8 stores only the furthest step, in the settings.
func TestProgressOfRelease18ContinuesAtItsFurthestStep(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.Browser.Settings = `{"version":1,"speed":10,"lessons":"b:4/6","latest":"b"}`
	r = r.inNewTab("lesson.b")
	require.Equal(t, place{"b", 4}, r.progress().learn)

	r.goTo(2)
	require.Contains(t, r.Browser.Settings, `"lessons":"b:4/6","latest":"b"}`, "an old tab finds what it stored")
	r.Browser.Settings = `{"version":1,"theme":"dark","speed":10,"lessons":"b:4/6","latest":"b"}`
	r.requireContinue("b", 2)

	r.Browser.Settings = strings.Replace(r.Browser.Settings, "b:4/6", "b:5/6", 1) // The reader goes on in the old tab.
	r.requireContinue("b", 5)
}

func TestARefusedPlaceIsStoredLaterUnlessAnotherTabHasMoved(t *testing.T) {
	t.Parallel()
	for otherLesson, want := range map[string]int{"a": 4, "b": 2} {
		r := newReader(t)
		r.do(action.OpenLesson, "a")
		r.goTo(5)
		r.Browser.Room = 1
		r.goTo(2)
		r.Browser.Room = 0
		r.inNewTab("lesson." + otherLesson).goTo(4)
		r.Close()
		r = r.inNewTab("course")
		r.do(action.OpenLesson, "a")
		require.Equal(t, place{"a", want}, r.place())
	}
}
