package draw_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/web"
)

func TestTheCoursePageShowsThePathFirstAndTheReadersProgress(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Course.Lessons = web.Lessons()
	first, second := m.Course.Lessons[0], m.Course.Lessons[1]
	after := func(acts ...app.Act) string {
		for _, act := range append(acts, app.Act{ID: action.ListLessons}) {
			require.NoError(t, m.Update(act))
		}
		return scenetest.Outline(m, ui.RootCourse)
	}
	text := after()
	require.Contains(t, text, "span: Start: "+first.Title+"\n")
	require.Less(t, strings.Index(text, "Installing a snapshot"), strings.Index(text, first.Chapter))
	for _, want := range []string{first.Topics, first.Goal, "etcd/raft’s own scripts"} {
		require.Contains(t, text, "span: "+want+"\n")
	}
	require.NotContains(t, text, "span: step ")
	require.Empty(t, scenetest.Drawn(scene.Draw(m), "node.1"), "the run is not drawn behind the page")

	m.Appearance.ReducedMotion = true
	text = after(app.Act{ID: action.OpenLesson, Arg: first.Name}, app.Act{ID: action.LessonNext})
	progress, _ := m.Course.ProgressIn(first.Name)
	require.Contains(t, text, fmt.Sprintf("span: step 2 of %d\n", progress.Steps))
	require.Contains(t, text, "span: Continue: "+first.Title+"\n")
	require.NotContains(t, text, "Back to the lesson", "Continue already leads there")

	text = after(app.Act{ID: action.CloseCourse}, app.Act{ID: action.ScriptRunToEnd})
	for _, want := range []string{fmt.Sprintf("%d questions left", first.Questions), "1 lesson", "Continue: " + second.Title} {
		require.Contains(t, text, "span: "+want+"\n")
	}
	require.Contains(t, text, "Back to the lesson", "Continue leads to another lesson")
	require.NotRegexp(t, "span: (Answered|Solved)", text, "zeros are left out")
	require.NoError(t, m.Update(app.Act{ID: action.OpenLesson, Arg: first.Name}))
	require.Equal(t, m.Course.QuestionsLeft(first.Name)[0], m.Lessons.Player().Step(), "the lesson opens at a question that is left")
	text = after()
	require.NotContains(t, text, "span: finished", "skipping the questions doesn't finish a lesson")

	for _, step := range m.Course.QuestionsLeft(first.Name) {
		text = after(app.Act{ID: action.CloseCourse}, app.Act{ID: action.LessonGoTo, Arg: fmt.Sprint(step)}, app.Act{ID: action.LessonAnswer, Arg: "0"})
	}
	require.Contains(t, text, "span: Continue: "+first.Title+"\n", "the reader is still in the middle of it")
	text = after(app.Act{ID: action.CloseCourse}, app.Act{ID: action.ScriptRunToEnd})
	for _, want := range []string{"finished", "1 of 4 done", "Continue: " + second.Title} {
		require.Contains(t, text, "span: "+want+"\n")
	}
}

func TestALinkInANewTabOpensTheSameStepAsAClick(t *testing.T) {
	t.Parallel()
	const lesson = "applied-unset" // Its second step has a name, not a number.
	open := app.Act{ID: action.OpenLesson, Arg: lesson}
	for name, c := range map[string]struct {
		acts []app.Act
		href string
	}{
		"at its first step":  {[]app.Act{open}, "#lesson.applied-unset"},
		"begun":              {[]app.Act{open, {ID: action.LessonGoTo, Arg: "2"}}, "#lesson.applied-unset.who-remembers"},
		"a question is left": {[]app.Act{open, {ID: action.ScriptRunToEnd}}, "#lesson.applied-unset.3"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.StartedWith(t, "", "")
			for _, act := range append(c.acts, app.Act{ID: action.ListLessons}) {
				pagetest.Send(t, m, act)
			}
			links := scenetest.WithAttr(scene.Draw(m), "data-arg", lesson)
			require.NotEmpty(t, links)
			for _, link := range links {
				require.Equal(t, c.href, scenetest.Attr(link, "href"))
			}
			newTab := pagetest.StartedWith(t, pagetest.SettingsOf(m), c.href[1:])
			pagetest.Send(t, m, open)
			require.Equal(t, m.Lessons.Position(), newTab.Lessons.Position())
		})
	}
}

