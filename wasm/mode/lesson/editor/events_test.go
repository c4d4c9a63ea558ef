package editor_test

import (
	"maps"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/web"
)

// This file checks what each thing that a user may do to the page does to their draft.

var valid = strings.Replace(web.Template, "My lesson", "Quorums", 1)

func TestADraftIsKeptWhateverThePageOpens(t *testing.T) {
	t.Parallel()
	act := func(ids ...action.ID) func(*testing.T, *pagetest.Tab) {
		return func(_ *testing.T, x *pagetest.Tab) {
			for _, id := range ids {
				x.Act(id)
			}
		}
	}
	send := func(msg app.Msg) func(*testing.T, *pagetest.Tab) {
		return func(_ *testing.T, x *pagetest.Tab) { x.Send(msg) }
	}
	for name, do := range map[string]func(*testing.T, *pagetest.Tab){
		"a reload":           func(_ *testing.T, x *pagetest.Tab) { x.Reload() },
		"Load":               act(action.LoadDraft),
		"Share":              act(action.Share),
		"Close":              act(action.CloseEditor),
		"closing the script": act(action.LoadDraft, action.CloseScript),
		"going home":         act(action.StartIntro),
		"a file":             send(app.FileOpened{Name: "other.txt", Content: []byte(web.Template)}),
		"a link":             send(app.OpenLink{Fragment: "play"}),
		"a lesson":           send(app.OpenLink{Fragment: "lesson.first-election.2"}),
		"a run": func(t *testing.T, x *pagetest.Tab) {
			x.Send(app.FileOpened{Name: "run.graft", Content: script.Save(pagetest.Leading(t).Session.History())})
		},
		"logs": func(t *testing.T, x *pagetest.Tab) { scenetest.OpenLogs(t, x.Model, "leader-killed/*.log.gz") },
	} {
		t.Run(name, func(t *testing.T) {
			b := pagetest.NewBrowser()
			x := writing(t, b, valid)
			do(t, x)
			require.Empty(t, x.Notices.Error)
			x.Close()
			require.Equal(t, []string{valid}, textsOf(b.Open(t, "", "")))
		})
	}
}

func TestAnotherTextOpensAndANoticeLeadsBack(t *testing.T) {
	t.Parallel()
	for name, id := range map[string]action.ID{
		"a lesson": action.NewLesson, "a script": action.NewScript, "a challenge": action.NewChallenge, "editing another": action.EditScript,
	} {
		t.Run(name, func(t *testing.T) {
			x := writing(t, pagetest.NewBrowser(), broken)
			x.Send(app.FileOpened{Name: "other.txt", Content: []byte("glassraft 1\nadd-nodes 1\n")})
			x.Act(id)
			require.True(t, x.Editor.Open)
			require.NotEqual(t, broken, x.Editor.Text)
			back := x.Notices.Current.Buttons[0]
			x.Act(back.Act.ID, back.Act.Arg)
			require.Equal(t, broken, x.Editor.Text)
		})
	}
}

func TestARunThatIsTurnedIntoATextIsADraftToo(t *testing.T) {
	t.Parallel()
	for _, id := range []action.ID{action.RunToScript, action.RunToLesson} {
		b := pagetest.NewBrowser()
		x := writing(t, b, broken)
		x.Act(action.CloseEditor)
		x.Work(30)
		x.Act(id)
		require.ElementsMatch(t, []string{broken, x.Editor.Text}, textsOf(b.Open(t, "", "")))
	}
}

func TestKeepingASolutionRevisesTheDraft(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Act(action.NewChallenge)
	typeIn(x, web.ChallengeTemplate+"# mine\n")
	x.Act(action.LoadDraft)
	for _, move := range []string{"campaign 2", "deliver 2>3", "deliver 3>2"} {
		x.Act(action.MakeMove, move)
	}
	x.Act(action.KeepSolution)
	require.Contains(t, x.Editor.Text, "\nsolution\n")
	require.Equal(t, []string{x.Editor.Text}, textsOf(x))
}

func TestAnUntouchedTemplateIsADraftOnlyAfterAReload(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Act(action.NewLesson)
	x.Act(action.CloseEditor)
	require.Empty(t, textsOf(x))
	x.Send(app.RestoreDraft{Draft: browser.SaveDraft{Text: web.Template}})
	require.Equal(t, []string{web.Template}, textsOf(x))
}

func TestTheWarningSavesTheDraftThatWasRefused(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	b.Denied = true
	x := writing(t, b, broken)
	require.Contains(t, x.Notices.Warning.Text, "can’t save your text")
	require.NotContains(t, x.Notices.Warning.Text, "make room")
	save := x.Notices.Warning.Buttons[0]
	x.Act(action.CloseEditor)
	x.Act(action.NewChallenge)
	require.NoError(t, x.Update(app.Act{ID: save.Act.ID, Arg: save.Act.Arg}))
	require.Contains(t, x.Window.TakeRequests(), browser.Download{Name: "Quorums.txt", Type: "text/plain", Bytes: []byte(broken)})
}

