package history

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// applying returns a history in which a single node has applied some requests.
func applying(t *testing.T, requests ...string) *History {
	h, err := New(core.Defaults(), nil)
	require.NoError(t, err)
	events := []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}, core.Campaign{Node: 1}}
	for _, request := range requests {
		events = append(events, core.Propose{Node: 1, Request: request})
	}
	for _, e := range events {
		_, err = h.Do(e)
		for err == nil && h.cluster.Nodes()[0].HasReady() {
			_, err = h.Do(core.Ready{Node: 1})
		}
		require.NoError(t, err)
	}
	return h
}

func TestAnAppendCostsTheSameHoweverItIsWritten(t *testing.T) {
	long := "set x " + strings.Repeat("a", 60_000)
	cheap := applying(t, long, "append z y").cost
	for _, request := range []string{"append x y", `append "x" y`, "append  x y", "@a/1 append x y"} {
		require.InDelta(t, 7500, applying(t, long, request).cost-cheap, 20, request)
	}
}

func TestACopyCostsMoreWithMoreKeys(t *testing.T) {
	costOfCopy := func(h *History) int64 {
		h.cost = 0
		h.chargeCopy()
		return h.cost
	}
	require.Greater(t, costOfCopy(applying(t, "set x 1", "set y 1")), costOfCopy(applying(t, "set x 1", "set x 2")))
}
