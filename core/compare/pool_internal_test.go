package compare

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestARepeatThatRunsOutOfMemoryBesideOthersIsPlayedAgain(t *testing.T) {
	t.Parallel()
	const tooLarge = 7
	play := func(workers int) []Repeat {
		p := pool{workers: workers}
		p.play = func(number int) (Repeat, error) {
			r := Repeat{Number: number}
			r.Sides[number%2].ranOutOfMemory = number == tooLarge || number > 2 && p.workers > 3
			return r, nil
		}
		require.NoError(t, p.playUpTo(5))
		require.LessOrEqual(t, p.workers, 3)
		require.NoError(t, p.playUpTo(10))
		return p.played
	}
	alone := play(1)
	require.Len(t, alone, 10)
	require.True(t, alone[tooLarge-1].Sides[B].ranOutOfMemory, "a repeat that doesn't fit alone fails")
	for _, workers := range []int{2, 3, 8, 64} {
		require.Equal(t, alone, play(workers), workers)
	}
}

// A history reports a spent budget with the same error as a full heap.
func TestAPlayerNoticesAFullHistory(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nadd-nodes 3 voters=(1,2,3)\nrun for 1s\n")
	require.NoError(t, err)
	for _, isInScript := range []bool{true, false} {
		p, err := newPlayer(*f, 1, nil)
		require.NoError(t, err)
		if !isInScript {
			p.playScript(1)
			require.False(t, p.ranOutOfMemory)
		}
		p.runner.History().SetBudget(1)
		if isInScript {
			p.playScript(1)
		} else {
			p.runFor(LongestTimeout(f))
		}
		require.True(t, p.ranOutOfMemory, isInScript)
	}
}
