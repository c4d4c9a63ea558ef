package script_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
)

func TestOutputsHaveAnEnd(t *testing.T) {
	t.Parallel()
	requireLimitedOutputs(t, suite.Size(16, 1)) // At the real limits, it prints about 100 MB.
}

// requireLimitedOutputs checks that the output of a command, and of a script, is limited. The limits and the sizes of
// requests are divided by divisor.
func requireLimitedOutputs(t *testing.T, divisor int) {
	requestBytes, commandBytes, scriptBytes := 60_000/divisor, 8<<20/divisor, 64<<20/divisor
	run := func(t *testing.T, text string) script.Result {
		f, err := script.Parse(text)
		require.NoError(t, err)
		r, err := script.NewRunner(f)
		require.NoError(t, err)
		r.DivideOutputLimits(divisor)
		return r.Run()
	}
	const lively = "log-level none\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nlog-level debug\n"
	propose := "propose 1 set x " + strings.Repeat("y", requestBytes) + "\n"
	t.Run("a command", func(t *testing.T) {
		t.Parallel()
		result := run(t, "glassraft 1\n"+lively+strings.Repeat(propose, 60)+"stabilize\nexpect time = 0ms\n")
		require.Len(t, result.Differences, 1)
		require.ErrorIs(t, result.Differences[0].Err, script.ErrOutput)
		want := fmt.Sprintf("\nerror: too much output: the limit is %d bytes for one command and %d for one script",
			commandBytes, scriptBytes)
		require.Contains(t, result.Text, want)
		require.Less(t, len(result.Text), 60*requestBytes+commandBytes+70_000/divisor)
	})
	t.Run("a Ready that nobody could read", func(t *testing.T) {
		t.Parallel()
		result := run(t, strings.Replace(lively, "(1,2,3)", "(1,2,3) index=2", 1)+strings.Repeat("propose 1 "+strings.Repeat("y", requestBytes)+"\n", 60)+"process-ready 1\n")
		require.Len(t, result.Differences, 1)
		require.ErrorIs(t, result.Differences[0].Err, script.ErrOutput)
		require.Contains(t, result.Text, "process-ready 1\n----\ntoo much output: ")
	})
	t.Run("a command that only looks", func(t *testing.T) {
		t.Parallel()
		request := "propose 1 \"set x " + strings.Repeat("\x01", requestBytes) + "\"\n" // each is printed as four characters
		result := run(t, "glassraft 1\n"+lively+"log-level none\n"+strings.Repeat(request+"stabilize\n", 40)+"raft-log 1\n")
		require.Len(t, result.Differences, 1)
		require.ErrorIs(t, result.Differences[0].Err, script.ErrOutput)
	})
	t.Run("a script", func(t *testing.T) {
		t.Parallel()
		looks := "glassraft 1\n" + lively + "log-level none\n" + strings.Repeat(propose+"stabilize\n", 60) + strings.Repeat("raft-log 1\n", 30) + "propose 1 set x 5\n"
		result := run(t, looks)
		require.Len(t, result.Differences, 1, "the script ends at the limit")
		require.ErrorIs(t, result.Differences[0].Err, script.ErrOutput)
		require.Less(t, len(result.Text), 70<<20/divisor)
		require.Greater(t, len(result.Text), 60<<20/divisor)
	})
}

// The function passed to Watch can end a script within a command and between
// two.
func TestWhoWatchesCanEndAScript(t *testing.T) {
	t.Parallel()
	enough := errors.New("enough")
	for _, limit := range []int{0, 1, 5, 300} {
		f, err := script.Parse("glassraft 1\nlog-level none\nadd-nodes 3 voters=(1,2,3)\nrun for 100s\ncrash 1\n")
		require.NoError(t, err)
		r, err := script.NewRunner(f)
		require.NoError(t, err)
		r.Watch(func(events int) error {
			if events >= limit {
				return enough
			}
			return nil
		})
		result := r.Run()
		require.Equal(t, limit, r.History().Len())
		require.ErrorIs(t, r.Stopped(), enough)
		_, more := r.Step()
		require.False(t, more)
		require.NotContains(t, result.Text, "crashed")
	}
	// It can also end a script whose commands do no events.
	f, err := script.Parse(strings.Repeat("raft-state\n", 10))
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	looks := 0
	r.Watch(func(int) error {
		if looks++; looks > 3 {
			return enough
		}
		return nil
	})
	require.Equal(t, 3, strings.Count(r.Run().Text, "ok\n"))
}
