package challenge_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/settings"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

func TestALessonEndsInItsChallengeAndThePathGoesOn(t *testing.T) {
	t.Parallel()
	first, second := web.Lessons()[0], web.Lessons()[1]
	m := pagetest.StartedWith(t, "", "lesson."+first.Name)
	pagetest.Act(t, m, action.ScriptRunToEnd, "")
	end := m.Navigation.Location()
	require.NoError(t, m.Update(app.Key{Key: " "}))
	require.True(t, m.Navigation.IsLoading())
	require.Equal(t, app.ChallengeState{Name: first.Challenge}, m.ChallengeState(), "it is loading")
	require.NoError(t, pagetest.ChallengesArrive(t, m))

	for _, move := range m.Challenges.Attempt().Challenge.Solution {
		require.NoError(t, m.Move(move))
	}
	require.EqualError(t, m.Move("campaign 1"), "no challenge is waiting for a move")
	require.Contains(t, m.Window.Read(settings.ProgressKey), ":solved:")
	require.Equal(t, 1, m.Course.Totals().Challenges)
	state := m.DescribeChallenge(m.ChallengeState()).(map[string]any)
	require.Equal(t, true, state["solved"])
	require.Contains(t, state["link"], "https://example.org/#result1.")
	require.Equal(t, action.Invocation{ID: action.OpenLesson, Arg: second.Name}, m.Course.NextLinks(first.Challenge)[0].Invocation)

	require.NoError(t, m.Update(app.HistoryNavigated(end)))
	require.NoError(t, m.Update(app.RunReturned{Entry: autosave.Entry{ID: end.Run}}))
	require.Equal(t, action.OpenNextLesson, m.Lessons.ForwardAction(), "the challenge is solved")
	require.Empty(t, m.Notices.Current.Text)
}

func TestThePathGoesOnAfterABreakDuringAChallenge(t *testing.T) {
	t.Parallel()
	first, second := web.Lessons()[0], web.Lessons()[1]
	x := pagetest.NewBrowser().Open(t, "", "lesson."+first.Name+".999", pagetest.WithoutMotion) // A link to the end records no progress.
	x.Course.Challenges = web.Challenges()
	x.Act(action.OpenChallenge)
	require.NoError(t, x.Move(x.Challenges.Attempt().Challenge.Solution[0]))
	x.Close()

	m, err := app.New(core.Defaults(), 3) // It has neither list.
	require.NoError(t, err)
	stored := map[string]string{settings.ProgressKey: x.Course.EncodeAchievements()}
	pagetest.Send(t, m, app.Start{
		Window: browser.Window{TabID: "t", Clock: func() int64 { return 1 }, Stored: func(key string) string { return stored[key] }},
		Visit:  navigation.Visit{Run: x.Run, SavedRuns: x.Browser.StoredRuns(x)},
	})
	require.Equal(t, first.Challenge, m.Challenges.Source().Name)
	require.Contains(t, m.Window.TakeRequests(), browser.FetchFile{Path: web.LessonsIndex})
	require.NoError(t, pagetest.ChallengesArrive(t, m))
	pagetest.Send(t, m, app.FileFetched{Path: web.LessonsIndex, Content: pagetest.AsJSON(t, web.Lessons())})
	require.Equal(t, action.Invocation{ID: action.OpenLesson, Arg: second.Name}, m.Course.NextLinks(first.Challenge)[0].Invocation)
}

func TestTheAPIAndAPresentationSkipALessonsChallenge(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "lesson."+web.Lessons()[0].Name)
	pagetest.Act(t, m, action.ScriptRunToEnd, "")
	m.Appearance.Presenting = true
	require.Equal(t, action.OpenNextLesson, m.Lessons.ForwardAction())
	m.Appearance.Presenting = false
	require.NoError(t, m.LessonNext())
	require.Equal(t, web.Lessons()[1].Name, m.Lessons.Position().Name)
}

func TestLinksAndThePaletteLeadToChallenges(t *testing.T) {
	t.Parallel()
	wanted := web.Challenges()[1]
	m := pagetest.StartedWith(t, "", "challenge."+wanted.Name+").")
	require.NoError(t, pagetest.ChallengesArrive(t, m))
	require.Equal(t, wanted.Name, m.Challenges.Source().Name)
	require.ErrorIs(t, m.Update(app.OpenLink{Fragment: "challenge.gone"}), link.ErrBroken)
	require.Equal(t, wanted.Name, m.Challenges.Source().Name)

	m = pagetest.StartedWith(t, "", "challenges")
	require.True(t, m.Navigation.ShowsChallenges())
	require.Equal(t, "challenges", m.Navigation.Location().Fragment)

	m = pagetest.StartedWith(t, "", "")
	pagetest.Act(t, m, action.OpenPalette, "")
	require.NoError(t, m.Update(app.Input{Field: dialog.QueryField, Text: "challenge " + wanted.Title}))
	require.Contains(t, m.Window.TakeRequests(), browser.FetchFile{Path: web.ChallengesIndex})
	require.NoError(t, pagetest.ChallengesArrive(t, m))
	pagetest.Act(t, m, action.PickMatch, "1") // The first match is the script's command challenge.
	require.Equal(t, wanted.Name, m.Challenges.Source().Name)
}

