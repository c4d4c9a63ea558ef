package record_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/diagram"
)

// told is what the page makes of a run.
type told struct {
	story                    []string
	pauses                   []int
	figure, script, scenario string
}

func tell(t require.TestingT, m *app.Model) (x told) {
	h, story := m.Session.History(), m.Session.Story()
	for i := range story.Len() {
		x.story = append(x.story, m.Session.ItemSoFar(story, i).Text)
	}
	for _, s := range m.Session.PausesAfter(0) {
		x.pauses = append(x.pauses, h.Depth(s.Event))
	}
	svg, _ := diagram.Figure{After: m.Session.PreparedEvents()}.SVG(h)
	x.figure, x.script, x.scenario = string(svg), written(t, m, action.RunToScript), scenarioOf(t, h)
	return x
}

func TestARunIsToldTheSameAfterSavingAndLoading(outer *testing.T) {
	outer.Parallel()
	clicks := []action.ID{
		action.Propose, action.Crash, action.Restart, action.Isolate, action.Heal, action.Snapshot, action.FreezeNode,
		action.SplitVote, action.PowerCut, action.EndFaults, action.Next, action.Back, action.NextEvent,
	}
	commands := []string{
		"hostility rough for=700ms", "hostility cruel for=300ms seed=5 keep-links=true", "hostility lossy for=100ms compact-after=2",
		"hostility calm", "link loss=5% duplicate=5% reorder=10%", "crash leader", "tick-election 2", "deliver-msgs 1", "stabilize",
	}
	suite.Check(outer, func(t *rapid.T) {
		m := pagetest.Started(outer)
		m.Appearance.ReducedMotion = true
		if rapid.Bool().Draw(t, "from a script") {
			first := rapid.SampledFrom(commands).Draw(t, "command")
			require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\nrun until leader != none\n"+first+"\nrun for 250ms\n"))
		} else {
			pagetest.Act(t, m, action.NewCluster, rapid.SampledFrom([]string{setup.Empty, setup.WithLeader}).Draw(t, "start"))
			require.NoError(t, m.Update(app.Submit{}))
		}
		for range rapid.IntRange(1, 10).Draw(t, "moves") { // What isn't possible at this moment is refused.
			switch rapid.IntRange(0, 4).Draw(t, "move") {
			case 0:
				_ = m.Update(app.Scrub{Index: rapid.IntRange(1, m.Session.Total()).Draw(t, "event")})
			case 1, 2:
				_ = m.Do(rapid.SampledFrom(commands).Draw(t, "command"))
			default:
				_ = m.Update(app.Act{ID: action.SelectNode, Arg: fmt.Sprint(rapid.IntRange(1, 3).Draw(t, "node"))})
				_ = m.Update(app.Act{ID: rapid.SampledFrom(clicks).Draw(t, "click")})
				_ = m.Update(app.Act{ID: action.CloseDialog})
			}
			if rapid.Bool().Draw(t, "time passes") {
				_ = m.Do(fmt.Sprintf("run for %dms", rapid.IntRange(1, 400).Draw(t, "time")))
			}
		}
		want, h := tell(t, m), m.Session.History()
		fromFile, err := script.Load(script.SaveOnBranch(h), session.NewObserver)
		require.NoError(t, err)
		fromLink, err := script.LoadShort(script.SaveShort(h), session.NewObserver, nil)
		require.NoError(t, err)
		for _, loaded := range []*history.History{fromFile, fromLink} {
			other := pagetest.Page(outer, 1)
			require.NoError(t, other.Session.Start(script.NewRunnerIn(loaded, &script.File{})))
			require.Equal(t, want, tell(t, other))
		}
		for id := history.EventID(1); int(id) <= h.Len(); id++ {
			require.NotEqual(t, history.Unknown, h.Origin(id).Actor, "%v", h.Event(id))
		}
	})
}

// faultLines returns a script's commands, other than those that add something or let the cluster work.
func faultLines(text string) string {
	routine := []string{
		"", "#", "glassraft", "config", "add-nodes", "add-clients", "campaign", "propose", "run", "stabilize", "expect", "tick", "wait", "deliver", "process-ready",
	}
	return strings.Join(slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool {
		verb, _, _ := strings.Cut(line, " ")
		return slices.Contains(routine, verb)
	}), "; ")
}

func TestAScriptHasExactlyTheUsersFaultsAndHostility(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ name, exact, scenario string }{
		{"own-crash", "link loss=5% duplicate=3% reorder=10%; crash 4", "link loss=5% duplicate=3% reorder=10%; crash $leader"},
		{
			"unseen-weather",
			"link loss=5% duplicate=5% reorder=10%; hostility rough for=4000ms seed=1 keep-links=true",
			"link loss=5% duplicate=5% reorder=10%; hostility rough for=4000ms keep-links=true",
		},
		{"early-power-cut", "power-cut; restart 1; restart 2; restart 3", "power-cut; restart 1; restart 2; restart 3"},
		{
			"crash-after-calm",
			"hostility rough for=5000ms seed=4242 keep-links=true; hostility calm; crash 1",
			"hostility rough for=99ms keep-links=true; hostility calm; crash $leader",
		},
	} {
		text, err := os.ReadFile("testdata/" + test.name + ".txt")
		require.NoError(t, err)
		m := pagetest.Page(t, 3)
		require.NoError(t, m.Load(string(text)))
		require.Equal(t, test.exact, faultLines(written(t, m, action.RunToScript)), test.name)
		require.Equal(t, test.scenario, faultLines(scenarioOf(t, m.Session.History())), test.name)
	}
}
