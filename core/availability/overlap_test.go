package availability_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/availability"
)

// ledByS1 returns the start of a script, up to the clients' first answers.
func ledByS1(config, voters, clients string) string {
	count := string(voters[len(voters)-1])
	return "glassraft 1\nconfig " + config + "\nadd-nodes " + count + " voters=(" + voters + ")\ncampaign 1\nstabilize\nadd-clients " + clients + "\nrun for 500ms\n"
}

func longestOf(t *testing.T, script string) (longest availability.Outage) {
	h := play(t, script+"\n")
	for _, o := range outagesOf(recordOf(h), h.Cluster().Now()) {
		if o.Length() > longest.Length() {
			longest = o
		}
	}
	return longest
}

func TestTheCauseIsWhatHeldTheClientsUpForLongest(t *testing.T) {
	t.Parallel()
	const busy = "10 reads=0% think-us=20000"
	three, five := ledByS1("seed=1", "1,2,3", busy), ledByS1("seed=1", "1,2,3,4,5", busy)
	etcd := ledByS1("etcd seed=1", "1,2,3", "5")
	for name, row := range map[string]struct{ script, want string }{
		"the majority needs a slow disk after a handover": {
			etcd + "disk 3 1%\nrun for 2s\nshut-down 1\nrun for 4s", `^S3’s disk was slow, and the majority needed it$`,
		},
		"the successor stops too": {
			ledByS1("etcd seed=1", "1,2,3,4,5", "5 think-us=0") + "shut-down 1\ncrash leader how=clean\nrun for 4s", `^S\d stopped without handing over$`,
		},
		"the successor loses its election": {
			ledByS1("seed=1", "1,2,3,4,5", busy) + "transfer-leadership from=1 to=2\nrun until S2.role = candidate\npartition 2\nrun for 40ms\ncrash 1 how=clean\nrun for 2s",
			`^S1 failed to hand over to S2$`,
		},
		"the successor is down, and wins later by itself": {
			three + "crash 2\ntransfer-leadership from=1 to=2\nrun for 20ms\nshut-down 1\nrestart 2\nrun for 2s", `^S1 failed to hand over to S2$`,
		},
		"a frozen leader wakes up without a majority": {
			three + "pause 1\nrun for 50ms\ncrash 2\ncrash 3\nresume 1\nrun for 2s", `^S1 had no majority$`,
		},
		"the leader crashes as its majority returns": {
			three + "crash 2\ncrash 3\nrun for 20ms\nrestart 2\nrestart 3\nrun for 1ms\ncrash 1\nrun for 2s", `^S1 crashed$`,
		},
		"the network is cut when the power returns": {
			three + "power-cut\nrun for 100ms\nrestart 1\nrestart 2\npartition 1\nrun for 2s", `^no node could reach a majority$`,
		},
		"the majority is gone only briefly": {three + "crash 1\ncrash 2\nrun for 10ms\nrestart 2\nrun for 2s", `^S1 crashed$`},
		"a leader that is cut off crashes":  {five + "partition 1\nrun for 30ms\ncrash 1\nrun for 2s", `^S1 was cut off from the majority$`},
		"several disks are slow": {
			ledByS1("seed=1 async-storage-writes=true write-min-us=8000 write-max-us=9000", "1,2,3,4,5", "5 reads=0%") + "disk 1 1%\ndisk 2 1%\ndisk 4 1%\nrun for 700ms",
			`^the disks of S1, S2 and S4 were slow, and every majority included one of them$`,
		},
		"slow disks hold up the election": {
			ledByS1("seed=1 async-storage-writes=true", "1,2,3", busy) + "crash 1\ndisk 2 1%\ndisk 3 1%\nrun for 3s",
			`^S1 crashed, and slow disks held up the election$`,
		},
		"a client without retries stays with a node that is down": {
			ledByS1("etcd seed=1", "1,2,3", "1 attempts=1 reads=0%") + "shut-down 1\nrestart 1\nrun for 20ms\ncrash 3\nrun for 500ms\nrestart 3\nrun for 20ms\ncrash 1\nrun for 600ms",
			`^the clients had sent their writes to S\d, which couldn’t answer$`,
		},
		"a cut leaves a majority, but one of those nodes is frozen": {
			five + "partition 4,5\nrun for 200ms\npause 2\nrun for 2s", `^S1 had no majority$`,
		},
		"a cut leaves a majority, but one of those disks hangs": {
			ledByS1("seed=1 async-storage-writes=true", "1,2,3", busy) + "disk 2 hang\nrun for 200ms\npartition 3\nrun for 2s", `^S1 had no majority$`,
		},
		"the only client is at a leader whose disk hangs": {
			ledByS1("seed=1 async-storage-writes=true", "1,2,3", "1 attempts=1 reads=0%") + "campaign 3\nrun for 1s\ndisk 3 hang\nrun for 2s", `^S3’s disk hung$`,
		},
		"a leader whose disk hangs commits through slow followers": {
			ledByS1("seed=1 async-storage-writes=true write-min-us=8000 write-max-us=9000", "1,2,3", busy) +
				"disk 1 hang\nrun for 1s\ndisk 2 1%\ndisk 3 1%\nrun for 2s",
			`^the disks of S2 and S3 were slow`,
		},
		"the links are slow": {
			ledByS1("etcd seed=1", "1,2,3", busy) + "link latency-min-us=400000 latency-max-us=400000\nrun for 3s",
			`^messages between S1 and its followers were slow$`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := longestOf(t, row.script)
			require.Regexp(t, row.want, o.Cause.Text(), "%+v", o)
		})
	}
}

func TestAnOutageEndsWhenALeaderWorksAndNobodyIsWriting(t *testing.T) {
	t.Parallel()
	for _, clients := range []string{"1 think-us=5000000", "1 reads=95%"} {
		o := longestOf(t, ledByS1("seed=1", "1,2,3", clients)+"run for 8s\nshut-down 1\nrun for 10s")
		require.Positive(t, o.Length(), clients)
		require.Equal(t, o.Leaderless, o.Length(), clients)
	}
}

func TestAnOutageRunsOnAfterAWriteHasFailed(t *testing.T) {
	t.Parallel()
	h := play(t, ledByS1("seed=1 async-storage-writes=true write-min-us=8000 write-max-us=9000", "1,2,3", "1 attempts=1 reads=0%")+
		"disk 1 1%\ndisk 2 1%\ndisk 3 1%\nrun for 5s\n")
	outages := outagesOf(recordOf(h), h.Cluster().Now())
	require.Len(t, outages, 1)
	require.Greater(t, outages[0].Length(), 4500*core.Millisecond)
}