func TestATeacherWritesSolvesAndSharesAChallenge(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	x := b.Open(t, "", "")
	x.Act(action.NewChallenge)
	x.Act(action.LoadDraft)
	x.Act(action.EditChallenge)
	require.Equal(t, web.ChallengeTemplate, x.Editor.Text)
	x.Act(action.LoadDraft)
	moves := []string{"campaign 2", "deliver 2>3", "deliver 3>2"}
	for _, move := range moves {
		x.Act(action.MakeMove, move)
	}
	x.Act(action.KeepSolution)
	full := x.Editor.Text
	require.Equal(t, web.ChallengeTemplate+"\nsolution\n  "+strings.Join(moves, "\n  ")+"\n", full)

	x.Send(app.EditorInput{Text: full + "budget 999\n"})
	x.Send(app.Act{ID: action.Share})
	require.False(t, x.Dialogs.IsOpen(), "the solved run is not shared in place of a faulty challenge")
	x.Send(app.EditorInput{Text: full})
	x.Pass(1000)
	x.Act(action.Share)
	require.Empty(t, x.Clip)
	_, fragment, _ := strings.Cut(x.Dialogs.Current.Values[share.ValueChallenge], "#")
	student := pagetest.NewBrowser().Open(t, "", fragment)
	shared := student.Challenges.Source().Text
	require.NotContains(t, shared, "#")
	require.Nil(t, student.Challenges.Attempt().Challenge.Solution)
	original, err := challenge.Parse(full)
	require.NoError(t, err)
	require.True(t, original.Definition().SameAs(student.Challenges.Attempt().Challenge.Definition()))
	for id, want := range map[action.ID]string{action.SaveChallenge: shared, action.SaveFullChallenge: full} {
		pagetest.Act(t, x.Model, id, "")
		require.Equal(t, script.WithMark(want, script.MeaningsToday), string(x.Window.TakeRequests()[0].(browser.Download).Bytes))
	}

	x.Close()
	later := b.Open(t, "", "")
	later.Act(action.OpenSavedRun, later.Autosave.OwnLessons()[0].ID)
	later.Act(action.EditChallenge)
	require.Equal(t, full, later.Editor.Text)
}

func TestAnIndentedCommentIsOnlyInTheFullCopy(t *testing.T) {
	t.Parallel()
	const full = "glassraft 1\nchallenge Win.\n  # private\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	x := pagetest.NewBrowser().Open(t, "", "")
	require.NoError(t, x.Update(app.FileOpened{Name: "win.txt", Content: []byte(full)}))
	require.NotContains(t, x.Challenges.SharedText(), "private")
	x.Window.TakeRequests()
	pagetest.Act(t, x.Model, action.SaveFullChallenge, "")
	require.Equal(t, script.WithMark(full, script.MeaningsToday), string(x.Window.TakeRequests()[0].(browser.Download).Bytes))
}

func TestBrowsingChallengesAndResultsCostsNoSavedRun(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	x := b.Open(t, "", "")
	x.Course.Challenges = web.Challenges()
	require.NoError(t, x.Do("crash 1"))
	x.Pass(3000)
	own := x.Autosave.ID()
	x.Act(action.OpenChallenge, "last-node-standing")
	x.Act(action.MakeMove, "crash 2")
	attempt := x.Challenges.Attempt()
	for i, c := range web.Challenges()[:9] {
		x.Act(action.OpenChallenge, c.Name)
		x.Pass(3000)
		x.Act(action.LeaveChallenge)
		x.Pass(3000)
		require.NoError(t, x.Navigation.OpenFile("result.txt", []byte(attempt.Result(strings.Repeat("A", i+1)))))
		x.Act(action.UndoMove)
		x.Pass(3000)
		require.Empty(t, x.Autosave.OwnLessons())
		x.Act(action.OpenChallenge, "last-node-standing")
		x.Pass(3000)
	}
	require.Contains(t, b.Runs, own)
	require.Len(t, b.Runs, 2)
	require.Equal(t, []string{"crash 2"}, x.Reload().Challenges.Attempt().Texts())
}

func TestAnAttemptThatIsCutShortSaysSo(t *testing.T) {
	t.Parallel()
	m := pagetest.InChallenge(t)
	require.NoError(t, m.Challenges.Resume(&session.SavedAttempt{Text: pagetest.TwoLeaders(t), Moves: []string{"campaign 1", "crash 9"}, At: 2}))
	require.Equal(t, 1, m.Challenges.Attempt().Count)
	require.Contains(t, m.Notices.Current.Text, "move 2 is not possible")
}
