package compare_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/wasm/compare"
)

// These tests cover the ways in which true figures could still suggest a wrong conclusion.

const deposed = "a deposed leader that would serve stale reads"

func TestUnsafeLeaseReadsAreNoPureGain(t *testing.T) {
	t.Parallel()
	for name, run := range map[string]string{
		"a slow clock":    busy + "clock 1 40%\nrun for 100ms\npartition 1\nrun for 1500ms\nheal\n",
		"a frozen leader": busy + "pause 1\nrun for 1s\nresume 1\n",
		"no read at all":  "config " + tuned + "\n" + led + "pause 1\n",
	} {
		require.Contains(t, ask(t, play(t, run), leases).Headline, "With lease reads on, there is "+deposed+" in 20 of 20 repeats instead of 0", name)
	}
	for _, run := range []string{busy + "run for 1s\n", busy + "crash 1\n"} {
		c := ask(t, play(t, run), leases)
		require.NotContains(t, c.Headline, deposed)
		require.Contains(t, c.Headline, "Lease reads can be stale")
	}
}

func TestAViolationOnBothSidesIsNamedButNotBlamed(t *testing.T) {
	t.Parallel()
	const leased = "config " + tuned + " " + leases + "\n" + led
	require.Contains(t, ask(t, play(t, leased+"pause 1\n"), "inflight=8").Headline, "Either way, there is "+deposed+" in 20 of 20 repeats.")
	require.Regexp(t, `There is `+deposed+` in \d+ of 20 repeats, and in \d+ with your options; that difference may be luck`,
		ask(t, play(t, leased+"clock 1 70%\npartition 1\n"), "heartbeat-tick=40").Headline)
}

func TestAViolationThatOnlyARepeatHasCanBeOpened(t *testing.T) {
	t.Parallel()
	const run = "config checkquorum=true latency-min-us=2000 latency-max-us=4000\n" +
		led + written + "run for 40ms\npartition 1\nrun for 215ms\npropose 2 set x 2\nrun for 20ms\nread 1 x\n"
	c := ask(t, play(t, run), leases)
	place := row(t, c, "A stale read").Cells[compare.Changed].Place
	require.Positive(t, place.Pair)
	checker := open(t, run, c, place).Observer().(*check.Checker)
	violations := slices.Concat(checker.Violations(), checker.Judge().Violations)
	require.Equal(t, []any{check.Linearizability, place.Event}, []any{violations[0].Property, violations[0].Event})
}

func TestAnOutageNeedsClientsThatWereWriting(t *testing.T) {
	t.Parallel()
	for run, why := range map[string]string{
		led + "crash 1\n":                                        "no clients were writing",
		led + written + written + "crash 1\n":                    "no clients were writing",
		led + "add-clients 3 reads=100%\ncrash 1\n":              "no clients were writing",
		busy + "run for 4s\ncrash 1\nrun for 3s\n":               "the clients had finished",
		led + "crash 1\nrun for 4s\n" + clients + "run for 1s\n": "no client was writing while there was no working leader",
	} {
		c := ask(t, play(t, run), etcd)
		require.Equal(t, "not measured ("+why+") | not measured ("+why+")", table(c)["Longest write outage"], run)
		require.Empty(t, verdicts(c)["Longest write outage"], run)
	}
}

func TestClientsThatMeetAFaultGoOnToTheEnd(t *testing.T) {
	t.Parallel()
	for _, run := range []string{
		busy + "run for 100ms\npause 2\nrun for 4s\ncrash 1\n", // Their 20 operations would be over before the crash.
		led + "crash 1\n" + clients + "run for 5s\nrestart 1\n",
	} {
		c := ask(t, play(t, run), etcd)
		require.Contains(t, verdicts(c)["Longest write outage"], "longer in", run)
		for _, side := range []int{compare.Original, compare.Changed} {
			isAtWork := func(client *core.Client) bool { _, atWork := client.Due(); return atWork }
			require.True(t, slices.ContainsFunc(open(t, run, c, compare.Place{Side: side}).Cluster().Clients(), isAtWork), run)
		}
	}
}

func TestAVerySlowRequestIsVisible(t *testing.T) {
	t.Parallel()
	hung := "config async-storage-writes=true prevote=true\n" + ledFive + clients + "disk 1 hang\npropose 1 set y 1\nrun for 2s\n"
	require.Regexp(t, `^20\d\d ms`, table(ask(t, play(t, hung+"disk 1 100%\n"), "checkquorum=true"))["Slowest request"])
	require.Regexp(t, `^at least 2\d\d\d ms`, table(ask(t, play(t, hung), "checkquorum=true"))["Slowest request"])
}

// A forwarded write that is dropped during the handover costs its client a whole timeout of 500 ms.
func TestAnOutageComesWithItsCause(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, busy+"run for 300ms\npartition 3\ntransfer-leadership from=1 to=3\nrun for 600ms\nheal\n"), "election-tick=1000 election-tick-top=1999")
	require.Regexp(t, `clients see writes stall for .*, and there is no working leader for \d+ ms instead of 1[45]\d ms`, c.Headline)
	require.Contains(t, row(t, c, "Longest write outage").About, "waits before they retry")
}

