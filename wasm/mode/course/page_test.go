package course_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/mode/course"
	"glassraft/web"
)

// The next visit continues a lesson where the reader left it. A finished lesson starts from the beginning.
func TestLessonGoesOnWhereItWasLeft(t *testing.T) {
	t.Parallel()
	first, second := web.Lessons()[0].Name, web.Lessons()[1].Name
	m := pagetest.StartedWith(t, "", "")
	_, ok := m.Course.ProgressIn(first)
	require.False(t, ok)
	pagetest.Act(t, m, action.OpenLesson, first)
	pagetest.Act(t, m, action.LessonNext, "")
	pagetest.Act(t, m, action.LessonNext, "")
	r, ok := m.Course.ProgressIn(first)
	require.True(t, ok)
	require.Equal(t, 3, r.Step)
	require.False(t, r.Done)
	pagetest.Act(t, m, action.OpenLesson, second)
	require.Equal(t, 1, m.Lessons.Player().Slide().Step)
	kept := pagetest.SettingsOf(m)
	require.Contains(t, kept, first+":3/")

	m = pagetest.StartedWith(t, kept, "")
	pagetest.Act(t, m, action.OpenLesson, first)
	require.Equal(t, 3, m.Lessons.Player().Slide().Step)
	pagetest.Act(t, m, action.ScriptRunToEnd, "")
	r, _ = m.Course.ProgressIn(first)
	require.False(t, r.Done, "its questions were skipped")
	for _, step := range m.Course.QuestionsLeft(first) {
		pagetest.Act(t, m, action.OpenLesson, first)
		require.Equal(t, step, m.Lessons.Player().Step())
		pagetest.Act(t, m, action.LessonAnswer, "0")
		pagetest.Act(t, m, action.ScriptRunToEnd, "")
	}
	r, _ = m.Course.ProgressIn(first)
	require.True(t, r.Done)
	require.Equal(t, r.Steps, r.Step)

	m = pagetest.StartedWith(t, pagetest.SettingsOf(m), "")
	pagetest.Act(t, m, action.OpenLesson, first)
	require.Equal(t, 1, m.Lessons.Player().Slide().Step)
	r, _ = m.Course.ProgressIn(first)
	require.True(t, r.Done, "a finished lesson stays finished")
	require.Equal(t, r.Steps, r.Step, "opening it lowers no step")
}

func TestWhatCannotBeReadOfTheProgressIsLeftOut(t *testing.T) {
	t.Parallel()
	name := web.Lessons()[0].Name
	for _, words := range []string{"x:1/2", name, name + ":", name + ":0/3", name + ":4/3", name + ":a/b", name + ":1", ":", "*"} {
		m := pagetest.StartedWith(t, `{"version":1,"lessons":"`+words+`"}`, "")
		_, ok := m.Course.ProgressIn(name)
		require.False(t, ok, words)
	}
	m := pagetest.StartedWith(t, `{"version":1,"lessons":"junk `+name+`:2/9* junk:1/1"}`, "")
	r, ok := m.Course.ProgressIn(name)
	require.True(t, ok)
	require.Equal(t, course.Progress{Step: 2, Steps: 9, Done: true}, r)
}

// A link leads to a step of a lesson, even if a chat program has added text to it.
func TestLinkToAStepOfALesson(t *testing.T) {
	t.Parallel()
	name := web.Lessons()[1].Name
	m := pagetest.StartedWith(t, "", "")
	require.Empty(t, m.Lessons.Link())
	pagetest.Act(t, m, action.OpenLesson, name)
	pagetest.Act(t, m, action.LessonNext, "")
	fragment := m.Lessons.Link()
	require.Equal(t, "lesson."+name+".2", fragment)
	want := m.Trace()

	for _, link := range []string{fragment, fragment + ".", fragment + ")", "lesson.02b-" + name + ".2", "lesson.2b.2", "lesson.02b.2"} {
		m = pagetest.StartedWith(t, "", link)
		require.Empty(t, m.Notices.Current.Text)
		require.Equal(t, 2, m.Lessons.Player().Slide().Step, link)
		require.Equal(t, want, m.Trace())
	}
	for _, link := range []string{"lesson." + name, "lesson." + name + ")", "lesson.2b", "lesson.02b."} {
		m = pagetest.StartedWith(t, "", link)
		require.Empty(t, m.Notices.Current.Text, link)
		require.Equal(t, web.Lessons()[1].Title, m.Lessons.Player().Title(), link)
		require.Equal(t, 1, m.Lessons.Player().Slide().Step, link)
	}
	for step, want := range map[string]int{"": 1, "1": 1, "002": 2, "2.5": 2, "2%22": 2} {
		m = pagetest.StartedWith(t, "", "lesson."+name+"."+step)
		require.Empty(t, m.Notices.Current.Text)
		require.Equal(t, want, m.Lessons.Player().Slide().Step, "step %q", step)
	}

	// on a page that is already open
	m = pagetest.StartedWith(t, "", "")
	require.NoError(t, m.Update(app.OpenLink{Fragment: fragment}))
	require.Equal(t, 2, m.Lessons.Player().Slide().Step)
	require.True(t, errors.Is(m.Update(app.OpenLink{Fragment: "lesson."}), link.ErrBroken))
	require.Equal(t, 2, m.Lessons.Player().Slide().Step, "a link that cannot be opened changes nothing")
}