func TestDraftsAndRunsNeverEvictEachOther(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	old := b.Open(t, "", "")
	old.Work(2000)
	old.Close()
	runs := maps.Clone(b.Runs)
	b.Room = len(runs[old.Run]) + 10

	x := writing(t, b, valid[:200])
	require.Equal(t, runs, b.Runs, "the draft has evicted nothing")
	require.True(t, x.Editor.HasUnsavedDrafts())
	x.Act(action.ListSavedRuns)
	x.Act(action.DeleteSavedRun, old.Run) // as the warning advises
	require.False(t, x.Editor.HasUnsavedDrafts())
	x.Close()

	y := b.Open(t, "", "")
	y.Work(4000)
	y.Close()
	require.Equal(t, []string{valid[:200]}, textsOf(y))
}

func TestAFileWithSyntaxErrorsOpensInTheEditor(t *testing.T) {
	t.Parallel()
	wide := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(broken)) {
		wide = append(wide, byte(unit), byte(unit>>8))
	}
	const headless = "title Quorums\nhighlight S2\n"
	for _, c := range []struct{ name, place, content, want string }{
		{"in free play", "play", broken, broken},
		{"at home", "home", broken, broken},
		{"in Learn", "course", broken, broken},
		{"in a lesson", "lesson.first-election.2", broken, broken},
		{"from Windows", "play", "\ufeff" + strings.ReplaceAll(broken, "\n", "\r\n"), broken},
		{"in UTF-16", "play", string(wide), broken},
		{"with a wrong first line", "play", "Title: Quorums\n", "Title: Quorums\n"},
		{"without the version line", "play", headless, headless},
	} {
		t.Run(c.name, func(t *testing.T) {
			x := pagetest.NewBrowser().Open(t, "", c.place)
			require.NoError(t, x.Update(app.FileOpened{Name: "Quorums.txt", Content: []byte(c.content)}))
			require.Equal(t, c.want, x.Editor.Text)
			requireEditorOnScreen(t, x.Model)
		})
	}
	presenting := pagetest.Leading(t)
	pagetest.Click(t, presenting, action.TogglePresenting, "")
	for _, m := range []*app.Model{pagetest.InChallenge(t), withLogs(t), presenting} {
		require.NoError(t, m.Update(app.FileOpened{Name: "Quorums.txt", Content: []byte(broken)}))
		requireEditorOnScreen(t, m)
	}
}

func withLogs(t *testing.T) *app.Model {
	m := pagetest.Page(t, 3)
	scenetest.OpenLogs(t, m, "leader-killed/*.log.gz")
	return m
}

func requireEditorOnScreen(t *testing.T, m *app.Model) {
	t.Helper()
	require.NotEmpty(t, scenetest.WithAttr(scene.Draw(m), "data-testid", "script-input"))
	require.False(t, m.Appearance.Presenting)
	require.NotEmpty(t, m.Editor.Error)
	require.Contains(t, scenetest.Words(m, "script"), m.Editor.Error)
}

func TestOtherFilesAndFramesKeepTheirErrors(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	for _, content := range []string{"Dear class,\nsee you.\n", "glassraft 1\n\x00\x01", ""} {
		require.Error(t, x.Update(app.FileOpened{Name: "a.txt", Content: []byte(content)}))
		require.False(t, x.Editor.Open)
	}
	frame := pagetest.NewBrowser().Open(t, "", "", func(s *app.Start) { s.Window.IsFrame = true })
	require.Error(t, frame.Update(app.FileOpened{Name: "a.txt", Content: []byte(broken)}))
	require.False(t, frame.Editor.Open)
}

func TestAnUntitledLessonHasAHeading(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "lesson.first-election.2")
	x.Act(action.NewLesson)
	typeIn(x, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay Three nodes.\n")
	x.Act(action.LoadDraft)
	require.Contains(t, scenetest.Words(x.Model, ""), "Untitled lesson")
}

func TestDeletingARefusedDraftEndsTheWarningAndFreesItsRoom(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	x := writing(t, b, broken)
	b.Room = 1
	typeIn(x, broken+"# more\n")
	x.Act(action.DeleteDraft, x.Editor.DraftID())
	require.Empty(t, textsOf(x))
	require.Empty(t, x.Notices.Warning.Text)
}

func TestSaveTheLessonPrefersAnotherLessonOnTheScreen(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), broken)
	x.Send(app.FileOpened{Name: "other.txt", Content: []byte(web.Template)})
	require.NoError(t, x.Update(app.Act{ID: action.SaveLesson}))
	require.Contains(t, x.Window.TakeRequests(), browser.Download{Name: "My lesson.txt", Type: "text/plain", Bytes: []byte(web.Template)})
}
