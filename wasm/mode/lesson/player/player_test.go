package player_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/mode/lesson/player"
)

const text = `glassraft 1
add-nodes 3 voters=(1,2,3)
say Nobody leads.
campaign 1
stabilize
say S1 is the leader for term {S1.term}.
crash 1
say It is gone.
`

func TestThePlayerFollowsTheHistory(t *testing.T) {
	t.Parallel()
	p, err := player.New("", text)
	require.NoError(t, err)
	h := p.History()
	require.NoError(t, p.RunTo(p.Len(), func() {}))
	p.SyncWithHistory()
	require.True(t, p.Slide().Finished)

	require.NoError(t, h.Back())
	p.SyncWithHistory()
	require.Equal(t, []string{"S1 is the leader for term 1."}, p.Slide().Paragraphs)
	require.False(t, p.LeftScript())

	_, err = h.Do(core.Crash{Node: 2})
	require.NoError(t, err)
	p.SyncWithHistory()
	require.True(t, p.LeftScript())
	require.Equal(t, 2, p.Step())
}

func TestCommandsRunOnlyOnce(t *testing.T) {
	t.Parallel()
	p, err := player.New("", text)
	require.NoError(t, err)
	require.NoError(t, p.RunTo(p.Len(), func() {}))
	work := p.History().Work()
	for _, n := range []int{1, p.Len()} {
		require.NoError(t, p.RunTo(n, func() {}))
		require.Equal(t, n, p.Cursor())
	}
	require.Equal(t, work, p.History().Work())
}

func TestEveryChangeOfThePlayerHasAVersion(t *testing.T) {
	t.Parallel()
	p := open(t, quiz, 0)
	goTo(t, p, p.CursorAtStep(2))
	for name, change := range map[string]func(){
		"going back": func() { require.NoError(t, p.RunTo(p.Cursor()-1, nil)) }, "rewinding": p.Rewind,
	} {
		goTo(t, p, p.CursorAtStep(2))
		version := p.Version()
		change()
		require.NotEqual(t, version, p.Version(), name)
	}
}

func TestTheCursorStaysWithinTheScript(t *testing.T) {
	t.Parallel()
	p := open(t, text, -1)
	require.Zero(t, p.Cursor())
	require.NoError(t, p.Err())
	seen := map[int]bool{}
	require.NoError(t, p.RunTo(99, func() { seen[p.History().Len()] = true }))
	require.Equal(t, 7, p.Cursor())
	for events := 1; events <= p.History().Len(); events++ {
		require.True(t, seen[events], "no call after event %d", events)
	}
	require.Equal(t, p.Len(), p.Cursor())

	_, err := p.History().Do(core.Crash{Node: 2})
	require.NoError(t, err)
	p.SyncWithHistory()
	require.False(t, p.Slide().Finished, "the user has left the script")
}

func TestAnErrorThatTheScriptStatesIsNoMistake(t *testing.T) {
	t.Parallel()
	const start = "glassraft 1\nadd-nodes 1\ncrash 2\n"
	failed := open(t, start, 2)
	require.Error(t, failed.Err())
	output, _ := failed.Output(1)
	p := open(t, start+"----\n"+strings.Join(output.Lines, "\n")+"\n\nsay Fine.\n", 2)
	require.NoError(t, p.Err())
	goTo(t, p, 3)
	require.Empty(t, p.Slide().Errors)
}

func TestAnUndoneEventIsNotTakenForTheScripts(t *testing.T) {
	t.Parallel()
	p := open(t, text, 2)
	before, h := *p, p.History()
	require.Error(t, h.Try(func() error { goTo(t, p, 3); return errors.New("refused") }))
	*p = before
	_, err := h.Do(core.Crash{Node: 2}) // It gets the ID of the undone event.
	require.NoError(t, err)
	p.SyncWithHistory()
	require.True(t, p.LeftScript())
}
