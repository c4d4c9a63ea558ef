package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
)

func TestARunWithAFullBacklogOpensWholeAndBlamesNobody(t *testing.T) {
	t.Parallel()
	h := runOf(t, "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npause 3\nrun for 11s\n")
	for _, opened := range reopened(t, h) {
		require.Equal(t, h.Events(), opened.Events())
	}
	overflows := 0
	for id := h.At(); id != history.Start; id = h.Parent(id) {
		if e, is := h.Event(id).(core.Deliver); is && e.Overflows {
			overflows++
			require.False(t, h.IsAction(id))
		}
	}
	require.Positive(t, overflows)
}