// A link to a step that does not exist leads to the nearest step, and the page says so.
func TestLinkToAStepThatALessonHasNot(t *testing.T) {
	t.Parallel()
	name := web.Lessons()[1].Name
	m := pagetest.StartedWith(t, "", "lesson."+name)
	steps := m.Lessons.Player().Slide().Steps
	last := fmt.Sprintf(" This is its last one, step %d.", steps)
	for _, row := range []struct {
		step string
		at   int
		want string
	}{
		{strconv.Itoa(steps + 1), steps, fmt.Sprintf("This lesson has no step “%d”.", steps+1) + last},
		{"999)", steps, "This lesson has no step “999”." + last},
		{"18446744073709551617", steps, "This lesson has no step “18446744073709551617”." + last},
		{strings.Repeat("9", 100_000), steps, "This lesson has no such step." + last},
		{"0", 1, "This lesson has no step “0”. This is its first one."},
		{"-1", 1, "This lesson has no step “-1”. This is its first one."},
		{"x", 1, "This lesson has no step “x”. This is its first one."},
		{"<script>globalThis.ran=1</script>", 1, "This lesson has no such step. This is its first one."},
		{"call%20me", 1, "This lesson has no such step. This is its first one."},
		{strings.Repeat("x", 41), 1, "This lesson has no such step. This is its first one."},
	} {
		m = pagetest.StartedWith(t, "", "lesson."+name+"."+row.step)
		require.Equal(t, notice.Notice{Text: row.want}, m.Notices.Current)
		require.Equal(t, row.at, m.Lessons.Player().Slide().Step, "step %q", row.step)
	}

	// on a page that is already open, and on one that has not loaded the lessons yet
	require.NoError(t, m.Update(app.OpenLink{Fragment: "lesson." + name + ".0"}))
	require.Equal(t, notice.Notice{Text: "This lesson has no step “0”. This is its first one."}, m.Notices.Current, "a lesson keeps its own place")
	require.NoError(t, m.Do("crash 1"))
	require.NoError(t, m.Update(app.OpenLink{Fragment: "lesson." + name + ".0"}))
	require.Equal(t, "This lesson has no step “0”. This is its first one. This run came from a link. Your earlier run is saved.", m.Notices.Current.Text)
	require.Len(t, m.Notices.Current.Buttons, 1)
	require.NoError(t, m.Update(app.OpenLink{Fragment: "lesson." + name + ".1"}))
	require.NotContains(t, m.Notices.Current.Text, "no step")
	content, err := json.Marshal(web.Lessons())
	require.NoError(t, err)
	m = withoutLessons(t, "")
	require.NoError(t, m.Update(app.Act{ID: action.Next}))
	require.Error(t, m.Update(app.OpenLink{Fragment: "nothing"}))
	require.NoError(t, m.Update(app.OpenLink{Fragment: "lesson." + name + ".999"}))
	require.Equal(t, notice.Notice{Text: "The link will open as soon as the course has loaded."}, m.Notices.Current, "the earlier message is gone, and the lesson is not there yet")
	require.NoError(t, m.Update(app.FileFetched{Path: web.LessonsIndex, Content: content}))
	require.Equal(t, "This lesson has no step “999”."+last+" This run came from a link. Your earlier run is saved.", m.Notices.Current.Text)
	require.Equal(t, []string{"open-kept"}, pagetest.Buttons(m.Notices.Current))
	m = withoutLessons(t, "lesson."+name+".999")
	require.NoError(t, m.Update(app.FileFetched{Path: web.LessonsIndex, Content: content}))
	require.Equal(t, "This lesson has no step “999”."+last, m.Notices.Current.Text)
}

