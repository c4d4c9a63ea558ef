package scene_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/narration/stop"
	"glassraft/wasm/scene"
)

const fiveWithLeader = "add-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\nrun for 100ms\n"

// loaded returns a page on which the clients have written for a second.
func loaded(t *testing.T, script string) *app.Model {
	m := pagetest.Scripted(t, script)
	pagetest.Press(t, m, action.StartClients)
	m.Session.Play()
	playFor(t, m, 1000*core.Millisecond)
	return m
}

func TestNothingComesAndGoesUnderLoad(t *testing.T) {
	t.Parallel()
	m := loaded(t, fiveWithLeader)
	words := func() []string {
		withoutDigits := func(r rune) rune {
			if '0' <= r && r <= '9' {
				return -1
			}
			return r
		}
		var all []string
		for _, e := range scene.Draw(m).All() {
			part, _, _ := strings.Cut(e.Key, ".")
			if slices.Contains([]string{"chip", "log", "msg", "node", "headline"}, part) && e.Tag != "svg:title" && e.Text != "" {
				all = append(all, strings.Map(withoutDigits, e.Text))
			}
		}
		return all
	}
	first := words()
	for range 30 {
		playFor(t, m, 7*core.Millisecond)
		require.Equal(t, first, words())
	}
	require.NotContains(t, scenetest.Words(m, "log."), "x=", "retried writes make x go backwards")
	require.NotContains(t, scenetest.Words(m, "log."), "session")
}

func TestTheUsersOwnWriteHasAChipUnderLoad(t *testing.T) {
	t.Parallel()
	m := loaded(t, fiveWithLeader)
	pagetest.Press(t, m, action.Propose)
	playFor(t, m, 200*core.Millisecond)
	require.Regexp(t, `x=1 +at S1.*ok`, scenetest.Words(m, "chip."))
}

func TestRepairsAfterLostMessagesGetNoStopsUnderLoad(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader+"add-clients 10\nlink loss=10%\nrun for 1s\n")
	for _, s := range m.Session.PausesAfter(0) {
		require.NotContains(t, []stop.Kind{stop.StepsBack, stop.RefusesAppend}, s.MainChange.Kind)
	}
}

func TestTheSpeedOfTheLoadIsNeitherStoredNorKept(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader)
	own := m.Session.Speed
	pagetest.Press(t, m, action.StartClients)
	require.Equal(t, 100, session.Speeds[m.Session.Speed])
	require.NotContains(t, pagetest.SettingsOf(m), `"speed":100`)
	pagetest.Press(t, m, action.StopClients)
	require.Equal(t, own, m.Session.Speed)

	pagetest.Press(t, m, action.StartClients)
	pagetest.NewCluster(t, m, 3)
	require.Equal(t, own, m.Session.Speed)
}

func TestShutDownExplainsItsHandover(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader)
	pagetest.Click(t, m, action.ShutDown, "1")
	require.Regexp(t, `handed over to S\d first`, scenetest.Words(m, "headline."))
}

func TestAHealthyClusterSuggestsStartingTheClients(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader)
	pagetest.Press(t, m, action.Next)
	require.Equal(t, "Start clients", m.Session.Situation().Moves[1].Label)
	pagetest.Click(t, m, action.Suggestion, "1")
	require.True(t, m.Session.History().Cluster().HasSteadyLoad())
}
