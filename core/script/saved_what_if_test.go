package script_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

// forked returns a history with two branches after its first event. It is at the fork, on the older branch, so that
// SaveOnBranch has to renumber the events.
func forked(t *testing.T, second core.Event) *history.History {
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	do := func(at history.EventID, e core.Event) {
		require.NoError(t, h.Seek(at))
		_, err := h.Do(e)
		require.NoError(t, err)
	}
	do(history.Start, core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	do(1, core.Crash{Node: 1})
	do(1, second)
	do(1, core.Crash{Node: 1})
	require.NoError(t, h.Seek(1))
	return h
}

func preVoteOn(t *testing.T) (changes core.OptionChanges) {
	require.NoError(t, changes.SetOption("prevote", "true"))
	return changes
}

func TestAQuestionIsSavedWithItsRun(t *testing.T) {
	t.Parallel()
	for _, end := range []history.EventID{2, 3} {
		h := forked(t, core.Crash{Node: 2})
		require.NoError(t, h.SetWhatIf(history.WhatIf{Fork: 1, End: end, Changes: preVoteOn(t)}))
		check := func(loaded *history.History, err error) {
			require.NoError(t, err)
			q := loaded.WhatIf()
			require.Equal(t, []any{h.Event(1), h.Event(end), preVoteOn(t)}, []any{loaded.Event(q.Fork), loaded.Event(q.End), q.Changes})
		}
		check(script.Load(script.Save(h), nil))
		check(script.Load(script.SaveOnBranch(h), nil))
		check(script.LoadShort(script.SaveShort(h), nil, nil))
	}
}

func TestAQuestionIsRolledBackWithItsEvents(t *testing.T) {
	t.Parallel()
	h := forked(t, core.Crash{Node: 2})
	require.Error(t, h.Try(func() error {
		require.NoError(t, h.SetWhatIf(history.WhatIf{Fork: 1, End: 2}))
		return errors.New("stopped")
	}))
	require.Zero(t, h.WhatIf())
}

func TestAnImpossibleQuestionIsDamage(t *testing.T) {
	t.Parallel()
	const run = "config seed=1\nadd-nodes 3\ncrash 1\nat 1\ncrash 2\ncrash 3\nat 1\nwhat-if "
	for _, question := range []string{"", "1", "1 9", "-1 2", "2 2", "2 1", "2 4", "1 2 colour=red", "1 2\ncrash 3"} {
		_, err := script.Load([]byte(packed(run+question+"\n")), nil)
		require.ErrorIs(t, err, script.ErrDamaged, question)
	}
	_, err := script.Load([]byte(packed(run+"1 4 prevote=true\n")), nil)
	require.NoError(t, err)
}
