package compare_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
	"glassraft/tools/suite"
)

func TestASlowWriteIsNoOutage(t *testing.T) {
	t.Parallel()
	c := between(t, onEtcd+led+"add-clients 3\nrun for 2s\n", onEtcd+led+"distance $leader far\nadd-clients 3\nrun for 2s\n")
	require.True(t, row(c, "write_outage_ms").IsAlwaysZero())
	require.Equal(t, compare.Higher, row(c, "write_latency_ms").Verdict)
}

func TestAWaitBeyondTheClientsTimeoutIsAnOutage(t *testing.T) {
	t.Parallel()
	const run = onEtcd + busy + "link latency-min-us=300000 latency-max-us=310000\nrun for 2s\n"
	c := ask(t, run, "election-tick=5000", compare.Options{Repeats: suite.Size(2, 10)})
	require.Zero(t, row(c, "no_leader_ms").Mean[compare.B].Amount)
	require.Greater(t, row(c, "write_outage_ms").Mean[compare.B].Amount, 500.0)
}

// With five nodes, fewer clients happen to be at the leader.
func TestTheLatencyDoesNotDependOnWhereTheClientsAre(t *testing.T) {
	t.Parallel()
	c := ask(t, "config blocking-writes=true\n"+led+"add-clients 1 reads=0%\nrun for 1s\n", "nodes=5", compare.Options{Repeats: 40})
	require.Equal(t, compare.Same, row(c, "write_latency_ms").Verdict)
}

func TestASlowFollowerShowsInTheSlowestWrite(t *testing.T) {
	t.Parallel()
	const clients = "add-clients 3\nrun for 1s\n"
	c, err := compare.Run(parse(t, onEtcd+led+clients), parse(t, onEtcd+led+"disk $follower 3%\n"+clients), compare.Options{Repeats: 20})
	require.NoError(t, err)
	require.Equal(t, compare.Higher, row(c, "slowest_write_ms").Verdict)
}

func TestAttemptsThatTimeOutAreCounted(t *testing.T) {
	t.Parallel()
	c := between(t, busy+"run for 1s\n", busy+"pause $follower\nrun for 1s\n")
	require.Zero(t, row(c, "timed_out_attempts").Mean[compare.A].Amount)
	require.GreaterOrEqual(t, row(c, "timed_out_attempts").Mean[compare.B].Amount, 1.0)
	require.True(t, row(c, "failed_requests").IsAlwaysZero(), "the clients try another node")
}

func TestAWriteThatIsStillWaitingIsTheSlowest(t *testing.T) {
	t.Parallel()
	c := ask(t, "config async-storage-writes=true\n"+led+"disk 1 hang\ndisk 2 hang\npropose 1 set y 1\nrun for 2s\n", "prevote=true", few)
	slowest := row(c, "slowest_write_ms")
	require.Regexp(t, `^at least \d{4} ms`, slowest.Format(slowest.Mean[compare.A]))
}

func TestAnOutageNeedsClientsThatKeepWriting(t *testing.T) {
	t.Parallel()
	for _, clients := range []string{"", written, "add-clients 3 reads=100%\n", "add-clients 3 operations=5\nrun for 1s\n"} {
		c := ask(t, led+clients+"crash $leader\n", slow, few)
		require.Equal(t, compare.Unmeasured, row(c, "write_outage_ms").Verdict, clients)
		require.Contains(t, c.Headline(), "the time without a working leader rises", clients)
		require.Contains(t, c.Warnings()[0], "no client keeps writing", clients)
	}
}

// With the short timeout, the slower network causes an election in only some of the repeats.
func TestARareOutageShowsWithinTheBudgetOfTheWebApp(t *testing.T) {
	t.Parallel()
	const run = "config seed=%d async-storage-writes=true prevote=true checkquorum=true " + slow + "\n" +
		"add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nlink latency-min-us=95000 latency-max-us=105000\nadd-clients 3\nrun for 2s\n"
	seeds, shown := suite.Size(1, 10), 0
	for seed := range seeds {
		c := ask(t, fmt.Sprintf(run, seed+1), "election-tick=150 heartbeat-tick=50", quick)
		t.Log(len(c.Repeats), c.Headline())
		if strings.Contains(c.Headline(), "the write outage") && c.Outage().Worst[compare.B].Amount > 2000 {
			shown++
		}
	}
	require.GreaterOrEqual(t, shown, seeds-seeds/10)
}

// Clients that all wait for a read send no write during the outage.
func TestTheWriteOutageCoversTheTimeWithoutALeader(t *testing.T) {
	t.Parallel()
	c := ask(t, led+"add-clients 1 reads=80%\nrun for 500ms\ncrash $leader\nrun for 2s\n", slow, compare.Options{Repeats: 10})
	for _, p := range row(c, "write_outage_ms").Points[compare.B] {
		require.Greater(t, p.Amount, 900.0)
	}
}

// If the leader saved its entry before it sent it, a write would take two disk times.
func TestWithBlockingWritesALeaderSendsBeforeItSaves(t *testing.T) {
	t.Parallel()
	const run = "config write-min-us=100000 write-max-us=100000\n" + led + "run for 200ms\npropose $leader set x 1\n"
	latency := row(ask(t, run, "blocking-writes=true", compare.Options{Repeats: 5}), "write_latency_ms")
	require.InDelta(t, 30, latency.Mean[compare.A].Amount, 10)
	require.InDelta(t, 130, latency.Mean[compare.B].Amount, 10)
}

func TestASideThatElectsItsFirstLeaderLateDoesNotLookBetter(t *testing.T) {
	t.Parallel()
	c := ask(t, "add-nodes 3 voters=(1,2,3)\nrun for 3s\n", slow, compare.Options{Repeats: 20})
	require.Equal(t, compare.Higher, row(c, "no_leader_ms").Verdict)
	require.Zero(t, row(c, "leader_changes").Mean[compare.B].Amount)
}
