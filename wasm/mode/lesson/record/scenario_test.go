package record_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/scenario"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func unwatched(*history.History) error { return nil }

func scenarioOf(t require.TestingT, h *history.History) string {
	text, _, err := scenario.Of(h, h.At(), unwatched)
	require.NoError(t, err)
	_, err = script.Parse(text)
	require.NoError(t, err, text)
	return text
}

// after returns a page on which S1 has been elected among five nodes, and the user has then run some commands.
func after(t *testing.T, commands string) *app.Model {
	m := pagetest.Scripted(t, "add-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n")
	for line := range strings.SplitSeq(commands, "; ") {
		require.NoError(t, m.Do(line))
	}
	return m
}

// repeat plays a scenario with a seed. It returns the cluster at the end, and the first command that has failed, or "".
func repeat(t *testing.T, text string, seed uint64) (h *history.History, failed string) {
	file, err := script.Parse(text)
	require.NoError(t, err)
	file.Config.Seed = seed
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	for o, more := runner.Step(); more; o, more = runner.Step() {
		if o.Differs {
			return runner.History(), o.Command.Action.String()
		}
	}
	return runner.History(), ""
}

func TestAWriteGoesToTheNewLeaderInEveryRepeat(t *testing.T) {
	t.Parallel()
	m := after(t, "partition 1,2; propose 1 set x 1; run until leaders = 2; propose leader set x 2")
	text := scenarioOf(t, m.Session.History())
	for seed := range uint64(10) {
		h, failed := repeat(t, text, seed)
		require.Empty(t, failed, text)
		require.Greater(t, int(core.NodeOf(h.Event(h.At()))), 2, "seed %d:\n%s", seed, text)
	}
}

func TestARepeatFailsIfAVariableHasLostItsRole(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ commands, change, guard string }{
		{"disk 2 50%; run for 500ms; crash 2", "campaign $follower", "expect leader != $follower"},
		{"disk 1 50%; run for 500ms; crash 1", "campaign $follower", "expect leader = $leader"},
	} {
		text := scenarioOf(t, after(t, test.commands).Session.History())
		_, failed := repeat(t, text, 2)
		require.Empty(t, failed, text)
		_, failed = repeat(t, strings.Replace(text, "run for 500ms", test.change+"\nrun for 500ms", 1), 2)
		require.Equal(t, test.guard, failed, text)
	}
}

func TestAScenarioKeepsWhatTheUserMeant(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ commands, want string }{
		{"partition 1; run for 50ms; propose 1 set x 1", "partition $leader; run for 50ms; propose $leader set x 1"},
		{"partition 1; run for 1s; crash 1", "partition $leader; run for 1000ms; crash $leader"},
		{"crash 1; run for 1s; restart 1; run for 1s; crash leader", "run until leader != none; crash $leader2"},
		{"pause 2; run for 9ms; resume 2; power-cut; restart 2; run for 9ms; pause 2", "restart 2; run for 9ms; expect leader != $follower; pause $follower"},
	} {
		text := scenarioOf(t, after(t, test.commands).Session.History())
		require.Contains(t, strings.ReplaceAll(text, "\n", "; "), test.want)
	}
}

func TestEndingTheRandomFaultsRepairsEachRepeatsOwn(t *testing.T) {
	t.Parallel()
	m := after(t, "hostility cruel for=9s seed=1 keep-links=true; run until up < 5; run for 100ms")
	pagetest.Press(t, m, action.EndFaults)
	require.NoError(t, m.Do("run for 10ms"))
	text := scenarioOf(t, m.Session.History())
	require.Contains(t, text, "# Your repairs of random faults are left out")
	for seed := range uint64(10) {
		_, failed := repeat(t, text+"expect up = 5\n", seed)
		require.Empty(t, failed, "seed %d:\n%s", seed, text)
	}
}

// openingComment returns the comment lines before a script's first command, except for the subject.
func openingComment(t *testing.T, text string) string {
	before, commands, _ := strings.Cut(text, "add-nodes")
	require.NotContains(t, commands, "#")
	_, notes, hasSubject := strings.Cut(before, "# Your run, up to ")
	require.True(t, hasSubject, text)
	_, notes, _ = strings.Cut(notes, "\n")
	return notes
}

func TestTheOpeningCommentSaysWhatDiffersFromTheRun(t *testing.T) {
	t.Parallel()
	const messages, clients = "# Actions on single messages and ticks are left out", "add-clients 1 operations=0; "
	for commands, want := range map[string]string{
		clients + "run for 100ms; crash 1; hostility rough; run for 1s": "",
		"run for 100ms":              "# Three clients are added",
		"add-clients 1 operations=5": "# The clients never stop",
		clients + "tick-election 2":  messages,
		clients + "propose 1 set x 1; process-ready 1; deliver-msgs 2":              messages,
		clients + "propose 1 set x 1; process-ready 1; deliver-msgs 1 2 3 4 5":      messages,
		clients + "propose 1 set x 1; process-ready 1; deliver-msgs drop=(2,3,4,5)": messages,
	} {
		notes := openingComment(t, scenarioOf(t, after(t, commands).Session.History()))
		require.True(t, strings.HasPrefix(notes, want), "%s:\n%s", commands, notes)
		require.Equal(t, min(len(want), 1), strings.Count(notes, "\n"), "%s:\n%s", commands, notes)
	}
}

func TestTheFaultsOfAnEarlierReleaseAreAFixedSequence(t *testing.T) {
	t.Parallel()
	saved, err := os.ReadFile("../../../app/testdata/release16/faults.graft")
	require.NoError(t, err)
	h, err := script.Load(saved, nil)
	require.NoError(t, err)
	text := scenarioOf(t, h)
	require.Contains(t, openingComment(t, text), "the same fixed sequence of faults")
	require.NotContains(t, text, "hostility")
	for seed := range uint64(5) {
		_, failed := repeat(t, text, seed)
		require.Empty(t, failed, "seed %d:\n%s", seed, text)
	}
}

func TestARunFromGivenLogsHasNoScenario(t *testing.T) {
	t.Parallel()
	m := pagetest.Started(t)
	pagetest.Send(t, m, app.OpenLink{Fragment: "given1.3.1,2/1/1"})
	pagetest.Send(t, m, app.Submit{})
	h, err := script.Load(script.Save(m.Session.History()), nil)
	require.NoError(t, err)
	_, _, err = scenario.Of(h, h.At(), unwatched)
	require.ErrorIs(t, err, scenario.ErrGivenLogs)
}