// A link to a step that was removed leads to the step before it.
func TestLinkToAStepThatIsGone(t *testing.T) {
	t.Parallel()
	for step, want := range map[string]int{"1": 1, "2": 1, "new": 2, "3": 3, "4": 4} {
		at, missing := course.ParseLink("lesson.x." + step).StepNumber([]string{"1", "new", "3", "4", "5"})
		require.Equal(t, want, at)
		require.Equal(t, step == "2", missing != "", missing)
	}
	at, missing := course.ParseLink("lesson.x.3").StepNumber([]string{"1", "2", "4"})
	require.Equal(t, 2, at)
	require.Equal(t, "This lesson has no step “3”. This is the nearest one, step 2.", missing)
}

// For a link to a lesson that does not exist, the page repeats the name if it is a valid one, and suggests a
// lesson with a similar name.
func TestLinkToALessonThatIsNotHere(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"lesson.":                     "it names no lesson",
		"lesson..3":                   "it names no lesson",
		"lesson.nothing.3":            "there is no lesson “nothing” here",
		"lesson.14a":                  "there is no lesson “14a” here",
		"lesson.frist-election.3":     "there is no lesson “frist-election” here (did you mean “first-election”?)",
		"lesson.02a-frist-election.3": "there is no lesson “02a-frist-election” here (did you mean “first-election”?)",
		"lesson.<script>globalThis.ran=1</script>.1": "there is no lesson of this name here",
		"lesson.Your%20browser%20is%20old":           "there is no lesson of this name here",
		"lesson." + strings.Repeat("a", 100_000):     "there is no lesson of this name here",
	} {
		m := pagetest.StartedWith(t, "", link)
		require.False(t, m.Lessons.IsOpen(), link)
		require.Equal(t, notice.Notice{Text: "This link cannot be opened: " + want + "."}, m.Notices.Current)
		require.Less(t, len(m.Notices.Current.Text), 160)
	}
}

// The page shows the right form of a mistyped link, and blames another version only if the link names one.
func TestMistypedLinks(t *testing.T) {
	t.Parallel()
	const (
		lesson    = "a link to a lesson must begin with “#lesson.”, as in #lesson.first-election"
		challenge = "a link to a challenge must begin with “#challenge.”, as in #challenge.just-enough-votes"
		unknown   = "the part after its # has an unknown beginning; links look like #course or #lesson.first-election"
		version   = "it was made by another version of Glassraft"
	)
	for want, links := range map[string][]string{
		lesson: {
			"lesson=who-may-lead", "lesson/who-may-lead", "lesson:who-may-lead.3", "lesson-who-may-lead", "lesson%20who-may-lead",
			"lessons.who-may-lead", "Lesson.who-may-lead", "lesson", "lessons", "lesson2", "lesson=1", "lesson=1.3", "lesson=2.3",
			"lesson1.who-may-lead", "lesson2.who-may-lead", "lesson02.first-election", "lesson2.3", "lesson7.",
		},
		challenge: {"challenge=heckler", "challenge/heckler", "challenges.heckler", "Challenge.heckler", "challenge"},
		unknown: {
			"who-may-lead", "leson.who-may-lead", "courses", "run", "running", "run.4.AAAA", "run=5.4.AAAA", "runs2.4.AAAA", "results",
			"result=2.4.AAAA",
		},
		version: {"lesson2.1.4.AAAA", "run5.4.AAAA", "run10%2E4%2EAAAA", "result2.4.AAAA"},
	} {
		for _, link := range links {
			t.Run(link, func(t *testing.T) {
				t.Parallel()
				m := pagetest.StartedWith(t, "", link)
				require.Equal(t, notice.Notice{Text: "This link cannot be opened: " + want + "."}, m.Notices.Current)
			})
		}
	}
}

