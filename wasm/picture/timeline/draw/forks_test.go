package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

// aside is another branch of a run: the event after which it begins, and its first command.
type aside struct {
	at   int
	line string
}

// branching returns a page at the end of a branch of 101 events, from which others begin.
func branching(t *testing.T, width float64, others ...aside) *app.Model {
	t.Helper()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Resize{Root: ui.RootTimeline, Size: stage.Size{Width: width, Height: 120}}))
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"+strings.Repeat("pause 3\nresume 3\n", 50)))
	for _, other := range others {
		require.NoError(t, m.Seek(other.at))
		require.NoError(t, m.Do(other.line))
		require.NoError(t, m.Seek(other.at))
		require.NoError(t, m.Do([]string{"resume 3", "pause 3"}[other.at%2]))
	}
	require.NoError(t, m.Seek(101))
	m.Timeline.ShowAll()
	m.Timeline.LanesOpen = true
	return m
}

// A branch is named after what happens first on it, if there is room for the name.
func TestBranchesHaveNames(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name   string
		width  float64
		others []aside
		want   []string
	}{
		{"one", 1000, []aside{{21, "crash 1"}}, []string{"S1 crashes"}},
		{"a request", 1000, []aside{{21, "propose 2 set x 1"}}, []string{"propose x=1"}},
		{"a long one", 1000, []aside{{21, "propose 2 set something to-a-long-value"}}, []string{"propose something=to-a-…"}},
		{"a campaign", 1000, []aside{{21, "campaign 2"}}, []string{"S2 campaigns"}},
		{"far apart", 1000, []aside{{21, "crash 1"}, {61, "partition 1 | 2,3"}}, []string{"S1 crashes", "partition 1 | 2,3"}},
		{"on one spot", 1000, []aside{{21, "crash 1"}, {21, "crash 2"}}, []string{"S1 crashes", "S2 crashes"}},
		{"too close", 1000, []aside{{1, "crash 1"}, {5, "crash 2"}}, []string{"", "S2 crashes"}},
		{"at the right edge", 1000, []aside{{99, "crash 1"}}, []string{"S1 crashes"}},
		{"no room", 120, []aside{{51, "crash 1"}}, []string{""}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			s := scenetest.Elements(scene.Draw(branching(t, row.width, row.others...)))
			var names []string
			var seen []scenetest.Rect
			for _, e := range scene.Draw(branching(t, row.width, row.others...)).All() {
				if e.Parent != "forks" {
					continue
				}
				name := s[e.Key+".name"]
				about, other := strings.CutPrefix(name.Text, "other run: ")
				require.True(t, other || name.Text == "", "%q reads like a fact about this run", name.Text)
				names = append(names, about)
				x, y := moved(t, s, s[e.Key+".hit"])
				hit := s[e.Key+".hit"]
				left := x + scenetest.Number(t, scenetest.Attr(hit, "x"))
				r := scenetest.Rect{Name: e.Key, Left: left, Top: y, Right: left + scenetest.Number(t, scenetest.Attr(hit, "width")), Bottom: y + 1}
				require.GreaterOrEqual(t, r.Left, 36.0)
				require.True(t, name.Text == "" || r.Right <= row.width)
				for _, o := range seen {
					require.False(t, r.Over(o), "%v lies on %v", r, o)
				}
				seen = append(seen, r)
			}
			require.Equal(t, row.want, names)
		})
	}
}

// Presenting hides the strip, so a button tells how the other branch ends, and leads to it.
func TestAPresentedRunLeadsToItsOtherBranch(t *testing.T) {
	t.Parallel()
	m := branching(t, 1000, aside{21, "crash 1"})
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "other-run"))
	require.NoError(t, m.Update(app.Act{ID: action.TogglePresenting}))
	button, _ := scenetest.RequireTestID(t, m, "other-run")
	require.Equal(t, "other run: S1 crashed", button.Text)

	require.NoError(t, m.Update(app.Act{ID: action.GoToBranch, Arg: scenetest.Attr(button, "data-arg")}))
	require.False(t, m.Session.Frame.Nodes[0].Up)
	own, _ := scenetest.RequireTestID(t, m, "this-run")
	require.Equal(t, "same until 0 ms; this run: S1 crashed", own.Text)
}

// The title of a branch says how long the branch is, and stays right after the user has visited it.
func TestBranchesTellTheirLength(t *testing.T) {
	t.Parallel()
	m := branching(t, 1000, aside{48, "crash 1"})
	var painter scene.Painter
	title := func() string {
		for _, e := range painter.Draw(m).All() {
			if scenetest.Attr(e, "data-testid") == "fork" {
				return scenetest.Attr(e, "data-arg") + " " + scenetest.Attr(e, "aria-label")
			}
		}
		return ""
	}
	require.Equal(t, "102 other run: S1 crashes, from event 48, 1 event long", title())
	require.NoError(t, m.Update(app.Act{ID: action.GoToBranch, Arg: "102"}))
	require.Equal(t, "49 other run: resume 3, from event 48, 53 events long", title())
	require.NoError(t, m.Do("restart 1"))
	require.NoError(t, m.Update(app.Act{ID: action.GoToBranch, Arg: "49"}))
	require.Equal(t, "102 other run: S1 crashes, from event 48, 2 events long", title())
}
