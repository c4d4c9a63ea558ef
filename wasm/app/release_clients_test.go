package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/internal/pagetest"
)

// The samples hold the run of release18/clients.txt, as release 1.8 saves it.
func TestARunInWhichTheClientsStopAndResumeOpensWhole(t *testing.T) {
	t.Parallel()
	for _, x := range []*pagetest.Tab{openedFile(t, "release18/clients.graft"), openedLink(t, frozen(t, "release18/clients-link.txt"))} {
		h := x.Session.History()
		require.Equal(t, 1007, h.Depth(h.At()))
		require.Equal(t, core.Fingerprint(0x2b7f103ca741c7c0), h.Fingerprint(h.At()))
		require.Subset(t, h.Events(), []core.Event{core.SetClients{Stopped: true}, core.SetClients{}})
		total := h.Story(h.At()).Clients().Total()
		require.Equal(t, []int{33, 1, 0}, []int{total.Writes, total.Outages, total.Lost})
	}
}
