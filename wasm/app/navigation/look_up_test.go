package navigation_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

// shortLesson has six steps, of which the second and the fourth are questions.
const shortLesson = `glassraft 1
title %s
add-nodes 1 voters=(1)
say One.
ask Two?
  + yes
  - no
campaign 1
say Three.
ask Four?
  + yes
  - no
stabilize
say Five.
say Six.
`

var lessonNames = []string{"a", "b", "c"}

// reader is a tab with a course of three short lessons.
type reader struct {
	*pagetest.Tab

	t *testing.T
}

func newReader(t *testing.T) *reader {
	b := pagetest.NewBrowser()
	for _, name := range lessonNames {
		b.Lessons = append(b.Lessons, web.Lesson{Name: name, Title: name, Text: fmt.Sprintf(shortLesson, name), Questions: 2, IsShort: true})
	}
	return &reader{b.Open(t, "", "course"), t}
}

// lookUp opens the answer to a question, which is at a step of a lesson.
func (r *reader) lookUp(lesson string, step int) {
	id := fmt.Sprint(lesson, step)
	r.Course.Questions = []web.Question{{ID: id, Lesson: lesson, Anchor: strconv.Itoa(step)}}
	r.Send(app.OpenLink{Fragment: "ask." + id})
	require.Equal(r.t, place{lesson, step}, r.place())
}

// do does an action, which may be disabled or refused, without a playback.
func (r *reader) do(id action.ID, arg string) {
	r.Appearance.ReducedMotion = true
	r.Browser.NowMs += 1000
	r.Send(app.Act{ID: id, Arg: arg})
}

// read does something at random in the open lesson.
func (r *reader) read(random *rand.Rand) {
	switch random.IntN(8) {
	case 0:
		r.Tab = r.Reload()
	case 1:
		r.do(action.LessonGoTo, strconv.Itoa(1+random.IntN(6)))
	case 2:
		r.do(action.LessonBack, "")
	case 3, 4:
		r.do(action.LessonChoose, strconv.Itoa(random.IntN(2)))
	default:
		r.do(action.LessonContinue, "")
	}
}

type place struct {
	lesson string
	step   int
}

func (r *reader) place() place { return place{r.Lessons.Player().Lesson, r.Lessons.Player().Step()} }

// progress is what a look-up must not change.
type progress struct {
	steps, latest, achievements, bookmarks string
	learn, home                            place // where Continue leads on each page; zero if there is no such button
}

// progress closes the reader's tab in a copy of the browser, and comes back in new tabs.
func (r *reader) progress() progress {
	r.Send(app.SaveNow{})
	comeBack := func(fragment string) *reader {
		return &reader{r.Browser.Copy().Open(r.t, "", fragment, func(s *app.Start) { s.Visit.Home = true }), r.t}
	}
	learn, home := comeBack("course"), comeBack("")
	p := progress{steps: learn.Course.EncodeProgress(), latest: learn.Course.Latest, achievements: r.Browser.Progress}
	p.bookmarks = r.Browser.Bookmarks
	if path := learn.Course.Path(); path.Started && path.Next.Name != "" {
		learn.Act(action.OpenLesson, path.Next.Name)
		p.learn = learn.place()
	}
	for _, button := range home.Notices.Current.Buttons {
		if button.Label == "Continue" {
			home.Act(button.Act.ID, button.Act.Arg)
			p.home = home.place()
		}
	}
	return p
}

func TestLookUpsNeverChangeProgress(t *testing.T) {
	t.Parallel()
	for seed := range uint64(25) {
		random, r := rand.New(rand.NewPCG(seed, 0)), newReader(t)
		anyLesson := func() string { return lessonNames[random.IntN(len(lessonNames))] }
		for range 4 {
			before := r.progress()
			require.Equal(t, before.learn, before.home, "seed %d: Continue in Learn and on the home page", seed)
			for range 1 + random.IntN(3) {
				r.lookUp(anyLesson(), 1+random.IntN(6))
				for range random.IntN(8) {
					r.read(random)
				}
			}
			require.Equal(t, before, r.progress(), "seed %d", seed)

			lesson := anyLesson()
			r.do(action.OpenLesson, lesson)
			opened, _ := r.Course.ProgressIn(lesson)
			furthest := max(opened.Step, r.place().step)
			for range random.IntN(10) {
				r.read(random)
				furthest = max(furthest, r.place().step)
			}
			reached, _ := r.Course.ProgressIn(lesson)
			require.Equal(t, place{lesson, furthest}, place{r.Course.Latest, reached.Step}, "seed %d: a lesson that is taken counts", seed)
		}
	}
}

func TestALookUpStaysOneAfterBack(t *testing.T) {
	t.Parallel()
	for _, isRunKept := range []bool{true, false} {
		r := newReader(t)
		r.lookUp("b", 3)
		r.do(action.LessonContinue, "")
		at := r.Navigation.Location()
		r.do(action.OpenLesson, "a")
		before := r.progress()
		if !isRunKept {
			delete(r.Browser.Runs, at.Run)
		}
		r.Send(app.HistoryNavigated(at))
		r.do(action.LessonChoose, "0")
		require.Equal(t, place{"b", 5}, r.place())
		require.Equal(t, before, r.progress())
	}
}

func TestALookUpEndsInTheListOfLessons(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.do(action.OpenLesson, "a")
	before := r.progress()
	r.lookUp("b", 6)
	r.Send(app.Key{Key: " "})
	require.True(t, r.Navigation.ShowsCourse())
	require.Equal(t, before, r.progress())

	r.do(action.CloseCourse, "")
	r.do(action.OpenNextLesson, "")
	r.do(action.LessonBack, "")
	require.Equal(t, "a:1/6 c:1/6", r.Course.EncodeProgress())
}

func TestManyLookUpsLeaveContinueOnTheHomePage(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.do(action.OpenLesson, "b")
	r.do(action.LessonGoTo, "3")
	for range 12 {
		r.lookUp("c", 5)
		r.do(action.LessonContinue, "")
	}
	require.Equal(t, place{"b", 3}, r.progress().home)
}

func TestALinkedStepIsNoProgressAfterAReload(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.Send(app.OpenLink{Fragment: "lesson.b.6"})
	r.Tab = r.Reload()
	require.True(t, r.Lessons.IsAtLinkedStep())
	require.Zero(t, r.progress())
}

func TestALookUpOfRelease16CountsOnlyOnceTheLessonIsTaken(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.Browser.Progress = "glassraft progress 1\nb:looked-up\nb:read"
	r.Tab = r.Reload()
	require.Equal(t, "a", r.Course.Path().Next.Name)
	r.do(action.OpenLesson, "b")
	require.Equal(t, "c", r.Course.Path().Next.Name)
}

func TestTheHomePageOffersTheLessonOnceTheCourseHasLoaded(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	r.do(action.OpenLesson, "a")
	r.do(action.LessonGoTo, "3")
	r.lookUp("c", 2)
	r.Close()
	lessons := slices.Clone(r.Browser.Lessons)
	r.Browser.Lessons = []web.Lesson{}
	x := r.Browser.Open(t, "", "", func(s *app.Start) { s.Visit.Home = true })
	x.Send(app.FileFetched{Path: web.LessonsIndex, Content: pagetest.AsJSON(t, lessons)})
	require.Equal(t, "You were in “a”, step 3 of 6.", x.Notices.Current.Text)
}
