package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// aside is another branch of a run: the event after which it begins, and its first command.
type aside struct {
	at   int
	line string
}

// branching returns a page at the end of a branch of 101 events, from which others begin.
func branching(t *testing.T, others ...aside) *app.Model {
	t.Helper()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"+strings.Repeat("pause 3\nresume 3\n", 50)))
	for _, other := range others {
		require.NoError(t, m.Seek(other.at))
		require.NoError(t, m.Do(other.line))
		require.NoError(t, m.Seek(other.at))
		require.NoError(t, m.Do([]string{"resume 3", "pause 3"}[other.at%2]))
	}
	require.NoError(t, m.Seek(101))
	return m
}

// A branch is named after what happens first on it.
func TestBranchesHaveNames(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"crash 1":           "S1 crashes",
		"propose 2 set x 1": "propose x=1",
		"propose 2 set something to-a-long-value": "propose something=to-a-…",
		"transfer-leadership from=1 to=2":         "S1 hands over to S2",
		"campaign 2":                              "S2 campaigns",
		"partition 1 | 2,3":                       "partition 1 | 2,3",
	} {
		fork, _ := scenetest.RequireTestID(t, branching(t, aside{21, line}), "strip.fork")
		require.Contains(t, scenetest.Attr(fork, "aria-label"), "other run: "+want+", from")
	}
}

// Presenting hides the strip, so a button leads to the other branch.
func TestAPresentedRunLeadsToItsOtherBranch(t *testing.T) {
	t.Parallel()
	m := branching(t, aside{21, "crash 1"})
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "other-run"))
	require.NoError(t, m.Update(app.Act{ID: action.TogglePresenting}))
	button, _ := scenetest.RequireTestID(t, m, "other-run")
	require.Equal(t, "other run", button.Text)

	require.NoError(t, m.Update(app.Act{ID: action.GoToBranch, Arg: scenetest.Attr(button, "data-arg")}))
	require.Equal(t, 21, m.Session.Frame.Event, "the run is at the fork")
	require.NoError(t, m.Seek(22))
	require.False(t, m.Session.Frame.Nodes[0].Up)
	own, _ := scenetest.RequireTestID(t, m, "this-run")
	require.Equal(t, "same until 0 ms; this run: S1 crashes", own.Text)
}

func TestAPresentedRunLeadsBackFromEveryQuestion(t *testing.T) {
	t.Parallel()
	m := branching(t)
	pagetest.Press(t, m, action.TogglePresenting)
	scrub(t, m, 21)
	for _, question := range []string{"crash 1", "crash 2", "campaign 1"} {
		do(t, m, question)
		pressOtherRun(t, m)
		require.Equal(t, []int{21, 101}, []int{m.Session.Frame.Event, m.Session.Total()}, question)
	}

	do(t, m, "crash 1")
	do(t, m, "crash 2")
	scrub(t, m, 22)
	do(t, m, "restart 1")
	pressOtherRun(t, m)
	pressOtherRun(t, m)
	require.Equal(t, []int{21, 101}, []int{m.Session.Frame.Event, m.Session.Total()}, "a question within a question")
}

// The title of a branch says how long the branch is, and stays right after the user has visited it.
func TestBranchesTellTheirLength(t *testing.T) {
	t.Parallel()
	m := branching(t, aside{48, "crash 1"})
	var painter scene.Painter
	title := func() string {
		for _, e := range painter.Draw(m).All() {
			if scenetest.Attr(e, "data-testid") == "strip.fork" {
				return scenetest.Attr(e, "data-arg") + " " + scenetest.Attr(e, "aria-label")
			}
		}
		return ""
	}
	require.Equal(t, "102 other run: S1 crashed; other run: S1 crashes, from event 48, 1 event long", title(), "the visible label comes first")
	require.NoError(t, m.Update(app.Act{ID: action.GoToBranch, Arg: "102"}))
	require.Regexp(t, "^49 (.*; )?other run: resume 3, from event 48, 53 events long$", title())
	require.NoError(t, m.Seek(49))
	require.NoError(t, m.Do("restart 1"))
	require.NoError(t, m.Update(app.Act{ID: action.GoToBranch, Arg: "49"}))
	require.Regexp(t, "^102 (.*; )?other run: S1 crashes, from event 48, 2 events long$", title())
}
