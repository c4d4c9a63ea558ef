package draw_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/stage"
)

// After a crash, a request goes to the leader. If there is none, the page says why Propose is grey.
func TestRequestsAfterACrash(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	scenetest.Until(t, m, pagetest.HasLeader)
	leader, _ := m.Session.Frame.Leader()
	for _, row := range []struct{ node, label, why string }{
		{strconv.Itoa(int(leader.ID)%3 + 1), "Request to " + leader.Name, "at " + leader.Name},
		{strconv.Itoa(int(leader.ID)), "Request to the leader", "no leader"},
	} {
		require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: row.node}))
		require.NoError(t, m.Update(app.Act{ID: action.Crash}))
		s := scene.Draw(m)
		label, _ := scenetest.Find(s, "request.name")
		require.Equal(t, row.label, label.Text)
		why, _ := scenetest.Find(s, "context.recipient")
		require.Equal(t, row.why, why.Text)
		button, _ := scenetest.Find(s, "button.context.propose")
		require.Equal(t, row.why == "no leader", scenetest.Attr(button, "aria-disabled") == "true")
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
	for _, key := range []string{"request.input", "button.context.propose", "button.context.heal", "button.context.crash"} {
		_, found := scenetest.Find(s, key)
		require.True(t, found, key)
	}
}

func TestEveryRepairInTheBarRepairsSomething(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster+"cut 1 2\nlink 1 3 loss=50%\n")
	for _, label := range []string{"Heal", "Restore the links"} {
		require.Equal(t, label, buttonLabels(m))
		pagetest.Press(t, m, action.Heal)
	}
	require.Empty(t, m.Session.Frame.Links)
	require.Empty(t, buttonLabels(m))
}

// buttonLabels returns the labels of the bar's buttons after Write and Read.
func buttonLabels(m *app.Model) string {
	var labels []string
	for _, e := range scenetest.Drawn(scene.Draw(m), "button.context.") {
		if e.Text != "" {
			labels = append(labels, e.Text)
		}
	}
	return strings.Join(labels[2:], ", ")
}

const removeLeader = "propose-conf-change 1 r1\nstabilize\n"

func TestTheBarOffersTheLikeliestActionsThatFit(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		script, node string
		width        float64
		want         string
	}{
		"a follower":              {"", "2", 1000, "Crash, Time out, Snapshot, Cut it off, Freeze"},
		"less room":               {"", "2", 660, "Crash, Time out, Snapshot"},
		"a phone":                 {"", "2", 390, "Crash"},
		"a leader behind a wall":  {"partition 1\nsnapshot 1\n", "1", 1000, "Crash, Compact, Heal, Freeze"},
		"a frozen node":           {"pause 1\n", "1", 1000, "Crash, Snapshot, Cut it off, Unfreeze"},
		"a learner":               {"propose-conf-change 1 l3\nstabilize\n", "3", 390, "Promote"},
		"a node that is down":     {"crash 2\n", "2", 1000, "Restart"},
		"no selection":            {"crash 2\ncut 1 3\n", "", 1000, "Heal, Restart S2"},
		"no selection on a phone": {"crash 2\ncut 1 3\n", "", 390, "Heal"},
		"a removed leader":        {removeLeader, "1", 390, "Shut down S1"},
	} {
		m := scenetest.AfterScript(t, scenetest.LedCluster+row.script)
		pagetest.Send(t, m, app.Resize{Root: "stage", Size: stage.Size{Width: row.width, Height: 500}})
		pagetest.Send(t, m, app.Narrow(row.width <= 640))
		if row.node != "" {
			pagetest.Click(t, m, action.SelectNode, row.node)
		}
		require.Equal(t, row.want, buttonLabels(m), name)
	}
}

func TestShuttingDownARemovedLeaderLetsAnotherNodeLead(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster+removeLeader)
	require.Equal(t, "Shut down S1", buttonLabels(m))
	for range 5 {
		pagetest.Press(t, m, action.Next)
	}
	require.Contains(t, m.Notices.Output, "S1 was removed but hasn’t stepped down. You can shut it down")
	pagetest.Press(t, m, action.ShutDown)
	require.Contains(t, m.Cards.Subject().Sentence, "It was removed but still led.")
	require.NoError(t, m.Do("run for 2s"))
	leader, ok := m.Session.Frame.Leader()
	require.True(t, ok)
	require.NotEqual(t, "S1", leader.Name)
}

func TestSplittingTheVoteEndsAtAStopWithTwoCounts(t *testing.T) {
	t.Parallel()
	for _, config := range []string{"", "async-storage-writes=true", "prevote=true checkquorum=true"} {
		for _, moment := range []string{"", "run for 333ms\n", "propose 1 set x 2\nprocess-ready 1\n", "crash 1\n"} {
			for nodes := 3; nodes <= 7; nodes++ {
				script := strings.Replace(ledBy1(nodes), "seed=1", fmt.Sprintf("seed=%d %s", nodes, config), 1) + moment
				m := scenetest.AfterScript(t, script)
				require.NoError(t, m.Update(app.Act{ID: action.SplitVote}), script)
				require.Equal(t, "The votes are split", m.Cards.Subject().Headline, script)
				require.Len(t, m.Cards.Counts(), 2, script)
				require.NotNil(t, m.Cards.Rival(), script)
			}
		}
	}
}

func TestAVoteThatCannotBeSplitLeavesTheRunAlone(t *testing.T) {
	t.Parallel()
	for script, why := range map[string]string{
		"crash 4\ncrash 5\n": "fewer than a majority",
		"partition 2\n":      "must reach each other",
	} {
		m := scenetest.AfterScript(t, ledBy1(5)+script)
		events := m.Session.Total()
		pagetest.Press(t, m, action.SplitVote)
		require.Contains(t, m.Notices.Output, why)
		require.Equal(t, events, m.Session.Total())
	}
}

func TestWeatherThatIsOverLeavesTheUsersFaultsAlone(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster)
	require.NoError(t, m.Do("hostility rough for=1s"))
	require.NoError(t, m.Do("run for 2s"))
	pagetest.Click(t, m, action.SelectNode, "2")
	pagetest.Press(t, m, action.Crash)
	require.NoError(t, m.Do("run for 1s"))
	require.False(t, m.Session.Frame.Nodes[1].Up)
}

func TestEndingTheWeatherRepairsItsFaults(t *testing.T) {
	t.Parallel()
	for seed := range 12 {
		m := scenetest.AfterScript(t, scenetest.LedCluster)
		require.NoError(t, m.Do("hostility cruel for=5s seed="+strconv.Itoa(seed)))
		require.NoError(t, m.Do("run for 2500ms"))
		require.Regexp(t, `(?s)Cruel weather.*3 s left`, scenetest.TextIn(scene.Draw(m), "context.weather"))
		pagetest.Press(t, m, action.EndWeather)
		require.Empty(t, scenetest.Drawn(scene.Draw(m), "context.weather"))
		require.Empty(t, m.Session.Frame.Links)
		require.Empty(t, m.Session.Frame.UsualLink)
		for _, n := range m.Session.Frame.Nodes {
			require.True(t, n.Up && !n.Paused && !n.DiskHangs, n.Name)
		}
	}
}
