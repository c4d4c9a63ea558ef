package lesson_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration/stop"
)

func TestAPresentationDoesNotStopAtTheWritesOfSteadyClients(t *testing.T) {
	t.Parallel()
	routine := []stop.Kind{stop.Forwards, stop.Appends, stop.Stores, stop.Commits, stop.Applies, stop.Answers}
	lessons := 0
	for _, l := range pagetest.CourseLessons {
		if l.Name != "what-clients-see" && l.Name != "rolling-restart" {
			continue
		}
		lessons++
		m := presenting(t, l.Text, false)
		for p := m.Lessons.Player(); p.Cursor() < p.Len(); click(t, m, "PageDown") {
			if h := m.Session.History(); m.Lessons.IsAtStop() {
				for _, s := range stop.Between(h, h.Parent(h.At()), h.At()) {
					require.False(t, slices.Contains(routine, s.MainChange.Kind), "%s, %s", l.Name, screenOf(m))
				}
			}
		}
	}
	require.Equal(t, 2, lessons)
}
