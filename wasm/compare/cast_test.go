package compare_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/wasm/compare"
)

// usurped is a run in which S3 takes over from S1, unless PreVote is on.
const usurped = led + "partition 3\nrun for 1s\nheal\nrun for 500ms\nexpect leader = S3\n"

// actionsAfterHeal returns the actions of the example's changed side that follow the first heal.
func actionsAfterHeal(t *testing.T, c *compare.Comparison) (actions []string) {
	isHealed := false
	for _, e := range events(t, c, compare.Example, compare.Changed) {
		if isHealed && !schedule.IsRoutine(e) {
			actions = append(actions, e.String())
		}
		isHealed = isHealed || e.Kind() == core.KindHeal
	}
	return actions
}

func TestActionsKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	for run, want := range map[string][]string{
		"crash 3\nrun for 1s\nrestart 3\n":  {"crash 1", "restart 1"},
		"pause 1\nrun for 1s\nresume 1\n":   {"pause 3", "resume 3"},
		"crash 2\n":                         {"crash 2"},
		"cut 3 2\nrun for 20ms\nheal 3 2\n": {"cut 1 2", "heal 1 2"},
		"disk 3 hang\n":                     {"disk 1 hang"},

		// The link flaps. That S3 has become the leader in the user's run is the harm that PreVote prevents.
		"partition 3\n": {"partition 3"},
		"pause 3\nresume 3\npartition 3\nheal\npause 3\n": {"pause 1", "resume 1", "partition 3", "heal", "pause 1"},
		"propose-conf-change 3 r3\n":                      {"propose-conf-change 1 r1"},
		"transfer-leadership from=3 to=1\n":               {"transfer-leadership from=1 to=3"},
	} {
		require.Equal(t, want, actionsAfterHeal(t, ask(t, play(t, usurped+run), "prevote=true")), run)
	}
}

// With the longer timeout, nobody has replaced the paused S1 when the user's run goes on.
func TestARepairFindsItsNodeWhateverItsRole(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, led+"pause 1\nrun for 600ms\nresume 1\n"), etcd)
	require.Empty(t, c.Deviations)
	require.Contains(t, events(t, c, compare.Example, compare.Changed), core.Resume{Node: 1})
}

// The page writes a partition with both of its groups, so it also names the leader.
func TestAPartitionHitsOnlyTheNodesThatItCutsOff(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, ledFive+"partition 1,2,4,5 | 3\nrun for 500ms\nheal\nrun for 20ms\npartition 4 | 1,2,3,5\n"), "checkquorum=true")
	require.Empty(t, c.Deviations)
	c = ask(t, play(t, ledFive+clients+strings.Repeat(flap, 3)), "checkquorum=true")
	require.Empty(t, c.Deviations)
	require.Equal(t, []string{"partition 3 | 1,2,4,5", "heal", "partition 3 | 1,2,4,5", "heal"}, actionsAfterHeal(t, c))
}

func TestCrashingOneLeaderAfterAnotherIsNoFlapping(t *testing.T) {
	t.Parallel()
	const failover = "expect leader = S%d\ncrash %[1]d\nrun for 1s\nrestart %[1]d\nrun for 1s\n"
	c := ask(t, play(t, led+fmt.Sprintf(failover, 1)+fmt.Sprintf(failover, 2)+fmt.Sprintf(failover, 1)), "prevote=true")
	require.Empty(t, c.Deviations)
	require.Equal(t, "3 (in 20 of 20)", text(row(t, c, "Leaders elected").Cells[compare.Changed]))
}

