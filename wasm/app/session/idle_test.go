package session_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration/stop"
)

// comesToRest presses Next, and reports whether the page says within 30 presses that the cluster is at rest.
func comesToRest(t *testing.T, m *app.Model) bool {
	for range 30 {
		pagetest.Press(t, m, action.Next)
		if now := m.Session.Situation(); now != nil && now.IsQuiet {
			return true
		}
	}
	return false
}

func TestAtRestTheRepliesHaveLandedAndNextIsDisabled(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.True(t, comesToRest(t, m))
	before := pagetest.Seen(m)
	require.Empty(t, before.Frame.Messages)
	require.NotContains(t, pagetest.Enabled(m), action.Next)
	require.Contains(t, pagetest.Enabled(m), action.NextEvent)
	require.Equal(t, m.Session.Frame.Event, m.Session.History().Len())
	pagetest.Press(t, m, action.Back)
	require.True(t, m.Session.IsAtStop(), "the situation comes after the last stop")
	require.NotEmpty(t, m.Session.Frame.Messages)

	m.Appearance.ReducedMotion = false
	pagetest.Press(t, m, action.Next)
	for m.Session.IsSteppingToStop() {
		pagetest.Animate(t, m, 100)
	}
	require.NotNil(t, m.Session.Situation())
	require.Equal(t, before.Frame.Event, m.Session.Frame.Event)
	m.Appearance.ReducedMotion = true

	require.NoError(t, m.Do("run for 30s"))
	require.NoError(t, m.Do("crash 1"))
	require.NoError(t, m.Seek(before.Frame.Event))
	pagetest.Press(t, m, action.Next)
	require.Equal(t, "crash 1", pagetest.LastLine(m), "a stop that has already happened is never too far away")
}

func TestAtRestNothingMoreHappens(t *testing.T) {
	suite.FullOnly(t, "plays each run long past its rest")
	t.Parallel()
	for name, row := range map[string]struct {
		nodes           int
		config, trouble string
		rests           bool
	}{
		"one node":                 {1, "", "", true},
		"25 nodes":                 {25, "", "", true},
		"all down":                 {3, "", "power-cut", true},
		"no majority":              {3, "", "crash 2\ncrash 3\nread 1 x", true},
		"a slow follower":          {3, "", "clock 2 10%", true},
		"a slow follower cut off":  {3, "", "clock 2 10%\ncut 1 2", false},
		"a slow leader":            {3, "", "clock 1 10%", true},
		"a fast follower":          {3, "", "clock 2 400%", true},
		"a slow link":              {3, "", "link 2 1 latency-min-us=900000 latency-max-us=900000", true},
		"a lossy link":             {3, "", "link 1 2 loss=20%", false},
		"a slow disk":              {3, "async-storage-writes=true", "disk 2 1%", true},
		"a disk that hangs":        {3, "async-storage-writes=true", "disk 2 hang", true},
		"CheckQuorum":              {3, "checkquorum=true", "crash 2", true},
		"CheckQuorum, alone":       {3, "checkquorum=true", "clock 1 20%\ncrash 2\ncrash 3", false},
		"CheckQuorum, with jitter": {3, "checkquorum=true", "crash 3\nlink 2 1 latency-max-us=200000", false},
		"a client":                 {3, "", "add-clients 1 operations=2", true},
		"weather":                  {3, "", "hostility lossy for=3s", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Scripted(t, fmt.Sprintf("config seed=1 %s\n%v\ncampaign 1\nstabilize\npropose 1 set x 1\n%s\n",
				row.config, session.Voters(row.nodes), row.trouble))
			if !comesToRest(t, m) {
				require.False(t, row.rests, m.Notices.Output)
				return
			}
			h := m.Session.History()
			last := stop.Latest(h, h.At())
			require.NoError(t, m.Do("run for 20s log-level=none"))
			require.Equal(t, h.Time(last.Event), h.Time(stop.Latest(h, h.At()).Event))
		})
	}
}

func TestAfterThePageHasStoppedLookingNextGoesOn(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\nclock 2 3%\ncut 1 2\n")
	pagetest.Press(t, m, action.Next)
	require.Equal(t, "S1 leads without S2", m.Session.Situation().Headline)
	require.Empty(t, m.Notices.Output)
	pagetest.Press(t, m, action.Next)
	require.Contains(t, m.Notices.Output, "look further")
	for presses := 0; m.Notices.Output != ""; presses++ {
		require.Less(t, presses, 3)
		pagetest.Press(t, m, action.Next)
	}
	require.Equal(t, "candidate", m.Session.Frame.Nodes[1].Role)
	requireOneBranch(t, m)
}

