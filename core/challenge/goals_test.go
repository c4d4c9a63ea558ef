package challenge_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
)

func TestAGoalThatCannotBeCheckedIsNotKept(t *testing.T) {
	t.Parallel()
	const steps = election + "keep One at a time | violated(One Change) = 0\n"
	const values = election + "keep No x | S1.value(x) = none\n"
	withConfig := func(text, options string) string { return strings.Replace(text, "\n", "\nconfig "+options+"\n", 1) }
	for text, advice := range map[string]string{steps: "set check-steps=true", withConfig(values, "machine=appender"): "needs a method Get"} {
		_, err := challenge.Parse(text)
		require.ErrorContains(t, err, advice)
		_, err = challenge.ParseAs(script.Meanings17, text)
		require.NoError(t, err)
	}
	for _, text := range []string{withConfig(steps, "check-steps=true"), values} {
		a, _ := play(t, text, "campaign 1;deliver 1>2;deliver 2>1")
		require.Equal(t, challenge.Solved, a.Verdict())
	}
}

func TestAChallengeOnEtcdCannotHaveAMarkFromBeforeThatPreset(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nconfig etcd\nchallenge Elect S1.\nadd-nodes 1 voters=(1) inflight=10\nreach S1 leads | leader = S1\nallow campaign 1\n"
	_, err := challenge.Parse(script.WithMark(text, script.Meanings17))
	require.ErrorContains(t, err, `release 1.7 didn't have "config etcd"`)
	_, err = challenge.Parse(script.WithMark(text, script.Meanings18))
	require.NoError(t, err)
}
