package draw_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

func loaded(t *testing.T, script string, size stage.Size) *app.Model {
	m := pagetest.Scripted(t, script)
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: size})
	return m
}

var laptop = stage.Size{Width: 960, Height: 450}

func TestEveryDiscSaysItsRole(t *testing.T) {
	t.Parallel()
	for nodes := 3; nodes < stage.ManyNodes; nodes++ {
		m, _ := pagetest.Led(t, nodes)
		require.NoError(t, m.Do("run for 100ms"))
		pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: laptop})
		for _, n := range m.Session.Frame.Nodes {
			require.Contains(t, scenetest.Words(m, "node."+n.Name[1:]), n.Role, "%d nodes", nodes)
		}
	}
}

func TestAWallStaysWholeWhenANodeIsAdded(t *testing.T) {
	t.Parallel()
	m := loaded(t, "add-nodes 5 voters=(1,2,3,4,5)\nrun for 10ms\npartition 3,4\nadd-nodes 1\n", laptop)
	require.Equal(t, [][]core.NodeID{{1, 2, 5}, {3, 4}}, m.Stage.Plan().Groups())
	require.Contains(t, scenetest.Words(m, "tag.S6"), "reaches all")

	bridged := loaded(t, pagetest.Three+"cut 1 2\ncut 2 1\n", laptop)
	require.Empty(t, bridged.Stage.Plan().Walls, "a node that was there before is a bridge")
}

func TestLeadersOfOneTermAreMarkedWhileItLasts(t *testing.T) {
	t.Parallel()
	m := loaded(t, "config without=majority-vote\nadd-nodes 4 voters=(1,2,3,4)\npartition 1,2\ncampaign 1\ncampaign 3\nrun for 60ms\n", laptop)
	require.Contains(t, scenetest.Words(m, "tag.S1"), "won term 1")
	require.Contains(t, scenetest.Words(m, "tag.S3"), "won term 1")
	require.NoError(t, m.Do("campaign 2"))
	require.NoError(t, m.Do("run for 60ms"))
	require.NotContains(t, scenetest.Words(m, "tag.S1"), "won term")
}

func TestALateViolationIsMarked(t *testing.T) {
	t.Parallel()
	round := "campaign 1\ncampaign 3\nstabilize\ncrash 1\ncrash 3\nrestart 1\nrestart 3\n"
	start := "config without=majority-vote\nadd-nodes 4 voters=(1,2,3,4)\npartition 1,2\n"
	m := loaded(t, start+strings.Repeat(round, 25)+"campaign 1\ncampaign 3\nstabilize\n", laptop)
	require.Greater(t, len(m.Session.Checks().Violations()), 25)
	require.Contains(t, scenetest.Words(m, "tag.S3"), "won term 26")
}

func TestEveryMissingRuleLeavesAMarkWhereItBreaksAGuarantee(t *testing.T) {
	t.Parallel()
	for _, rule := range core.AllRules() {
		text, err := os.ReadFile(pagetest.Path(t, "core/testdata/rules/"+rule.String()+".txt"))
		require.NoError(t, err)
		script, _, _ := strings.Cut(strings.TrimPrefix(string(text), "glassraft 1\n"), "\nagain\n")
		m := loaded(t, script+"\n", laptop)
		isMarked := func(event int) bool {
			pagetest.Send(t, m, app.Scrub{Index: event})
			for _, e := range scenetest.Elements(scene.Draw(m)) {
				if strings.Contains(scenetest.Attr(e, "class"), "clash") {
					return true
				}
			}
			return false
		}
		first := m.Session.Checks().Violations()[0]
		require.True(t, isMarked(first.Event), "%v: %s", rule, first.Reason)
		require.False(t, isMarked(first.Event-1), rule)
	}
}
