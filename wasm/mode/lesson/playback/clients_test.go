package playback_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/mode/lesson/playback"
)

func TestTheWritesOfSimulatedClientsPlayAtAnEvenPace(t *testing.T) {
	t.Parallel()
	const span = 400 * core.Millisecond
	h := newRun(t, 3)
	until(t, h, func(c *core.Cluster) bool { return leads(c) && len(c.InFlight()) == 0 })
	_, err := h.Do(core.AddClients{Count: 3, Options: core.ClientOptions{Think: span / 4, Timeout: span, Attempts: 1, Keys: 1}})
	require.NoError(t, err)
	from, start := h.At(), h.Cluster().Now()
	until(t, h, func(c *core.Cluster) bool { return c.Now() >= start+span })

	seen := watch(playback.New(h, from, h.At()))
	first := seen[len(seen)/4]
	pace := float64(first.clock-start) / first.ms
	for _, later := range []moment{seen[len(seen)/2], seen[len(seen)*3/4]} {
		require.InEpsilon(t, pace, float64(later.clock-start)/later.ms, 0.02)
	}
}

func TestTheWritesOfClientsThatEndAreNotRoutine(t *testing.T) {
	t.Parallel()
	const span = 400 * core.Millisecond
	h := newRun(t, 3)
	until(t, h, func(c *core.Cluster) bool { return leads(c) && len(c.InFlight()) == 0 })
	_, err := h.Do(core.AddClients{Count: 1, Options: core.ClientOptions{Operations: 1, Timeout: span, Attempts: 1, Keys: 1}})
	require.NoError(t, err)
	from, start := h.At(), h.Cluster().Now()
	until(t, h, func(c *core.Cluster) bool { return c.Now() >= start+span })

	seen := watch(playback.New(h, from, h.At()))
	require.Less(t, seen[len(seen)/4].clock-start, span/10, "the write gets more than its share of the time")
}
