package scenetest

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
	"glassraft/web"
)

// TwoLeaders returns a page on which the challenge pagetest.TwoLeaders is open.
func TwoLeaders(t *testing.T) *app.Model {
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Load(pagetest.TwoLeaders(t)))
	return m
}

// VisitChallengeScreens plays through the TwoLeaders challenge to reach its screens, and calls visit after each action.
func VisitChallengeScreens(t *testing.T, visit func(*app.Model)) {
	m := TwoLeaders(t)
	m.Appearance.ReducedMotion = false
	do := func(acts ...string) {
		for _, act := range acts {
			id, arg, _ := strings.Cut(act, " ")
			require.NoError(t, m.Update(app.Act{ID: action.ID(id), Arg: arg}), act)
			visit(m)
		}
	}
	do("select 1", "move campaign 1", "message-next", "deselect", "challenge-tools", "hand-in", "challenge-hint", "move-list", "moves-unfold", "challenge-tools", "move-row 3", "select 1",
		"impossible", "impossible-reason 1", "impossible-check", "deselect",
		"move crash 2")
	for _, request := range m.Window.TakeRequests() {
		if search, is := request.(browser.FindLosingMove); is {
			require.NoError(t, m.Update(app.LosingMoveFound{Result: search.Result, DidNotRun: true}))
			visit(m)
		}
	}
	do("move-undo", "share", "close", "move campaign 3", "move drop 1>3", "move deliver 1>2", "move deliver 3>2", "move deliver 2>1",
		"move deliver 2>3", "challenge-tools", "challenge-tools", "replay-best", "move-redo", "replay-end", "replay-rules", "move-to 5", "move-to 7", "replay-end")
	m.Window.Narrow = true
	do("move-undo", "task-unfold", "move-redo")
	m.Window.Narrow = false
	require.NoError(t, m.Load(m.Challenges.Attempt().Result("Kim")))
	do("move-undo", "share", "close", "challenge-leave")
}

// AnyMessage reports whether a message in flight matches the predicate.
func AnyMessage(f *view.Frame, holds func(view.Message) bool) bool {
	return slices.ContainsFunc(f.Messages, holds)
}

// Until steps until a condition holds.
func Until(t require.TestingT, m *app.Model, holds func(*view.Frame) bool) {
	for range pagetest.StepsMax {
		if holds(m.Session.Frame) {
			return
		}
		require.NoError(t, m.Forward(1))
	}
	require.Fail(t, "the condition did not become true", "within %d events", pagetest.StepsMax)
}

// LessonAt returns a page that has opened the URL fragment "lesson."+link, with a stage of the given size.
func LessonAt(t *testing.T, link string, size stage.Size) *app.Model {
	t.Helper()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Resize{Root: ui.RootStage, Size: size}))
	require.NoError(t, m.Update(app.OpenLink{Fragment: "lesson." + link}))
	return m
}

// OpenLogs opens the logs in core/logs/testdata that match a pattern.
func OpenLogs(t *testing.T, m *app.Model, pattern string) {
	t.Helper()
	names, err := filepath.Glob(pagetest.Path(t, "core/logs/testdata/"+pattern))
	require.NoError(t, err)
	var sources []logs.Source
	for _, name := range names {
		sources = append(sources, logs.Source{Name: name, Open: func() (io.Reader, error) {
			content, err := os.ReadFile(name)
			return strings.NewReader(string(content)), err
		}})
	}
	accounts, err := logs.Accounts(sources)
	require.NoError(t, err)
	require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
}

// WithScript returns a page on which a script was opened.
func WithScript(t require.TestingT, text string) *app.Model {
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons = web.Lessons()
	require.NoError(t, m.Update(app.FileOpened{Name: "a.txt", Content: []byte(text)}))
	return m
}

// Scripts that put a cluster into a common state.
const (
	ThreeNodes    = "glassraft 1\nconfig seed=1\nadd-nodes 3 voters=(1,2,3)\n"
	LedCluster    = ThreeNodes + "campaign 1\nstabilize log-level=none\npropose 1 set x 1\nstabilize log-level=none\n"
	VotesInFlight = "glassraft 1\nconfig seed=1\nadd-nodes 4 voters=(1,2,3,4)\ncampaign 1\nprocess-ready 1\n"
)

// AfterScript returns a page at the end of a script, after the given actions.
func AfterScript(t testing.TB, script string, actions ...app.Act) *app.Model {
	t.Helper()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load(script))
	for _, a := range actions {
		require.NoError(t, m.Update(a))
	}
	return m
}
