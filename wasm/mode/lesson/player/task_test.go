package player_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/mode/lesson/player"
)

const task = `glassraft 1
add-nodes 3 voters=(1,2,3)
ask Who votes first?
  - S2
    why S2 is in term {S2.term}.
  + S1
campaign 1
say S1 asks.
  Bounce S2.
reach S2 is down | not S2.up
reach S2 is back | S2.up
keep S3 stays up | S3.up
hint Crash it.
hint Restart it.
solution
  crash 2
  restart 2
`

func TestAnAnswerIsExplainedWithTheValuesOfItsQuestion(t *testing.T) {
	t.Parallel()
	p := open(t, task, 2)
	require.True(t, p.Answer(0))
	goTo(t, p, p.CursorAtNextStep())
	require.Equal(t, &player.Prediction{Chosen: "S2", Right: "S1", Why: "S2 is in term 0."}, p.Slide().Prediction)
	require.True(t, p.Slide().Finished, "the task belongs to the last step")
	require.Equal(t, "Bounce S2.", p.Exercise(), "above goals, the exercise needs no English prefix")
}

func TestGoalsFollowTheHistory(t *testing.T) {
	t.Parallel()
	p := open(t, task, 2)
	require.Empty(t, p.Task().Goals)
	goTo(t, p, p.Len())
	h := p.History()
	end := h.At()
	// at goes to a place, does events there without telling the player, and returns which goals are then decided.
	at := func(id history.EventID, events ...core.Event) (decided string) {
		require.NoError(t, h.Seek(id))
		for _, e := range events {
			_, err := h.Do(e)
			require.NoError(t, err)
		}
		place := h.At()
		p.SyncWithHistory()
		p.TrackGoals()
		require.Equal(t, place, h.At())
		for _, g := range p.Task().Goals {
			decided += map[bool]string{true: "x", false: "-"}[g.Decided]
		}
		return decided
	}
	down, up := core.Crash{Node: 2}, core.Restart{Node: 2}

	require.Equal(t, "---", at(end, core.Crash{Node: 1}), "the second goal waits for the first")
	require.Equal(t, "xx-", at(end, down, up, core.Crash{Node: 3}), "every event counts, up to the one that meets the goals")
	require.True(t, p.Task().Done())
	done := h.At()
	require.Equal(t, "x--", at(h.Parent(h.Parent(done))), "going back unticks")
	require.Equal(t, "x-x", at(h.At(), core.Crash{Node: 3}, up), "a broken goal ends the attempt")
	require.False(t, p.Task().Done())
	require.Equal(t, "xx-", at(done), "from one branch to another")
	require.Equal(t, "---", at(h.Parent(end), down, up))
	require.True(t, p.Task().TooEarly)
	require.Equal(t, "---", at(end))
	require.False(t, p.Task().TooEarly)
}

func TestHintsComeOneAtATime(t *testing.T) {
	t.Parallel()
	p := open(t, task, 2)
	require.False(t, p.HasHints())
	goTo(t, p, p.Len())
	for _, want := range []string{"", "Crash it.", "Restart it.", ""} {
		require.Equal(t, want, p.Task().Hint)
		p.NextHint()
	}
}
