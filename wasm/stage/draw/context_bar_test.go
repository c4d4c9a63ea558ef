package draw_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

// After a crash, a request goes to the leader. If there is none, the page says why Propose is grey.
func TestRequestsAfterACrash(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	scenetest.Until(t, m, pagetest.HasLeader)
	leader, _ := m.Session.Frame.Leader()
	for _, row := range []struct{ node, label, why string }{
		{strconv.Itoa(int(leader.ID)%3 + 1), "Request to " + leader.Name, ""},
		{strconv.Itoa(int(leader.ID)), "Request to the leader", leader.Name + " is down, and there is no leader yet."},
	} {
		require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: row.node}))
		require.NoError(t, m.Update(app.Act{ID: action.Crash}))
		s := scene.Draw(m)
		label, _ := scenetest.Find(s, "request.name")
		require.Equal(t, row.label, label.Text)
		why, _ := scenetest.Find(s, "context.down")
		require.Equal(t, row.why, why.Text)
		button, _ := scenetest.Find(s, "button.context.propose")
		require.Equal(t, row.why != "", scenetest.Attr(button, "aria-disabled") == "true")
	}
}

// The user can write a request whatever is selected.
func TestTheRequestStaysInSight(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	scenetest.Until(t, m, pagetest.HasLeader)
	scenetest.Until(t, m, pagetest.HasMessages(1))
	leader, _ := m.Session.Frame.Leader()
	for _, row := range []struct{ id, arg, label string }{
		{"", "", "Request to " + leader.Name},
		{"select", "2", "Request to S2"},
		{"select-message", m.Session.Frame.Messages[0].Name, "Request to " + leader.Name},
	} {
		if row.id != "" {
			require.NoError(t, m.Update(app.Act{ID: action.ID(row.id), Arg: row.arg}))
		}
		s := scene.Draw(m)
		label, found := scenetest.Find(s, "request.name")
		require.True(t, found, row.id)
		require.Equal(t, row.label, label.Text)
		_, found = scenetest.Find(s, "button.context.propose")
		require.True(t, found, row.id)
	}
}

func TestAPresenterCanWriteHealAndCrash(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster+"partition 1\n", app.Act{ID: action.TogglePresenting}, app.Act{ID: action.SelectNode, Arg: "2"})
	s := scene.Draw(m)
	for _, key := range []string{"request.input", "button.context.propose", "context.heal", "button.context.crash"} {
		_, found := scenetest.Find(s, key)
		require.True(t, found, key)
	}
}

func TestEveryRepairInTheBarRepairsSomething(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster+"cut 1 2\nlink 1 3 loss=50%\n")
	for _, label := range []string{"Heal the network", "Restore the links"} {
		require.Equal(t, []string{label}, scenetest.TextsOf(scene.Draw(m), "cluster-heal"))
		pagetest.Press(t, m, action.Heal)
	}
	require.Empty(t, m.Session.Frame.Links)
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "cluster-heal"))
}

func TestTheButtonsOfANodeBeginWithCrashAndEndWithInspect(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster+"cut 1 2\n", app.Act{ID: action.SelectNode, Arg: "2"})
	require.Regexp(t, `(?s)S2.*Crash.*Time out.*Freeze.*Inspect.*Heal`, scenetest.Outline(m, ui.RootContext))
}
