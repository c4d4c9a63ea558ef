package navigation_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/mode/lesson/editor"
	"glassraft/wasm/scene"
	"glassraft/web"
)

func (r *reader) inNewTab(fragment string) *reader {
	return &reader{r.Browser.Open(r.t, "", fragment), r.t}
}

func TestAnOlderLearnTabUsesTheStoredProgress(t *testing.T) {
	t.Parallel()
	for _, isNotified := range []bool{false, true} {
		learn := newReader(t)
		other := learn.inNewTab("lesson.b")
		other.do(action.LessonGoTo, "5")
		other.Close()
		if isNotified {
			learn.Browser.Notify()
			require.Contains(t, scenetest.Words(learn.Model, ""), "Continue: b")
			require.Equal(t, "lesson.b.5", learn.Course.ResumeLink("b"))
		}
		learn.do(action.OpenLesson, "b")
		require.Equal(t, place{"b", 5}, learn.place())
		require.Equal(t, place{"b", 5}, learn.progress().learn)
	}
}

func TestAnIdleTabLeavesTheLatestLessonAlone(t *testing.T) {
	t.Parallel()
	idle := newReader(t)
	idle.do(action.OpenLesson, "a")
	other := idle.inNewTab("lesson.b")
	other.do(action.LessonGoTo, "3")
	idle.Browser.Notify()
	idle.do(action.ToggleTheme, "")
	idle = &reader{idle.Reload(), t}
	require.Equal(t, place{"b", 3}, idle.progress().learn)
	idle.do(action.LessonContinue, "")
	require.Equal(t, place{"a", 2}, idle.progress().learn)
}

func TestAStepIsStoredInTheAnimationFrameThatReachesIt(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.do(action.OpenLesson, "a")
	r.do(action.LessonGoTo, "2")
	r.Appearance.ReducedMotion = false
	r.Act(action.LessonNext)
	require.Equal(t, place{"a", 2}, r.place())
	pagetest.Settle(t, r.Model) // The browser carries out no requests between frames.
	require.Contains(t, r.Browser.Settings, "a:3/6")
	r.Act(action.ToggleTools)
	require.Equal(t, place{"a", 3}, r.progress().learn)
}

func TestARefusedStepIsStoredLaterBesideThoseOfOtherTabs(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.do(action.OpenLesson, "a")
	r.Browser.Room = 1
	r.do(action.LessonGoTo, "3")
	r.Browser.Room = 0
	r.inNewTab("lesson.b").do(action.LessonGoTo, "5")
	r.Close()
	require.Contains(t, r.Browser.Settings, "a:3/6 b:5/6")
}

func TestAChallengeDoesNotMarkALookUpAsRead(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.Course.Challenges = web.Challenges()
	r.Course.Lessons[1].Challenge = "elect-s1"
	before := r.progress()
	r.lookUp("b", 6)
	r.Act(action.OpenChallenge, "elect-s1")
	require.Equal(t, before, r.progress())
}

func TestALookUpSaysThatItDoesNotCountAndOffersTheLesson(t *testing.T) {
	t.Parallel()
	const note = "doesn’t count towards your progress"
	r := newReader(t)
	r.lookUp("b", 1)
	require.Contains(t, scenetest.Words(r.Model, ""), note)
	r.do(action.LessonContinue, "")
	require.Contains(t, scenetest.Words(r.Model, ""), note)

	r.Act(action.ListLessons)
	require.Contains(t, scenetest.Words(r.Model, ""), "Back to the answer")
	r.Act(action.CloseCourse)

	button := scenetest.WithAttr(scene.Draw(r.Model), "data-testid", "lesson-take")
	require.Len(t, button, 1)
	r.Act(action.ID(scenetest.Attr(button[0], "data-act")), scenetest.Attr(button[0], "data-arg"))
	require.NotContains(t, scenetest.Words(r.Model, ""), note)
	r.do(action.LessonContinue, "")
	require.Equal(t, place{"b", 2}, r.progress().learn)
}

// visit is a user with two tabs, and what the storage must hold for them.
type visit struct {
	t      *testing.T
	random *rand.Rand
	tabs   [2]*reader

	reached map[string]int    // the step to resume, by lesson
	typed   []string          // every line that the user has typed
	newest  map[string]string // the text that they typed last, by title
}

// Two tabs take lessons, look things up, edit drafts, present, share and close at random moments. The browser's storage
// events arrive late or not at all.
func TestTwoTabsLoseNoTextAndNoStep(t *testing.T) {
	t.Parallel()
	for seed := range suite.Size(8, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			first := newReader(t)
			v := visit{
				t: t, random: rand.New(rand.NewPCG(uint64(seed), 0)), tabs: [2]*reader{first, first.inNewTab("course")},
				reached: map[string]int{}, newest: map[string]string{},
			}
			actions := []func(*reader){
				v.openLesson, v.lookUp, v.move, v.move, v.move, v.animate, v.write, v.write, v.write, v.load, v.present, v.share, v.close,
				func(r *reader) { r.Browser.Notify() },
				func(r *reader) { r.Send(app.Act{ID: action.ListLessons}) },
				func(r *reader) { r.Send(app.Act{ID: action.ToggleTools}) },
			}
			for range 200 {
				first.Browser.NowMs += 1000
				actions[v.random.IntN(len(actions))](v.tabs[v.random.IntN(2)])
				v.requireStored(first.Browser)
			}
			require.NotEmpty(t, v.typed)
			require.NotEmpty(t, v.reached)
		})
	}
}