func TestTheHeaderMarksTheCurrentWay(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Course.Lessons = web.Lessons()
	current := func() (ids string) {
		for _, e := range scene.Draw(m).All() {
			if e.Parent == ui.RootNavigation && scenetest.Attr(e, "aria-current") != "" {
				ids += scenetest.Attr(e, "data-act")
			}
		}
		return ids
	}
	then := func(id action.ID, want string) {
		require.NoError(t, m.Update(app.Act{ID: id}))
		require.Equal(t, want, current(), id)
	}
	then(action.StartIntro, "")
	then(action.ListLessons, "lessons")
	then(action.Challenges, "challenges")
	then(action.OpenFirstLesson, "lessons")
	scenetest.OpenLogs(t, m, "leader-killed/*.gz")
	require.Equal(t, "etcd-logs", current())
	then(action.ListLessons, "lessons")
	then(action.CloseCourse, "etcd-logs")
	then(action.ListLessons, "lessons")
	then(action.GoToFreePlay, "free-play")
}

func TestTheListOfChallengesGivesNothingAway(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Course.Lessons = web.Lessons()
	m.Course.Challenges = []web.Challenge{
		{Name: "a", Title: "A", Chapter: "One", Level: "basic", After: "first-election", Kind: web.KindVotes, Best: 5},
		{Name: "b", Title: "A", Chapter: "One", Level: "basic", After: "first-election", Kind: web.KindVotes},
	}
	list := func() string {
		require.NoError(t, m.Update(app.Act{ID: action.Challenges}))
		return scenetest.Outline(m, ui.RootCourse)
	}
	card := func(name string) string { return scenetest.Outline(m, "challenges.chapter.a.list."+name+".button") }
	require.Contains(t, list(), "span: Best after “The first election”\n")
	require.NotEmpty(t, card("a"))
	require.Equal(t, card("a"), card("b"), "the impossible one looks like the other")
	button, _ := scenetest.Find(scene.Draw(m), "challenges.chapter.a.list.b.button")
	require.Equal(t, []string{string(action.OpenChallenge), "b"}, []string{scenetest.Attr(button, "data-act"), scenetest.Attr(button, "data-arg")})

	m.Course.RecordSolved("a", 7)
	m.Course.RecordSolved("b", 1)
	for _, want := range []string{"span: Solved in 7 moves, best known 5\n", "span: Solved\n", "2 of 2 solved"} {
		require.Contains(t, list(), want)
	}
}

func TestAnAuthorSeesTheNextStep(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	offers := func(id action.ID, arg string) (ids []action.ID) {
		require.NoError(t, m.Update(app.Act{ID: id, Arg: arg}))
		for _, e := range scene.Draw(m).All() {
			if e.Parent == "author" || e.Parent == "card.ends" {
				ids = append(ids, action.ID(scenetest.Attr(e, "data-act")))
			}
		}
		return ids
	}
	require.Empty(t, offers(action.NewChallenge, ""))
	require.Contains(t, scenetest.Outline(m, ui.RootHeadline), "li: S2 wins\n")
	require.Equal(t, []action.ID{"", action.EditChallenge, action.Share}, offers(action.LoadDraft, ""))
	offers(action.MakeMove, "campaign 2")
	offers(action.MakeMove, "deliver 2>3")
	require.Contains(t, offers(action.MakeMove, "deliver 3>2"), action.KeepSolution)
	require.Subset(t, offers(action.Share, ""), []action.ID{action.SaveFullChallenge, action.SaveChallenge})
}
