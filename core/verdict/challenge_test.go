package verdict_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/core/verdict"
)

// With the meanings of 1.7, every.up ignores a node that is down.
func TestAResultMustSolveTheOriginalWithItsMeanings(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nchallenge Elect S2.\nadd-nodes 3 voters=(1,2,3)\nreach S2 leads | leader = S2\n" +
		"keep every node stays up | every.up\nallow crash any\nallow campaign any\nallow stabilize\n"
	check := func(original script.Meanings, moves string) error {
		file, err := script.Parse(script.WithMark(text, original))
		require.NoError(t, err)
		c, err := challenge.Parse(text + "result Kim\n" + moves + "  campaign 2\n  stabilize\n")
		require.NoError(t, err)
		require.NoError(t, verdict.OfAttempt(c.Replay(c.Result.Lines)))
		return verdict.OfResult(c, []*script.File{file})
	}
	require.NoError(t, check(script.MeaningsUnknown, ""))
	require.NoError(t, check(script.Meanings17, "  crash 1\n"))
	require.ErrorContains(t, check(script.Meanings18, "  crash 1\n"), "with the meanings of 1.7, but the original has those of 1.8")
}

// With the meanings of 1.7, the end of the random faults also restarts a node that the reader has crashed.
func TestATaskIsPlayedWithItsLessonsMeanings(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncrash 1\nsay Bring S1 back.\nreach S1 is up | S1.up\n" +
		"solution\n  hostility rough for=1s\n  run for 2s\n"
	for m, failures := range map[script.Meanings]int{script.Meanings17: 0, script.MeaningsToday: 1} {
		file, err := script.Parse(script.WithMark(text, m))
		require.NoError(t, err)
		require.Len(t, verdict.OfLesson(file, nil), failures, m)
	}
}