func (v *visit) requireStored(b *pagetest.Browser) {
	for lesson, step := range v.reached {
		require.Contains(v.t, b.Settings, fmt.Sprintf("%s:%d/6", lesson, step))
	}
	var drafts strings.Builder
	for id, value := range b.Runs {
		if strings.HasPrefix(id, "draft-") {
			drafts.WriteString(value)
		}
	}
	for _, line := range v.typed {
		require.Contains(v.t, drafts.String(), line)
	}
}

func (v *visit) openLesson(r *reader) {
	lesson := lessonNames[v.random.IntN(len(lessonNames))]
	r.Act(action.OpenLesson, lesson)
	if !strings.Contains(r.Browser.Progress, lesson+":read") { // Otherwise it opens at an open question, or at its start.
		require.Equal(v.t, place{lesson, max(v.reached[lesson], 1)}, r.place())
	}
	v.reached[lesson] = r.place().step
}

func (v *visit) lookUp(r *reader) {
	r.lookUp(lessonNames[v.random.IntN(len(lessonNames))], 1+v.random.IntN(6))
}

func (v *visit) move(r *reader) {
	ids := []action.ID{action.LessonNext, action.LessonNext, action.LessonChoose, action.LessonPrevious}
	id := ids[v.random.IntN(len(ids))]
	if from := r.place(); from.lesson == "" || from.step == 1 && id == action.LessonPrevious {
		return
	}
	r.Appearance.ReducedMotion = v.random.IntN(2) == 0
	v.noteStep(r, func() { r.Send(app.Act{ID: id, Arg: "0"}) })
}

// animate runs some animation frames. As in the browser, no requests are carried out in between.
func (v *visit) animate(r *reader) {
	for i := 0; i < 30 && r.Lessons.Playback().Active(); i++ {
		v.noteStep(r, func() { pagetest.Animate(v.t, r.Model, 200) })
	}
}

// noteStep records where do takes the reader. Only going back may lower the stored step.
func (v *visit) noteStep(r *reader, do func()) {
	from := r.place()
	do()
	switch to := r.place(); {
	case to.lesson == "" || r.Lessons.IsLookUp():
	case to.step < from.step:
		v.reached[to.lesson] = to.step
	case to.step > from.step:
		v.reached[to.lesson] = max(v.reached[to.lesson], to.step)
	}
}

func (v *visit) write(r *reader) {
	if r.Navigation.ShowsCourse() {
		r.Act(action.CloseCourse)
	}
	if !r.Editor.Open && len(v.typed) > 0 && v.random.IntN(6) > 0 {
		r.Act(action.ResumeDraft)
	}
	text := r.Editor.Text
	if !r.Editor.Open {
		r.Act(action.NewLesson)
		text = fmt.Sprintf(shortLesson, fmt.Sprint("Lesson ", len(v.typed)))
	}
	v.typed = append(v.typed, fmt.Sprintf("say Line %d.", len(v.typed)))
	text += v.typed[len(v.typed)-1] + "\n"
	v.newest[editor.TitleOf(text)] = text
	r.Send(app.EditorInput{Text: text})
}

func (v *visit) load(r *reader) {
	if r.Editor.Open {
		r.Act(action.LoadDraft)
	}
}

// isOutdated reports whether the tab shows an earlier version of a draft.
func (v *visit) isOutdated(r *reader) bool {
	if !r.Lessons.HasLesson() {
		return false
	}
	newest := v.newest[editor.TitleOf(r.Lessons.Player().Text())]
	return newest != "" && newest != r.Lessons.Player().Text()
}

func (v *visit) present(r *reader) {
	r.Notices.Dismiss()
	r.Send(app.Act{ID: action.TogglePresenting})
	if r.Appearance.Presenting {
		require.Equal(v.t, v.isOutdated(r), strings.Contains(r.Notices.Current.Text, "differs"))
		r.Appearance.StopPresenting()
	}
}

func (v *visit) share(r *reader) {
	r.Act(action.Share)
	require.Equal(v.t, v.isOutdated(r), strings.Contains(scenetest.Words(r.Model, ""), "without your later changes"))
	r.Act(action.CloseDialog)
}

// close reloads a tab, or replaces it by a new one without giving it a chance to save.
func (v *visit) close(r *reader) {
	i := slices.Index(v.tabs[:], r)
	if v.random.IntN(2) == 0 {
		r.Crash()
		v.tabs[i] = r.inNewTab("course")
		return
	}
	v.tabs[i] = &reader{r.Reload(), v.t}
	v.tabs[i].Send(app.RestoreDraft{Draft: r.Draft})
}