func playToSituation(t *testing.T, m *app.Model) string {
	for frames := 0; m.Session.Situation() == nil; frames++ {
		require.Less(t, frames, 1000)
		pagetest.Animate(t, m, 100)
	}
	return m.Session.Situation().Headline
}

func TestLostElectionsHaveASituationAndNextGoesOn(t *testing.T) {
	t.Parallel()
	for trouble, headline := range map[string]string{"partition 3": "S1 leads without S3", "crash 1\ncrash 2": "Nothing can be committed"} {
		m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\n"+trouble+"\n")
		pagetest.Press(t, m, action.Play)
		require.Equal(t, headline, playToSituation(t, m))
		term := m.Session.Frame.Nodes[2].Term
		for range 300 {
			pagetest.Animate(t, m, 100)
			require.NotNil(t, m.Session.Situation(), "the buttons stay while the run plays")
		}
		require.Greater(t, m.Session.Frame.Nodes[2].Term, term)
		event := m.Session.Frame.Event
		pagetest.Press(t, m, action.Next)
		require.Greater(t, m.Session.Frame.Event, event)
		require.Nil(t, m.Session.Situation())
	}
}

func TestSendAgainStaysUntilItIsUsed(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\npropose 1 set x 7\ncrash 1\n")
	require.NotContains(t, pagetest.Enabled(m), action.SendAgain, "there is no leader")
	pagetest.Press(t, m, action.Play)
	require.Equal(t, "x=7 got no reply", playToSituation(t, m))
	require.Contains(t, m.Session.Situation().Sentence, "S1 crashed before it answered.")
	pagetest.Click(t, m, action.Suggestion, "1")
	require.Contains(t, playToSituation(t, m), "leads without S1")
	pagetest.Press(t, m, action.SendAgain)
	require.Equal(t, "S1 has missed x=7", playToSituation(t, m))
	require.False(t, m.Session.IsPlaying())
	require.NotContains(t, pagetest.Enabled(m), action.SendAgain)
}

func TestTheFirstSuggestionsLeadOnFromTheStartPage(t *testing.T) {
	t.Parallel()
	for trouble, headlines := range map[string][]string{
		"run for 1ms": {
			"agree", "agree", "without", "missed", "agree", "Nothing can be committed", "agree", "both think", "is stuck", "overwritten",
			"agree", "without", "missed", "are gone", "agree",
		},
		"crash 1; propose 2 set x 1":      {"x=1 got no reply", "S1 has missed x=1"},
		"power-cut":                       {"Nothing can be committed", "agree"},
		"propose-conf-change 1 r1":        {"Nothing can be committed", "agree"},
		"crash 2; wipe-disk 2; restart 2": {"without S2", "without S2", "agree"},
	} {
		t.Run(trouble, func(t *testing.T) {
			config, _ := app.DefaultCluster()
			m, err := app.New(config, 3)
			require.NoError(t, err)
			m.Session.Play()
			playToSituation(t, m)
			for line := range strings.SplitSeq(trouble, "; ") {
				require.NoError(t, m.Do(line))
			}
			m.Session.Play()
			for _, headline := range headlines {
				require.Contains(t, playToSituation(t, m), headline)
				pagetest.Click(t, m, action.Suggestion, "0")
			}
		})
	}
}

func TestTheSuggestionsContinueInAReopenedRun(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	offered := map[int]string{}
	for {
		require.True(t, comesToRest(t, m))
		first := m.Session.Situation().Moves[0]
		offered[m.Session.Frame.Event] = first.Label
		require.LessOrEqual(t, len(offered), 20)
		if first.Action == action.Challenges {
			break
		}
		pagetest.Click(t, m, action.Suggestion, "0")
	}
	events := m.Session.History().Events()
	for count, label := range offered {
		reopened := pagetest.Page(t, 3)
		require.NoError(t, reopened.Load(script.Format(m.Session.History().Config(), events[:count])))
		require.True(t, comesToRest(t, reopened))
		require.Equal(t, label, reopened.Session.Situation().Moves[0].Label)
	}
}

func TestTheSituationTellsTheTrueFateOfAWrite(t *testing.T) {
	t.Parallel()
	for want, commands := range map[string]string{
		"x=3 is committed, but": "propose 2 set x 3;run until every.last = 2;partition 2",
		"x=3 was overwritten":   "partition 2;propose 2 set x 3;run for 1s;propose 1 set x 4;run for 1s;heal",
	} {
		m := pagetest.Page(t, 3)
		require.True(t, comesToRest(t, m))
		require.NoError(t, m.Do("expect leader = S2"))
		for command := range strings.SplitSeq(commands, ";") {
			require.NoError(t, m.Do(command))
		}
		require.True(t, comesToRest(t, m))
		require.Contains(t, m.Session.Situation().Headline, want)
	}
}
