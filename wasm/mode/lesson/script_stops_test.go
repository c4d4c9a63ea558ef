package lesson_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration/stop"
)

func TestNextStepsThroughTheStopsOfAScript(t *testing.T) {
	t.Parallel()
	requireNextFollows(t, "glassraft 1\n"+pagetest.Three+
		"campaign 3\nstabilize\nrun for 3s\ncut 1 3\ncut 3 1\npropose 3 set x 1\nrun for 100ms\nhostility rough\nrun for 300ms\n")
}

// requireNextFollows checks that Next visits exactly the stops that a script has when it runs in one go.
func requireNextFollows(t *testing.T, text string) {
	whole, m := pagetest.Opened(t, text), pagetest.Opened(t, text)
	pagetest.Press(t, whole, action.ScriptRunToEnd)
	h := whole.Session.History()
	var events []int
	for s := stop.Latest(h, h.At()); s != nil && h.Depth(s.Event) > m.Session.Frame.Event; s = s.Previous {
		events = append(events, h.Depth(s.Event))
	}
	require.NotEmpty(t, events)
	m.Appearance.ReducedMotion = false
	for _, event := range slices.Backward(events) {
		pagetest.Press(t, m, action.Next)
		pagetest.Settle(t, m)
		require.Equal(t, event, m.Session.Frame.Event)
		require.False(t, m.Lessons.Player().LeftScript())
	}
	require.NoError(t, whole.Seek(events[0]))
	require.Equal(t, whole.Trace(), m.Trace())
}
