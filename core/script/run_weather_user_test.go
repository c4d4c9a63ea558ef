package script_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

// faultsOf describes what is wrong with a cluster's nodes, and which links are cut.
func faultsOf(c *core.Cluster) (faults []string) {
	for _, n := range c.Nodes() {
		faults = append(faults, fmt.Sprint(n.ID(), n.Up(), n.Paused(), n.ClockSpeed(), n.DiskSpeed()))
	}
	return append(faults, fmt.Sprint(c.LinksApart()))
}

func TestRandomFaultsRepairOnlyTheirOwn(t *testing.T) {
	t.Parallel()
	isCut := func(c *core.Cluster) bool { _, is := linkBetween(t, c, 1, 2); return is }
	for fault, stays := range map[string]func(*core.Cluster) bool{
		"crash 1":           func(c *core.Cluster) bool { return !c.Nodes()[0].Up() },
		"power-cut":         func(c *core.Cluster) bool { return !c.Nodes()[2].Up() },
		"pause 1":           func(c *core.Cluster) bool { return c.Nodes()[0].Paused() },
		"clock 1 70%":       func(c *core.Cluster) bool { return c.Nodes()[0].ClockSpeed() == 700 },
		"disk 1 hang":       func(c *core.Cluster) bool { return c.Nodes()[0].DiskHangs() },
		"cut 1 2":           isCut,
		"partition 1 | 2,3": isCut,
	} {
		t.Run(fault, func(t *testing.T) {
			alone := faultsOf(playThree(t, "", fault).History().Cluster())
			for seed := 1; seed <= 4; seed++ {
				hostility := fmt.Sprintf("hostility cruel for=3s seed=%d", seed)
				for _, start := range []string{fault + "; " + hostility, hostility + "; " + fault} {
					r := playThree(t, "", start)
					h := r.History()
					r.Watch(func(int) error {
						require.True(t, stays(h.Cluster()), "%s: %v", start, h.Event(h.At()))
						return nil
					})
					require.NoError(t, r.Do(parsed(t, "run for 4s")).Err)
					require.Equal(t, alone, faultsOf(h.Cluster()), "%s: the random faults are repaired", start)
				}
			}
		})
	}
}

// stopAtRandomCrash returns a runner just after a random fault has crashed a node.
func stopAtRandomCrash(t *testing.T, start string) (*script.Runner, core.Crash) {
	r := playThree(t, "", start+"hostility rough for=5s; run until up = 2")
	return r, r.History().Event(r.History().At()).(core.Crash)
}

func TestRandomFaultsReachANodeAgainOnceTheUserHasRepairedIt(t *testing.T) {
	t.Parallel()
	r, _ := stopAtRandomCrash(t, "power-cut; restart 1; restart 2; restart 3; ")
	require.NoError(t, r.Do(parsed(t, "run for 6s")).Err)
	require.NoError(t, r.Do(parsed(t, "expect up = 3")).Err)
}

func TestTheSameCrashIsTheUsersOnOneBranchAndRandomOnAnother(t *testing.T) {
	t.Parallel()
	r, crash := stopAtRandomCrash(t, "")
	h := r.History()
	random := h.At()
	require.NoError(t, h.Back())
	require.NoError(t, r.Do(script.Do{Event: crash}).Err)
	own := h.At()
	require.True(t, h.Origin(own).Actor.IsUser())
	require.Equal(t, history.Faults, h.Origin(random).Actor)

	require.NoError(t, h.Back())
	_, err := h.Forward()
	require.NoError(t, err)
	require.Equal(t, own, h.At())

	fromFile, err := script.Load(script.Save(h), observer)
	require.NoError(t, err)
	fromLink, err := script.LoadShort(script.SaveShort(h), observer, nil)
	require.NoError(t, err)
	for _, h := range []*history.History{h, fromFile, fromLink} {
		for id, up := range map[history.EventID]string{random: "3", own: "2"} {
			require.NoError(t, h.Seek(id))
			r := script.NewRunnerIn(h, &script.File{})
			for _, command := range []string{"hostility rough for=1s", "run for 2s", "expect up = " + up} {
				require.NoError(t, r.Do(parsed(t, command)).Err)
			}
		}
	}
}
