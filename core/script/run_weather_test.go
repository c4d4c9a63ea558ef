package script_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

// playThree plays commands, which are separated by semicolons, on three nodes.
func playThree(t *testing.T, config, commands string) *script.Runner {
	t.Helper()
	f, err := script.Parse("glassraft 1\nconfig seed=3 " + config + "\nlog-level none\nadd-nodes 3 voters=(1,2,3)\n" + strings.ReplaceAll(commands, "; ", "\n"))
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	result := r.Run()
	require.Empty(t, result.Differences, result.Text)
	return r
}

func linkBetween(t *testing.T, c *core.Cluster, from, to core.NodeID) (link core.Link, isCut bool) {
	t.Helper()
	link, isCut, err := c.Link(core.LinkID{From: from, To: to})
	require.NoError(t, err)
	return link, isCut
}

func TestTheUsersFaultsStayOnceTheRandomOnesHaveEnded(t *testing.T) {
	t.Parallel()
	isCut := func(c *core.Cluster) bool { _, is := linkBetween(t, c, 1, 2); return is }
	for fault, stays := range map[string]func(*core.Cluster) bool{
		"crash 1":           func(c *core.Cluster) bool { return !c.Nodes()[0].Up() },
		"power-cut":         func(c *core.Cluster) bool { return !c.Nodes()[0].Up() },
		"pause 1":           func(c *core.Cluster) bool { return c.Nodes()[0].Paused() },
		"clock 1 70%":       func(c *core.Cluster) bool { return c.Nodes()[0].ClockSpeed() == 700 },
		"disk 1 70%":        func(c *core.Cluster) bool { return c.Nodes()[0].DiskSpeed() == 700 },
		"cut 1 2":           isCut,
		"partition 1 | 2,3": isCut,
		"link loss=7%":      func(c *core.Cluster) bool { return c.UsualLink().Loss == 70 },
	} {
		// After exactly one second, the period is over, but nothing has been repaired yet.
		for _, time := range []string{"1s", "2s"} {
			t.Run(fault+" after "+time, func(t *testing.T) {
				for seed := 1; seed <= 4; seed++ {
					commands := fmt.Sprintf("hostility cruel for=1s seed=%d keep-links=false; run for %s; %s; run for 500ms", seed, time, fault)
					c := playThree(t, "", commands).History().Cluster()
					require.True(t, stays(c), commands)
					require.Zero(t, c.UsualLink().Duplicate, "the random faults are repaired")
					require.Equal(t, fault != "power-cut", c.Nodes()[1].Up() && c.Nodes()[2].Up(), "the random faults are repaired")
				}
			})
		}
	}
}

func TestCompactionOutlastsTheRandomFaults(t *testing.T) {
	t.Parallel()
	r := playThree(t, "", "hostility rough for=1s compact-after=5; run for 2s; crash 1")
	require.EqualValues(t, 5, r.Weather().CompactAfter)
}

func TestRandomFaultsKeepTheLinksThatTheUserHasChanged(t *testing.T) {
	t.Parallel()
	const (
		all = "link latency-min-us=40000 latency-max-us=45000"
		one = "link 1 2 latency-min-us=40000 latency-max-us=45000"
	)
	for commands, isKept := range map[string]bool{
		all + "; hostility lossy for=1s":                               true,
		one + "; hostility lossy for=1s":                               true,
		"hostility lossy for=1s; " + all:                               true,
		"hostility lossy for=1s; run for 100ms; " + all:                true,
		"hostility lossy for=1s; run for 100ms; " + one:                true,
		all + "; hostility cruel; run for 1s; hostility lossy for=1s":  true,
		all + "; hostility lossy for=1s keep-links=false":              false,
		one + "; hostility lossy for=1s keep-links=false":              false,
		"hostility lossy for=1s keep-links=false; run for 1ms; " + all: false,
	} {
		t.Run(commands, func(t *testing.T) {
			r := playThree(t, "", commands+"; run for 100ms")
			c := r.History().Cluster()
			link, _ := linkBetween(t, c, 1, 2)
			require.Equal(t, isKept, link.LatencyMin == 40*core.Millisecond, "during the faults")
			require.NotZero(t, c.UsualLink().Loss)

			require.NoError(t, r.Do(parsed(t, "run for 2s")).Err)
			link, _ = linkBetween(t, c, 1, 2)
			require.Equal(t, isKept, link.LatencyMin == 40*core.Millisecond, "after the faults")
			require.Zero(t, c.UsualLink().Loss)
		})
	}
}

// The simulator changes links too, and that must not count as the user's change.
func TestWithoutALinkCommandRandomFaultsReplaceTheLinks(t *testing.T) {
	t.Parallel()
	for _, before := range []string{
		"cut 1 2",
		"hostility cruel; run for 100ms",
		"hostility rough; run for 100ms; hostility calm",
		"run for 500ms; quiet all",
	} {
		events := func(option string) []core.Event {
			return playThree(t, "loss=1%", before+"; hostility lossy for=1s"+option+"; run for 2s").History().Events()
		}
		require.Equal(t, events(" keep-links=false"), events(""), before)
	}
}
