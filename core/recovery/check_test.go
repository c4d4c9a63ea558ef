package recovery_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/recovery"
	"glassraft/core/script"
)

const elected = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 1\nstabilize\n"

func play(t *testing.T, text string) (*history.History, *check.Checker) {
	t.Helper()
	if !strings.HasPrefix(text, "glassraft") {
		text = "glassraft 1\n" + text
	}
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	require.Empty(t, runner.Run().Differences)
	return runner.History(), runner.History().Observer().(*check.Checker)
}

func verdictAfter(t *testing.T, text string) recovery.Verdict {
	t.Helper()
	h, checker := play(t, text)
	digest, events := h.Cluster().Digest(), h.Cluster().Events()
	v := recovery.Check(h.Cluster(), checker)
	require.Equal(t, digest, h.Cluster().Digest(), "the run must not change")
	require.Equal(t, events, h.Cluster().Events())
	return v
}

func TestEveryKindOfFaultIsHealed(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"no leader yet":    "add-nodes 3 voters=(1,2,3)\n",
		"a single voter":   "add-nodes 1 voters=(1)\n",
		"a power cut":      elected + "power-cut\n",
		"a partition":      elected + "partition 1 | 2 | 3\nrun for 2s\n",
		"a lossy network":  "config loss=90%\n" + elected,
		"a slow link":      elected + "link 1 2 latency-min-us=50000000 latency-max-us=50000000\nrun for 100ms\n",
		"paused nodes":     elected + "pause 1\npause 2\nrun for 1s\n",
		"slow clocks":      elected + "clock 2 1%\nclock 3 1%\ncrash 1\n",
		"slow disks":       "config async-storage-writes=true\n" + elected + "disk 1 1%\ndisk 2 1%\npropose 1 set x 2\nrun for 100ms\n",
		"a removed leader": elected + "propose-conf-change 1 r1\nstabilize\ncrash 1\n",
		"a joint one":      elected + "propose-conf-change 1 l3 transition=explicit\nstabilize\n",
		"an outgoing leader": "config async-storage-writes=true apply-max-us=200000 seed=1531\nadd-nodes 2 voters=(1,2)\ncampaign 1\nstabilize\n" +
			"propose-conf-change 1 r2 transition=explicit\nprocess-ready 1\ndeliver-msgs 2\ncampaign 2\n",
		"clients":           elected + "add-clients 2\nrun for 1s\n",
		"small limits":      "config max-size-per-msg=1 max-uncommitted-size=20 inflight=1\n" + elected,
		"no forwarding":     "config disable-proposal-forwarding=true\n" + elected,
		"reads with leases": "config checkquorum=true read-only=lease-based\n" + elected,
	} {
		require.Equal(t, recovery.Verdict{}, verdictAfter(t, text), name)
	}
}

func TestNothingIsPromised(t *testing.T) {
	t.Parallel()
	for text, reason := range map[string]string{
		"":                                 "no majority",
		"add-nodes 1 voters=(1,2,3)\n":     "no majority",
		elected + "crash 2\nwipe-disk 2\n": "wiped",
		elected + "crash 2\nforce-new-cluster 2\n":                                                     "forced",
		"config break=vote-not-persisted\n" + elected:                                                  "contract",
		"config report-snapshots=false\n" + elected:                                                    "contract",
		"config latency-min-us=90000 latency-max-us=90000\n" + elected:                                 "too short",
		elected + "propose-conf-change 1 v4 v5 v6 v7\n":                                                "no majority",
		elected + "propose-conf-change 1 r1 r2 r3\nprocess-ready 1\ndeliver-msgs 2 3\nstabilize 2 3\n": "panics",
	} {
		v := verdictAfter(t, "config seed=2\n"+text)
		require.Equal(t, recovery.NotPromised, v.Outcome, text)
		require.Contains(t, v.Reason, reason, text)
	}
}

// faultScript returns a script about a known fault, up to the end of its wait, with a seed.
func faultScript(t *testing.T, name string, seed int) string {
	t.Helper()
	text, err := os.ReadFile("../testdata/faults/" + name + ".txt")
	require.NoError(t, err)
	start, _, found := strings.Cut(string(text), "run for 10s\n")
	require.True(t, found)
	return strings.Replace(start, "glassraft 1\n", fmt.Sprintf("glassraft 1\nconfig seed=%d\n", seed), 1) + "run for 10s\n"
}