func TestARepeatInWhichAnActionLosesItsMeaningDoesNotCount(t *testing.T) {
	t.Parallel()
	for run, why := range map[string]string{
		"crash 1\nrun for 600ms\npause leader\n":          "it hit the leader in your run, but there was no leader yet",
		"partition 1\nrun for 600ms\npause leader\n":      "it hit the leader in your run, but the leader now had other faults or settings",
		"partition 1\nrun for 600ms\npause 1\n":           "it didn’t hit the leader in your run, but that node now led",
		"crash 2\nrestart 2 heartbeat-tick=50\n":          "it sets an option that you asked about",
		"set-randomized-election-timeout 2 timeout=160\n": "it sets an option that you asked about",
	} {
		c := ask(t, play(t, led+run), etcd)
		require.Equal(t, "Your actions kept their meaning in only 0 of 30 repeats, which is too few to compare the figures.", c.Headline, run)
		require.Contains(t, reasons(c.Deviations), "In 30 repeats, "+why+".", run)
		require.Len(t, c.Rows, 1, "only the row about safety is left")
	}
	c := ask(t, play(t, led+"crash 1\nrun for 1600ms\npause leader\n"), etcd)
	require.Regexp(t, `of 20 repeats with other seeds. \d+ more don’t count`, c.Basis)
}

func reasons(deviations []compare.Deviation) (list []string) {
	for _, d := range deviations {
		list = append(list, d.Why)
	}
	return list
}

func TestAWriteIsSentEvenIfThereIsNoLeader(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, led+"crash 1\nrun for 900ms\npropose leader set x 1\n"), etcd)
	require.Empty(t, c.Deviations)
	require.Contains(t, c.Headline, "instead of answered")
}

func TestRandomFaultsStayOnTheirNodes(t *testing.T) {
	t.Parallel()
	faults := func(events []core.Event) (list []core.NodeID) {
		for _, e := range events {
			if e.Kind() == core.KindCrash || e.Kind() == core.KindPause {
				list = append(list, core.NodeOf(e))
			}
		}
		return list
	}
	h := play(t, led+"add-clients 2\nhostility cruel for=2s compact-after=5\nrun for 3s\n")
	c := ask(t, h, "prevote=true")
	require.Empty(t, c.Deviations)
	require.Contains(t, c.Basis, "other random faults may give another answer")
	require.NotEmpty(t, faults(h.Events()))
	require.Equal(t, faults(h.Events()), faults(events(t, c, 7, compare.Changed)))
}

func TestTicksFireATimerExactlyIfTheyDidInTheUsersRun(t *testing.T) {
	t.Parallel()
	timer, _ := play(t, led).Cluster().Nodes()[1].Timer()
	c := ask(t, play(t, led+fmt.Sprintf("tick 2 count=%d\n", timer.Ticks)), "election-tick=300 election-tick-top=599")
	require.Regexp(t, `^[1-9].* \| [1-9]`, table(c)["Elections begun"])
	c = ask(t, play(t, led+fmt.Sprintf("tick 2 count=%d\n", timer.Ticks-1)), "election-tick=100 election-tick-top=120")
	require.NotContains(t, events(t, c, compare.Example, compare.Changed), core.Tick{Node: 2, Count: timer.Ticks - 1})
}

func TestAFaultThatCouldMeanTheNodeOrTheLeaderIsNamed(t *testing.T) {
	t.Parallel()
	require.Contains(t, ask(t, play(t, usurped+"partition 3\n"), "prevote=true").Basis,
		"At 1630 ms, “partition 3” hit the leader in your run. You had done the same to S3 before")
	for _, run := range []string{usurped + "crash 3\n", led + strings.Repeat("partition 3\nrun for 20ms\nheal\n", 2)} {
		require.NotContains(t, ask(t, play(t, run), "prevote=true").Basis, "You had done the same", run)
	}
}

func TestAFaultAfterHostilityCalmIsSaidToCountAsRandom(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, led+"hostility rough\nrun for 100ms\nhostility calm\nrun for 1s\npartition 1\n"), "prevote=true")
	require.Contains(t, c.Basis, "The last fault that counts as random is “partition 1” at 1230 ms.")
}

func TestShuttingDownARemovedLeaderMeansThatNode(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, led+"propose-conf-change 1 r1\nrun for 1s\ncrash 1\n"), "step-down-on-removal=true")
	require.Empty(t, c.Deviations)
	require.Equal(t, "shorter in 20 of 20", verdicts(c)["Time without a working leader"])
	require.Contains(t, events(t, c, compare.Example, compare.Changed), core.Crash{Node: 1})
}
