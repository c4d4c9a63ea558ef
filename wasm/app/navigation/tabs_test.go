package navigation_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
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

func TestARefusedStepDoesNotLowerThatOfAnotherTab(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.do(action.OpenLesson, "a")
	r.Browser.Room = 1
	r.do(action.LessonGoTo, "3")
	r.Browser.Room = 0
	r.inNewTab("lesson.a").do(action.LessonGoTo, "5")
	r.Close()
	require.Contains(t, r.Browser.Settings, "a:5/6")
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

	reached  map[string]int // the furthest step, by lesson
	movedTo  map[string]int // the step to which they last moved, by lesson
	latest   string         // the lesson that they last opened or moved in
	typed    []string       // every line that the user has typed
	versions []string       // the texts that they have typed and not edited since
}

// Two tabs take and retake lessons, go back and jump in them, look things up, edit drafts, present, share and close at
// random moments. The browser's storage events arrive late or not at all.
func TestTwoTabsLoseNoTextAndNoStep(t *testing.T) {
	t.Parallel()
	for seed := range suite.Size(8, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			first := newReader(t)
			v := visit{
				t: t, random: rand.New(rand.NewPCG(uint64(seed), 0)), tabs: [2]*reader{first, first.inNewTab("course")},
				reached: map[string]int{}, movedTo: map[string]int{},
			}
			actions := []func(*reader){
				v.openLesson, v.openPlainLink, v.lookUp, v.move, v.move, v.move, v.animate, v.write, v.write, v.write,
				v.load, v.present, v.share, v.close, v.jump, v.jump, v.finish, v.backFromLink, v.requireContinue,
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
	var drafts []string
	for _, d := range v.tabs[0].Editor.Drafts() {
		require.Contains(v.t, b.Runs, d.ID)
		drafts = append(drafts, d.Text)
	}
	require.ElementsMatch(v.t, v.versions, drafts, "only a conflict splits a draft")
	for _, line := range v.typed {
		require.Contains(v.t, strings.Join(drafts, ""), line)
	}
}

func (v *visit) openLesson(r *reader) {
	lesson := lessonNames[v.random.IntN(len(lessonNames))]
	r.Act(action.OpenLesson, lesson)
	want := max(v.movedTo[lesson], 1)
	if want == 6 { // After its end, a lesson opens at an open question, or else at its start.
		want = append(r.Course.QuestionsLeft(lesson), 1)[0]
	}
	require.Equal(v.t, place{lesson, want}, r.place())
	v.reach(r.place())
}

// requireContinue checks Continue in a third tab, if the user has left off in the middle of a lesson.
func (v *visit) requireContinue(r *reader) {
	if step := v.movedTo[v.latest]; step > 0 && step < 6 {
		third := &reader{r.Browser.Copy().Open(v.t, "", "course"), v.t}
		button := scenetest.WithAttr(scene.Draw(third.Model), "data-testid", "course-next")
		require.Len(v.t, button, 1)
		third.Act(action.ID(scenetest.Attr(button[0], "data-act")), scenetest.Attr(button[0], "data-arg"))
		require.Equal(v.t, place{v.latest, step}, third.place())
	}
}

func (v *visit) jump(r *reader) {
	if r.place().lesson != "" {
		v.noteStep(r, func() { r.goTo(1 + v.random.IntN(6)) })
	}
}

// finish takes a lesson to its end, so that any later visit to it is a retake.
func (v *visit) finish(r *reader) {
	lesson := lessonNames[v.random.IntN(len(lessonNames))]
	r.finish(lesson)
	v.reach(r.place())
	v.movedTo[lesson] = 6
}

// backFromLink follows a link to a step, goes back from there, and leaves the lesson.
func (v *visit) backFromLink(r *reader) {
	r.Send(app.OpenLink{Fragment: fmt.Sprintf("lesson.%s.%d", lessonNames[v.random.IntN(len(lessonNames))], 3+v.random.IntN(4))})
	for range 1 + v.random.IntN(2) {
		r.do(action.LessonBack, "")
	}
	r.Act(action.LeaveLesson)
}

func (v *visit) openPlainLink(r *reader) {
	r.Send(app.OpenLink{Fragment: "lesson." + lessonNames[v.random.IntN(len(lessonNames))]})
	v.reach(r.place())
}

func (v *visit) reach(at place) {
	v.reached[at.lesson], v.latest = max(v.reached[at.lesson], at.step), at.lesson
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

// noteStep records where do takes the reader.
func (v *visit) noteStep(r *reader, do func()) {
	from := r.place()
	do()
	if to := r.place(); to != from && to.lesson != "" && !r.Lessons.IsLookUp() {
		v.reach(to)
		v.movedTo[to.lesson] = to.step
	}
}

var (
	titleLine = regexp.MustCompile(`(?m)^title .*`)
	// firstTypedLine tells the test which lesson a text is a version of.
	firstTypedLine = regexp.MustCompile(`say Line \d+`)
)

// write adds a line to a lesson, and may change its title. All lessons begin with the same title.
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
		text = fmt.Sprintf(shortLesson, "Mine")
	}
	shown := r.Editor.Text
	if v.random.IntN(3) == 0 { // The model gets the other tab's text, but the field doesn't show it yet.
		r.Browser.Notify()
	}
	if v.random.IntN(3) == 0 {
		text = titleLine.ReplaceAllString(text, fmt.Sprint("title Lesson ", len(v.typed)))
		v.edit(r, shown, text)
		shown = text
	}
	v.typed = append(v.typed, fmt.Sprintf("say Line %d.", len(v.typed)))
	v.edit(r, shown, text+v.typed[len(v.typed)-1]+"\n")
}

func (v *visit) edit(r *reader, shown, text string) {
	v.versions = append(slices.DeleteFunc(v.versions, func(version string) bool { return version == shown }), text)
	r.Browser.NowMs++
	r.Send(app.EditorInput{Text: text, Shown: shown})
}

func (v *visit) load(r *reader) {
	if r.Editor.Open {
		r.Act(action.LoadDraft)
	}
}

// hasOtherVersion reports whether the lesson that the tab shows lacks something that the user has typed into it.
func (v *visit) hasOtherVersion(r *reader) bool {
	return r.Lessons.HasLesson() && slices.ContainsFunc(v.versions, func(version string) bool {
		text := r.Lessons.Player().Text()
		return version != text && firstTypedLine.FindString(version) == firstTypedLine.FindString(text)
	})
}

var mentionOfVersion = regexp.MustCompile("differs from your latest draft|without your later changes|another version")

func (v *visit) present(r *reader) {
	r.Notices.Dismiss()
	r.Send(app.Act{ID: action.TogglePresenting})
	if r.Appearance.Presenting {
		require.Equal(v.t, v.hasOtherVersion(r), mentionOfVersion.MatchString(r.Notices.Current.Text))
		r.Appearance.StopPresenting()
	}
}

func (v *visit) share(r *reader) {
	r.Notices.Dismiss()
	r.Clip = nil
	r.Act(action.Share)
	require.Equal(v.t, v.hasOtherVersion(r), mentionOfVersion.MatchString(scenetest.Words(r.Model, "")))
	require.Equal(v.t, v.hasOtherVersion(r), r.Clip == nil, "it copies only the right link")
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