func TestTheTableShowsWhatTheHeadlineRestsOn(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, busy+"distance 3 far\ndistance 4 far\ndistance 5 far\nrun for 3s\n"), leases)
	cells := c.Rows[0].Cells
	require.Contains(t, c.Headline, cells[compare.Changed].Text+" instead of "+cells[compare.Original].Text)
	require.Regexp(t, `^\d+ to \d+ ms$`, cells[compare.Original].Detail)
	for _, row := range c.Rows {
		require.NotEmpty(t, row.About, row.Name)
	}
}

func TestMessagesAreNoTradeForAnOutage(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, led+"crash 1\n"), etcd)
	require.Equal(t, "fewer in 20 of 20", verdicts(c)["Messages per second"])
	require.NotContains(t, c.Headline, "messages")
}

// While S1's disk hangs, its clients move on. They then stay with a follower, or with the new leader.
func TestWhereTheClientsEndUpIsNoEffect(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, "config "+tuned+"\n"+led+"add-clients 3\nrun for 1s\ndisk 1 hang\nrun for 800ms\ndisk 1 100%\nrun for 1s\n"), etcd)
	for _, name := range []string{"Write at the leader", "Write through a follower", "Read at the leader", "Read at a follower"} {
		require.False(t, row(t, c, name).Differs, name)
	}
}

func TestSwitchingLeaseReadsOffIsNoPureLoss(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, "config "+tuned+" "+leases+"\n"+led+written+"read 1 x\n"), "read-only=safe")
	require.Contains(t, c.Headline, "Lease reads can be stale")
}

// The pause is so short that a follower times out only in a minority of the repeats.
func TestADifferenceInSomeRepeatsIsNamed(t *testing.T) {
	t.Parallel()
	const run, short, long = led + "pause 1\nrun for 135ms\nresume 1\n", "election-tick=150 election-tick-top=299", "election-tick=300 election-tick-top=599"
	whose := []string{"With your", "With the other"}
	for i, sides := range [][2]string{{short, long}, {long, short}} {
		c := ask(t, play(t, "config "+sides[0]+"\n"+run), sides[1])
		require.Regexp(t, whose[i]+` options, something stands out in [5-9] of 20 repeats: at the extreme, 1 new leader is elected instead of 0`, c.Headline)
		require.Regexp(t, `^very different in [5-9] of 20$`, verdicts(c)["Leaders elected"])
	}
}

func TestRefusingWritesDoesNotMakeThemQuicker(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, "config async-storage-writes=true\n"+led+strings.Repeat("propose 1 set x 1\n", 6)+"run for 1s\n"), "max-uncommitted-size=1")
	require.True(t, row(t, c, "Write at the leader").Differs)
	require.Contains(t, c.Headline, "1 request is answered instead of 6")
	require.NotContains(t, c.Headline, "a write at the leader")
}

func TestTheHeadlineSaysIfOnlyTheTrafficDiffers(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, "config "+tuned+"\n"+led+"crash 1\ncrash 2\n"), etcd)
	require.Regexp(t, `sent per second instead of \d+, but no other figure differs clearly.$`, c.Headline)
}

func TestRareHarmDoesNotHideBehindAGain(t *testing.T) {
	t.Parallel()
	for _, run := range []string{"link loss=5%\nrun for 5s\n", "link loss=10%\nrun for 1s\n"} {
		c := ask(t, play(t, "config "+tuned+"\n"+led+run), "heartbeat-tick=140")
		require.Regexp(t, `messages are sent per second .* at the extreme, there is no working leader for \d+ ms instead of 0 ms`, c.Headline, run)
	}
}

// With the short timeout, the clients' attempts fail more quickly, so they give up sooner.
func TestGivingUpIsNotBeingQuick(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, led+"add-clients 3\nrun for 200ms\nlink latency-min-us=10000 latency-max-us=80000 long-tail=true\nrun for 4s\n"),
		"election-tick=1000 election-tick-top=1999")
	require.NotContains(t, c.Headline, "slowest")
	require.Regexp(t, `^at least`, table(c)["Slowest request"])
	require.False(t, row(t, c, "Slowest request").Differs)
}

func TestLeasesAreNoPureGainIfOneNodeHasThemAlready(t *testing.T) {
	t.Parallel()
	const run = "config " + tuned + "\nadd-nodes 1 voters=(1,2,3) checkquorum=true " + leases + "\nadd-nodes 2 voters=(1,2,3)\ncampaign 2\nstabilize\n" + clients + "run for 1s\n"
	require.Regexp(t, `a read at .* Lease reads can be stale`, ask(t, play(t, run), leases).Headline)
}

// The clients wait for longer than the failover takes on either side.
func TestAnOutageComesWithTheClientsTimeout(t *testing.T) {
	t.Parallel()
	c := ask(t, play(t, led+"add-clients 3 timeout-us=3400000\nrun for 300ms\ncrash 1\nrun for 4s\n"), etcd)
	require.Contains(t, row(t, c, "Longest write outage").About, "a client waits up to 3400 ms")
	require.Contains(t, c.Headline, "there is no working leader for")
}

// A run from given logs also begins with a power cut and restarts, but has no clients yet.
func TestClientsThatMeetAPowerCutAtTheStartSeeItsOutage(t *testing.T) {
	t.Parallel()
	const run = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n" + clients + "power-cut\nrestart 1\nrestart 2\nrestart 3\nrun for 1s\n"
	require.Contains(t, verdicts(ask(t, play(t, run), etcd))["Longest write outage"], "longer in")
}
