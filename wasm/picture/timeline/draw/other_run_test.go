package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

// Both branches end with "x = 1 is done", so only their beginnings tell them apart.
func TestAPresentedForkNamesWhatEachBranchBeginsWith(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ before, other, own, wantOther, wantOwn string }{
		"a fault during a write": {"propose 1 set x 1", "crash 2", "crash 3", "S2 crashes", "S3 crashes"},
		"a fault before a write": {"", "propose 1 set x 1", "crash 3;propose 1 set x 1", "propose x=1", "S3 crashes"},
		"the order of messages":  {"propose 1 set x 1;process-ready 1", "deliver-msgs 2", "deliver-msgs 3", "S2 hears S1", "S3 hears S1"},
		"the node that is asked": {"", "propose 1 set x 1", "propose 2 set x 1", "propose 1 set x 1 at 0 ms", "propose 2 set x 1 at 0 ms"},
		"the time of a write":    {"", "propose 1 set x 1", "run for 20ms;propose 1 set x 1", "propose 1 set x 1 at 0 ms", "propose 1 set x 1 at 20 ms"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"+strings.ReplaceAll(row.before, ";", "\n")))
			fork := m.Session.Total()
			for _, branch := range []string{row.other, row.own} {
				require.NoError(t, m.Seek(fork))
				for line := range strings.SplitSeq(branch+";stabilize", ";") {
					require.NoError(t, m.Do(line))
				}
			}
			pagetest.Press(t, m, action.TogglePresenting)
			other, _ := scenetest.RequireTestID(t, m, "other-run")
			require.Equal(t, "other run", other.Text, "the audience hasn't seen it")
			pressOtherRun(t, m)
			scrub(t, m, m.Session.Total())
			pressOtherRun(t, m)

			own, _ := scenetest.RequireTestID(t, m, "this-run")
			other, _ = scenetest.RequireTestID(t, m, "other-run")
			require.Equal(t, []string{"same until 0 ms; this run: " + row.wantOwn, "other run: " + row.wantOther}, []string{own.Text, other.Text})

			require.NoError(t, m.Seek(fork))
			own, _ = scenetest.RequireTestID(t, m, "this-run")
			require.Empty(t, own.Text, "the audience has yet to see what happens")
		})
	}
}
