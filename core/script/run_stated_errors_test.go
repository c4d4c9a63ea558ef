package script_test

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestAnErrorInAnOldWordingMatchesAnyErrorOfItsCommandOrRequest(t *testing.T) {
	t.Parallel()
	const (
		led       = "glassraft 1\nlog-level none\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nlog-level error\n"
		noNode    = "no such node: S9 (legal: S1)\n"
		tooEarly  = `error: column 6: command "set x" ends too early: legal is set KEY VALUE` + "\n3 events, 0ms to 10ms"
		isRunning = led + "restart 1\n----\nerror: restart 1: node is up: S1\n"
		rejected  = led + "propose 1 set x\nrun for 10ms\n"
		accepted  = led + "propose 1 set x 5\nrun for 10ms\n"
	)
	for name, row := range map[string]struct {
		text     string
		meanings script.Meanings
		passes   bool
	}{
		"a command":                   {text: led + "crash 9\n----\nerror: crash 9: " + noNode, passes: true},
		"a command that succeeds":     {text: led + "crash 1\n----\nerror: crash 9: " + noNode},
		"other lines must match":      {text: led + "crash 9\n----\nS9 crashed\nerror: crash 9: " + noNode},
		"an interaction script":       {text: "crash 9\n----\ncrash 9: " + noNode, passes: true},
		"a stored interaction script": {text: "crash 9\n----\ncrash 9: no such node\n", meanings: script.Meanings17, passes: true},
		"one that states no error":    {text: "crash 9\n----\nok\n", meanings: script.Meanings17},
		"a user's own words":          {text: rejected + `expect S1.answer = "error: illegal move: not a legal one"`},
		"a failed expectation":        {text: led + "expect not S1.up\n----\nerror: " + noNode},
		"another old wording":         {text: isRunning},
		"the same in a stored link":   {text: isRunning, meanings: script.Meanings17, passes: true},
		"a request":                   {text: rejected + "----\nrequest 1#1 answered " + tooEarly + "\n", passes: true},
		"another request":             {text: rejected + "----\nrequest 1#2 answered " + tooEarly + "\n"},
		"a request for a command":     {text: rejected + "----\n" + tooEarly + "\n"},
		"a request that succeeds":     {text: accepted + "----\nrequest 1#1 answered " + tooEarly + "\n"},
		"a condition":                 {text: rejected + `expect S1.answer = "error: legal is set KEY VALUE"`, passes: true},
		"a condition on a success":    {text: accepted + `expect S1.answer != "error: legal is set KEY VALUE"`, passes: true},
		"a condition on a new text":   {text: rejected + `expect S1.answer != "error: something else"`, passes: true},
		"a condition on a value":      {text: rejected + `expect S1.answer != legal`, passes: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file, err := script.ParseAs(cmp.Or(row.meanings, script.Meanings18), row.text)
			require.NoError(t, err)
			result, err := script.Run(file)
			require.NoError(t, err)
			require.Equal(t, row.passes, len(result.Differences) == 0, result.Text)
		})
	}
}

func TestAnErrorInAnOldWordingMatchesNoOtherInAScriptFile(t *testing.T) {
	t.Parallel()
	const led = "glassraft 1\nlog-level none\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nlog-level error\n"
	for _, text := range []string{
		led + "crash 1\ncrash 1\n----\nerror: crash 9: no such node: S9 (legal: S1)\n",
		led + "propose 1 set x\nrun for 10ms\n" + `expect S1.answer = "error: legal is set KEY VALUE"`,
		"crash 9\n----\ncrash 9: no such node: S9 (legal: S1)\n",
	} {
		require.Len(t, run(t, text).Differences, 1, text)
	}
}

// The setup of a challenge runs muted, and then prints only the error.
func TestAMutedRunnerAcceptsAnErrorInAnOldWording(t *testing.T) {
	t.Parallel()
	file, err := script.ParseAs(script.Meanings18, "glassraft 1\ncrash 9\n----\nerror: crash 9: no such node: S9 (legal: none yet)\n")
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	require.Empty(t, runner.Run().Differences)
}

func TestADiffLeavesOutAnAcceptedOldError(t *testing.T) {
	t.Parallel()
	file, err := script.ParseAs(script.Meanings18, "glassraft 1\nlog-level none\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nlog-level error\npropose 1 set x\nrun for 10ms\n"+
		"----\nrequest 1#1 answered error: legal is set KEY VALUE\n99 events, 0ms to 10ms\n")
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Len(t, result.Differences, 1)
	require.Equal(t, "  - 99 events, 0ms to 10ms\n  + 3 events, 0ms to 10ms\n", result.Differences[0].Diff())
}

func TestADiffSaysWhatToDoIfOnlyASnapshotsSizeDiffers(t *testing.T) {
	t.Parallel()
	const snapshot = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nsnapshot 1\n----\n"
	require.Contains(t, run(t, snapshot+"S1 took snapshot 1/1 of 1 bytes\n").Differences[0].Diff(), "play -rewrite")
	require.NotContains(t, run(t, snapshot+"S1 took snapshot 1/9 of 1 bytes\n").Differences[0].Diff(), "play -rewrite")
}
