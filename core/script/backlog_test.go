package script_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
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

func TestStabilizeKeepsABacklogShort(t *testing.T) {
	t.Parallel()
	for _, fault := range []string{"pause 3", "disk 3 hang"} {
		for _, isAsync := range []string{"true", "false"} {
			h := runOf(t, "add-nodes 3 voters=(1,2,3) async-storage-writes="+isAsync+"\ncampaign 1\nstabilize\n"+fault+"\npropose 1 set x 1\n"+
				strings.Repeat("read 1 x\nstabilize\n", 300)+"propose 1 set x 2\nstabilize\nexpect S2.value(x) = 2\n")
			writes, _ := h.Cluster().Nodes()[2].Pending()
			require.LessOrEqual(t, len(h.Cluster().InFlight()), schedule.BacklogMax, fault)
			require.LessOrEqual(t, len(writes), schedule.BacklogMax, fault)
		}
	}
}
