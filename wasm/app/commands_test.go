package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// Load returns an error if an expectation does not hold, or if a command fails and the script
// does not state exactly that error. Other outputs may be stale.
func TestLoadRefusesWhatDoesNotHold(t *testing.T) {
	t.Parallel()
	const head = "glassraft 1\n" + pagetest.Three
	for _, row := range []struct{ name, text, want string }{
		{"an expectation", head + "expect S1.role = leader\n", "script:3: expectation does not hold: S1.role is follower, not leader"},
		{"an expectation with an output", head + "expect S1.role = leader\n----\nok\n", "script:3: expectation does not hold: S1.role is follower, not leader"},
		{"an expectation that states that it does not hold", head + "expect S1.role = leader\n----\nerror: expectation does not hold: S1.role is follower, not leader\n", "script:3: expectation does not hold"},
		{"an error in place of an output", head + "restart 2\n----\nok\n", "script:3: restart 2: S2 is already running; to restart it, crash it first"},
		{"another error", head + "restart 2\n----\nerror: something else\n", "script:3: restart 2: S2 is already running; to restart it, crash it first"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			require.ErrorContains(t, m.Session.Load(row.text), row.want)
		})
	}
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load(head+"restart 2\n----\nerror: restart 2: S2 is already running; to restart it, crash it first\n\ncampaign 1\n----\nstale\n"), "a stale output is no error")
	require.Equal(t, 2, m.Session.Total())
}

// A command that fails leaves nothing behind, not even a branch.
func TestCommandsAreDoneAsAWholeOrNotAtAll(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("run until leader != none"))
	before := pagetest.Seen(m)
	total := m.Session.Total()
	_, err := m.Command("run until term = 99 within 1s")
	require.ErrorContains(t, err, "the condition is still false after 1000ms: ")
	require.Equal(t, before, pagetest.Seen(m))
	require.NoError(t, m.Forward(1))
	require.Equal(t, total+1, m.Session.Total())
}

// Command returns what a command prints.
func TestCommandsGiveWhatTheyPrint(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\n"+pagetest.Three+"campaign 1\nstabilize\n"))
	output, err := m.Command("raft-state")
	require.NoError(t, err)
	require.Equal(t, "1: StateLeader (Voter) Term:1 Lead:1\n2: StateFollower (Voter) Term:1 Lead:1\n3: StateFollower (Voter) Term:1 Lead:1\n", output)
	output, err = m.Command("tick-heartbeat 1")
	require.NoError(t, err)
	require.Equal(t, "ok\n", output)
	output, err = m.Command("process-ready 1 2")
	require.NoError(t, err)
	require.Contains(t, output, "> 1 handling Ready\n  Ready MustSync=false:\n  Messages:\n  1->2 MsgHeartbeat")
}

// The page shows the library's log elsewhere, so a notice has only the last line of the output.
func TestRunUntilNoticesOnlyTheNumberOfEvents(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Press(t, m, action.RunUntil)
	require.NoError(t, m.Update(app.Submit{}))
	require.Regexp(t, `^\d+ events, 0ms to [0-9.]+ms$`, m.Notices.Output)
	output, err := pagetest.Page(t, 3).Command("run until leader != none")
	require.NoError(t, err)
	require.Contains(t, output, "INFO 2 became candidate", "programs get all of it")
}