// withoutLessons returns a page that has not loaded the lessons yet.
func withoutLessons(t *testing.T, fragment string) *app.Model {
	t.Helper()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Appearance.ReducedMotion = true
	require.NoError(t, m.Update(app.Start{
		Window: browser.Window{Address: "https://example.org/", TabID: "t", Clock: func() int64 { return 1 }},
		Visit:  navigation.Visit{Fragment: fragment, ReducedMotion: true},
	}))
	return m
}

// The lessons are loaded when the user asks for one, and then that lesson opens.
func TestTheLessonsAreFetched(t *testing.T) {
	t.Parallel()
	content, err := json.Marshal(web.Lessons())
	require.NoError(t, err)
	fetch := browser.Request(browser.FetchFile{Path: web.LessonsIndex})
	name := web.Lessons()[3].Name
	for what, row := range map[string]struct {
		m    *app.Model
		act  app.Act
		step int
		want string
	}{
		"the tour": {withoutLessons(t, ""), app.Act{ID: action.OpenFirstLesson}, 1, web.Lessons()[0].Title},
		"a lesson": {withoutLessons(t, ""), app.Act{ID: action.OpenLesson, Arg: name}, 1, web.Lessons()[3].Title},
		"a link":   {withoutLessons(t, "lesson."+name+".3"), app.Act{}, 3, web.Lessons()[3].Title},
	} {
		m := row.m
		if row.act.ID != "" {
			pagetest.Act(t, m, row.act.ID, row.act.Arg)
		}
		require.Contains(t, m.Window.TakeRequests(), fetch, what)
		require.False(t, m.Lessons.IsOpen(), what)
		require.True(t, m.Course.IsLoading())
		require.NoError(t, m.Update(app.FileFetched{Path: web.LessonsIndex, Content: content}))
		require.Equal(t, row.want, m.Lessons.Player().Title(), what)
		require.Equal(t, row.step, m.Lessons.Player().Slide().Step, what)
		require.Equal(t, web.Lessons()[1].Title == m.Lessons.Player().Slide().Next, what == "the tour")
	}

	m := withoutLessons(t, "lesson.nothing.3")
	require.ErrorIs(t, m.Update(app.FileFetched{Path: web.LessonsIndex, Content: content}), link.ErrBroken)
	require.False(t, m.Lessons.IsOpen())
	require.Contains(t, m.Notices.Current.Text, "there is no lesson “nothing” here")

	m = withoutLessons(t, "")
	pagetest.Act(t, m, action.OpenFirstLesson, "")
	require.ErrorContains(t, m.Update(app.FileFetched{Path: web.LessonsIndex, Error: "offline"}), "the lessons could not be loaded: offline")
	require.False(t, m.Lessons.IsOpen())
	pagetest.Act(t, m, action.OpenFirstLesson, "") // requests the list again
	require.NoError(t, m.Update(app.FileFetched{Path: web.LessonsIndex, Content: content}))
	require.True(t, m.Lessons.IsOpen())
	m.Window.TakeRequests()
	pagetest.Act(t, m, action.ListLessons, "")
	require.NotContains(t, m.Window.TakeRequests(), fetch, "the lessons are already loaded")
}

// While a lesson is open, Share also offers the short link to it.
func TestShareOffersTheLinkToTheLesson(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "")
	pagetest.Act(t, m, action.Share, "")
	require.Empty(t, m.Dialogs.Current.Values[share.ValueLesson])
	require.Error(t, m.Update(app.Act{ID: action.CopyLink, Arg: share.ValueLesson}))
	pagetest.Act(t, m, action.CloseDialog, "")
	pagetest.Act(t, m, action.OpenLesson, web.Lessons()[0].Name)
	pagetest.Act(t, m, action.Share, "")
	link := m.Dialogs.Current.Values[share.ValueLesson]
	require.Equal(t, "https://example.org/#lesson."+web.Lessons()[0].Name+".1", link)
	m.Window.TakeRequests()
	pagetest.Act(t, m, action.CopyLink, share.ValueLesson)
	require.Contains(t, m.Window.TakeRequests(), browser.Request(browser.Copy{Text: link}))
	require.NoError(t, m.Update(app.Copied{Text: link, Done: true}))
	require.Equal(t, share.ValueLesson, m.Dialogs.Current.Values[share.ValueCopied])
	require.True(t, strings.HasPrefix(m.Dialogs.Current.Values[share.ValueLink], "https://example.org/#run4."))
}
