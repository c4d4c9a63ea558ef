package recovery_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/recovery"
	"glassraft/core/script"
)

func reportAfter(t *testing.T, text string) recovery.Report {
	t.Helper()
	h, checker := play(t, text)
	return recovery.Explain(h.Cluster(), checker)
}

// untilVerdict returns a script in testdata, up to where it first asks for a verdict.
func untilVerdict(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name + ".txt")
	require.NoError(t, err)
	start, _, found := strings.Cut(string(text), "expect recovery")
	require.True(t, found)
	return start
}

func TestNoSeedHidesThatTheWinnerMatters(t *testing.T) {
	t.Parallel()
	const (
		three    = "3 voters=(1,2,3)"
		five     = "5 voters=(1,2,3,4,5)"
		etcdLike = " prevote=true checkquorum=true"
	)
	for name, row := range map[string]struct {
		nodes, change, fault string
		depends              bool
	}{
		"three nodes":                    {three, "r2", "crash 1", true},
		"five nodes":                     {five, "r4", "crash 1", true},
		"a joint change":                 {five + etcdLike, "r2 r3", "crash 1", true},
		"a leader out of reach":          {five + etcdLike, "r2", "partition 1", true},
		"the leader's own":               {three + etcdLike, "r1", "power-cut", true},
		"asynchronous writes":            {three + etcdLike + " async-storage-writes=true", "r2", "crash 1", true},
		"the winner steps down":          {five + etcdLike + " step-down-on-removal=true", "r2", "crash 1", false},
		"it steps down, without PreVote": {three + " step-down-on-removal=true", "r2", "crash 1", false},
		"no election":                    {three + etcdLike, "r2", "", false},
		"a timeout that may come before the next heartbeat": {three, "r2", "partition 1\nrun for 145ms", true},
		"a learner's removal":                               {"4 voters=(1,2,3) learners=(4)", "r4", "crash 1", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			const text = "config seed=%d\nadd-nodes %s\ncampaign 1\nrun for 100ms\npropose-conf-change 1 %s\nrun until S2.last = 2 and S3.last = 2\n%s\n"
			for seed := 1; seed <= 8; seed++ {
				v := verdictAfter(t, fmt.Sprintf(text, seed, row.nodes, row.change, row.fault))
				if !row.depends {
					require.False(t, v.DependsOnWinner(), "seed %d: %s", seed, v.Reason)
					continue
				}
				require.Equal(t, recovery.NotPromised, v.Outcome, "seed %d: %s", seed, v.Reason)
				require.True(t, v.DependsOnWinner(), "seed %d: %s", seed, v.Reason)
			}
		})
	}
}

// A search saves itself the other winners for "not recovers", and must not reuse that verdict for other conditions.
func TestASearchTriesOtherWinnersForTheWholeOutcome(t *testing.T) {
	t.Parallel()
	h, checker := play(t, untilVerdict(t, "winner-decides"))
	run := &find.Run{Cluster: h.Cluster(), Checker: checker}
	holds := func(text string) bool {
		c, err := script.ParseCondition(text)
		require.NoError(t, err)
		return find.When(c)(run)
	}
	require.True(t, holds("not recovers or up > 0"))
	require.False(t, holds("recovers"))
	require.False(t, holds("recovery = works"))
}

func TestTheVerdictNamesItsCondition(t *testing.T) {
	t.Parallel()
	// With S1 back, S1 goes on leading, and nobody is elected.
	const pending = "config prevote=true\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\npropose-conf-change 1 r2\nrun until every.last = 2\n"
	for text, reason := range map[string]string{
		untilVerdict(t, "winner-decides"):            "the cluster can work, but if S2 wins, it works only if you shut down S2",
		untilVerdict(t, "only-if-a-node-stays-down"): "but if S2 wins, it works only if you shut down S2",
		pending + "pause 1\n":                        "if S1 stays out of reach, it depends on who wins the election",
	} {
		require.Contains(t, verdictAfter(t, text).Reason, reason)
	}
}

func TestTheReportNamesTheWinnerAndWhoStayedDown(t *testing.T) {
	t.Parallel()
	require.Zero(t, reportAfter(t, elected).Winner, "the check's own hand-over doesn't count")
	report := reportAfter(t, elected+"propose-conf-change 1 r1\nstabilize\ncrash 1\ncampaign 3\n")
	require.Equal(t, core.NodeID(3), report.Winner)
	require.Equal(t, []core.NodeID{1}, report.Down)
}

func TestOldReadsAreToldFromAnOutage(t *testing.T) {
	t.Parallel()
	require.Equal(t, 1, reportAfter(t, untilVerdict(t, "one-old-read")).AbandonedReads)
	joint := reportAfter(t, untilVerdict(t, "seed-decides")+"crash 2\nread 1 x\n")
	require.Equal(t, "A read waits at the last voter", joint.Fault)
	require.Zero(t, joint.AbandonedReads, "new reads wait too")
}

func TestHealingMakesNoLinkSlower(t *testing.T) {
	t.Parallel()
	const (
		slow = "config latency-min-us=400000 latency-max-us=500000\nadd-nodes 2 voters=(1,2)\n"
		fast = " latency-min-us=1000 latency-max-us=2000"
	)
	for links, outcome := range map[string]recovery.Outcome{
		"link" + fast + " loss=90%":                                                               recovery.Works,
		"link" + fast + "\nlink 1 2 latency-max-us=900000":                                        recovery.Works,
		"link 1 2" + fast + "\nlink 2 1" + fast:                                                   recovery.Works,
		"link 1 2" + fast + " loss=90%\nlink 2 1" + fast:                                          recovery.Works,
		"link latency-min-us=400000 latency-max-us=900000\nlink 1 2" + fast + "\npartition 1 | 2": recovery.NotPromised,
	} {
		h, checker := play(t, slow+links+"\n")
		report, err := recovery.Heal(h, checker, recovery.All)
		require.NoError(t, err)
		require.Equal(t, outcome, report.Outcome, links)
		link, _, err := h.Cluster().Link(core.LinkID{From: 1, To: 2})
		require.NoError(t, err)
		require.Equal(t, core.Link{LatencyMin: 1000, LatencyMax: 2000}, link, links)
	}
	require.Empty(t, reportAfter(t, elected+"link 1 2"+fast+"\n").Repairs)
}

func TestQuietKeepsTheLatencyOfTheConfiguration(t *testing.T) {
	t.Parallel()
	h, _ := play(t, elected+"link latency-min-us=1 latency-max-us=2\nquiet all\n")
	require.Equal(t, h.Cluster().Config().Link, h.Cluster().UsualLink())
}
