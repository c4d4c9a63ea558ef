package scene_test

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

const (
	threeVoters = "add-nodes 3 voters=(1,2,3)\n"
	s1Leads     = threeVoters + "campaign 1\nstabilize\n"
	doubleVotes = "config without=one-vote\n" + threeVoters + "campaign 1\ncampaign 2\nstabilize\n"
	staleRead   = "config without=read-majority\n" + s1Leads + "partition 1\ncampaign 2\nstabilize\npropose 2 set x 2\nstabilize\nread 1 x\nstabilize\n"
	staleLog    = "config without=vote-log-check\n" + s1Leads + "partition 3\npropose 1 set x 1\nstabilize\nheal\ncampaign 3\n"
)

func freePlayAfter(t *testing.T, commands string) *app.Model {
	m := pagetest.Page(t, 3)
	m.Appearance.ReducedMotion = true
	require.NoError(t, m.Load("glassraft 1\n"+commands))
	return m
}

// stepUntilShown presses Next until the elements with a prefix show some words.
func stepUntilShown(t *testing.T, m *app.Model, prefix, words string) {
	t.Helper()
	for i := 0; !strings.Contains(scenetest.Words(m, prefix), words); i++ {
		require.Less(t, i, 10, "%q never appears", words)
		pagetest.Press(t, m, action.Next)
	}
}

func TestANewMemberIsNotOutside(t *testing.T) {
	t.Parallel()
	m := freePlayAfter(t, s1Leads+"add-nodes 1\npropose-conf-change 1 l4\n")
	require.Contains(t, scenetest.Words(m, "node.4"), "outside")
	stepUntilShown(t, m, "node.4", "joining")
	require.Equal(t, "outside", m.Session.Frame.Nodes[3].Standing)
}

func TestPreVotesDoNotLookLikeVotes(t *testing.T) {
	t.Parallel()
	m := freePlayAfter(t, "config prevote=true\n"+threeVoters+"campaign 1\n")
	stepUntilShown(t, m, "decision.", "2 of 3")
	require.Contains(t, scenetest.Words(m, "decision."), "Enough pre-votes?")
	require.Contains(t, scenetest.Words(m, "cause."), "would vote")
	require.Len(t, scenetest.WithAttr(scene.Draw(m), "class", "cause t1"), 1)
	stepUntilShown(t, m, "decision.", "Enough votes?")
}

func TestOldViolationsAreCountedByPropertyAndNotRetold(t *testing.T) {
	t.Parallel()
	m := freePlayAfter(t, doubleVotes+"crash 3\n")
	require.Contains(t, scenetest.Words(m, "safety.badge"), "2 properties violated")
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "violation"))
}

func TestAStaleReadIsToldOnce(t *testing.T) {
	t.Parallel()
	require.Equal(t, 1, strings.Count(scenetest.Words(freePlayAfter(t, staleRead), "headline."), "Linearizability is violated"))
}

func TestLeaderCompletenessCitesItsSection(t *testing.T) {
	t.Parallel()
	m := freePlayAfter(t, staleLog)
	stepUntilShown(t, m, "headline.stop", "Leader Completeness")
	require.Equal(t, "Raft paper §5.4", scenetest.Words(m, "headline.source"))
}

func TestAReplayStopsAtTheFirstDecisionThatDiffers(t *testing.T) {
	t.Parallel()
	for commands, question := range map[string]string{doubleVotes: "Free to vote?", staleRead: "Still the leader?", staleLog + "stabilize\n": "Log long enough?"} {
		m := freePlayAfter(t, commands)
		pagetest.Press(t, m, action.FixDriver)
		decider, _ := scenetest.RequireTestID(t, m, "decision-decider")
		require.Contains(t, scenetest.Words(m, decider.Key), question)
		require.Less(t, m.Session.Frame.Event, m.Session.Total())

		m = freePlayAfter(t, commands)
		require.NoError(t, m.Do("again"))
		require.Equal(t, m.Session.Total(), m.Session.Frame.Event)
	}
}