// Some need the node that is down to stay down. No seed may hide that.
func TestKnownFaultsAreRecognised(t *testing.T) {
	t.Parallel()
	rows := []struct{ script, reason string }{
		{"removed-voter-has-longest-log", "there is still no leader after 12 s without faults"},
		{"promoted-learner-has-longest-log", "there is still no leader after 12 s without faults, with only S1 down"},
		{"read-waits-at-last-voter", "S1 has still not answered a read"},
		{"leave-dropped-during-transfer", "S1 has still not left the joint configuration"},
		{"learner-with-later-term", "S3 still doesn’t follow S1"},
		{"old-voter-stays-ahead-in-terms", "there is still no leader"},
		{"checkquorum-on-some-nodes", "S3 still doesn’t follow S1"},
		{"uneven-election-timeouts", "there is still no leader"},
		{"dropped-change-keeps-it-joint", "S1 has still not left the joint configuration"},
	}
	require.Len(t, rows, len(recovery.Faults()))
	for i, fault := range recovery.Faults() {
		t.Run(rows[i].script, func(t *testing.T) {
			t.Parallel()
			for seed := 1; seed <= 3; seed++ {
				v := verdictAfter(t, faultScript(t, rows[i].script, seed))
				require.Equal(t, fault, v.Fault, "seed %d: %s", seed, v.Reason)
				require.Contains(t, v.Reason, rows[i].reason)
			}
		})
	}
}

func TestANodeOutOfReachStaysDown(t *testing.T) {
	t.Parallel()
	for _, fault := range []string{"partition 1", "pause 1"} {
		for seed := 1; seed <= 3; seed++ {
			text := strings.Replace(faultScript(t, "promoted-learner-has-longest-log", seed), "crash 1", fault, 1)
			require.Equal(t, recovery.Stuck, verdictAfter(t, text).Outcome, "%s, seed %d", fault, seed)
		}
	}
}

func TestTimeoutsThatDontSuitPromiseNothing(t *testing.T) {
	t.Parallel()
	for _, config := range []string{
		"latency-min-us=0 latency-max-us=0 election-tick-top=150",
		"async-storage-writes=true apply-min-us=40000000 apply-max-us=50000000",
	} {
		require.Equal(t, recovery.NotPromised, verdictAfter(t, "config "+config+"\nadd-nodes 3 voters=(1,2,3)\n").Outcome, config)
	}
}

func TestAPhaseInTheRunEndsAsTheCheckSays(t *testing.T) {
	t.Parallel()
	h, checker := play(t, faultScript(t, "read-waits-at-last-voter", 1))
	want, before := recovery.Check(h.Cluster(), checker), h.Cluster().Now()
	got, err := recovery.HealAndAsk(h, checker, want.Healing)
	require.NoError(t, err)
	require.Equal(t, want, got.Verdict)
	require.Greater(t, h.Cluster().Now(), before)
}

// With timeouts from a narrow range, four nodes of seven split their votes many times before one wins.
func TestALongWaitIsNotStuck(t *testing.T) {
	t.Parallel()
	seen := map[recovery.Outcome]bool{}
	for seed := 1; seed <= 20 && !seen[recovery.Slow]; seed++ {
		v := verdictAfter(t, fmt.Sprintf("config seed=%d latency-min-us=40000 latency-max-us=40000 election-tick-top=190\nadd-nodes 7 voters=(1,2,3,4,5,6,7)\ncrash 5\ncrash 6\ncrash 7\n", seed))
		seen[v.Outcome] = true
		require.NotEqual(t, recovery.Stuck, v.Outcome, v.Reason)
	}
	require.True(t, seen[recovery.Slow])
}

func TestFrequentHeartbeatsAreNoFault(t *testing.T) {
	t.Parallel()
	const nodes = "\nadd-nodes 3 voters=(1,2,3)\n"
	v := verdictAfter(t, "config heartbeat-tick=2"+nodes)
	require.Equal(t, recovery.Works, v.Outcome, v.Reason)
	v = verdictAfter(t, "config heartbeat-tick=1 election-tick=3000 election-tick-top=5999"+nodes)
	require.True(t, v.IsUndecided(), v.Reason)
}

// Programs may depend on these names.
func TestRequirementsKeepTheirNames(t *testing.T) {
	t.Parallel()
	var names []string
	for _, r := range recovery.Requirements() {
		names = append(names, r.Name)
	}
	require.Equal(t, []string{
		"leader", "follow", "transfer-ends", "catch-up", "commit", "apply", "leave-joint", "replicate", "read", "write", "change", "hand-over",
	}, names)
}
