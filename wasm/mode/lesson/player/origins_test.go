package player_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/history"
)

func TestTheEventsOfALessonOrScriptAreSetup(t *testing.T) {
	t.Parallel()
	const crash = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncrash 1\n"
	h := open(t, crash, 100).History()
	require.Equal(t, history.Setup, h.Origin(h.End(h.At())).Actor)

	p := open(t, crash+"say S1 is down.\ntry What next?\n  - Restart it\n    restart 1\n    why It is back.\n  - Crash S2\n    crash 2\n    why It is down.\n", 100)
	require.True(t, p.OpenTry())
	require.NoError(t, p.PlayOption(0))
	h = p.History()
	require.Equal(t, 3, h.Len())
	for _, id := range h.Line() {
		require.Equal(t, history.Setup, h.Origin(id).Actor, "%v", h.Event(id))
	}
}
