package card_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func TestAStopGivesTheMillisecondsThatDecided(t *testing.T) {
	t.Parallel()
	const (
		start  = "glassraft 1\nconfig checkquorum=true read-only=lease-based\nadd-nodes 3 voters=(1,2,3)\n"
		set    = "set-randomized-election-timeout "
		timers = set + "1 timeout=160\n" + set + "3 timeout=290\n" + set + "2 timeout="
		cutOff = "campaign 1\nstabilize\nclock 1 25%\npartition 1\nrun for 100ms"
	)
	for _, row := range []struct{ before, step, want string }{
		{timers + "200", "run until S1.votes = 1", "S1’s timeout was 160 ms; S2 had 40 ms to go."},
		{timers + "160", "run until S2.votes = 1", "Their timeouts were 160 ms (S1) and 160 ms (S2)."},
		{cutOff, "read 1 x\nprocess-ready 1", "S1 last heard from a majority 100 ms ago, and checks every 600 ms."},
		{cutOff, "campaign 2\nprocess-ready 2\ndeliver-msgs 1 3", "S3 last heard from S1 100 ms ago; the lease lasts 150 ms."},
	} {
		m := pagetest.Opened(t, start+row.before+"\nsay One.\n"+row.step+"\nsay Two.\n")
		m.Appearance.ReducedMotion = true
		pagetest.Act(t, m, action.LessonNext, "")
		stops, current := m.Cards.Stops()
		require.Equal(t, row.want, stops[current].Cause)
	}
}
