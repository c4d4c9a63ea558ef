package scene_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

const threeWithLeader = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"

// captionAfter does some commands, and returns the caption of the playing run.
func captionAfter(t *testing.T, m *app.Model, commands string) string {
	t.Helper()
	for command := range strings.Lines(commands) {
		require.NoError(t, m.Do(strings.TrimSpace(command)))
	}
	m.Session.Play()
	pagetest.Animate(t, m, 1)
	return caption(m)
}

func TestEveryActionUnderLoadHasAnOutcome(t *testing.T) {
	t.Parallel()
	const wentOn, addS4 = ` Writes went on[^.]*\. No answered write was lost\.`, "add-nodes 1\npropose-conf-change 1 "
	for name, row := range map[string]struct{ actions, want string }{
		"a restart":               {"crash 3\nrun for 1s\nrestart 3", `^S3 restarted and caught up\.` + wentOn},
		"a restart behind a wall": {"crash 3\npartition 3\nrun for 1s\nrestart 3", `^S3 restarted\.` + wentOn},
		"a thaw":                  {"pause 3\nrun for 100ms\nresume 3", `^S3 was unfrozen and caught up\.` + wentOn},
		"a new voter": {
			addS4 + "v4", `^S4 became a voter and caught up\.` + wentOn + ` A majority is now 3 of 4\. \| In a real cluster.*Lesson: Adding a node$`,
		},
		"a voter that is needed": {"crash 3\n" + addS4 + "v4", `Every write needs S4\. In a real cluster.*Restart S3 \| Lesson: Adding a node$`},
		"a voter that is cut off": {
			"add-nodes 1\npartition 4\npropose-conf-change 1 v4", `^S4 became a voter\.` + wentOn + ` A majority is now 3 of 4\.`,
		},
		"a new learner": {addS4 + "l4", `^S4 became a learner and caught up\.` + wentOn + ` A majority is still 2 of 3 voters\. \| Promote S4`},
		"a learner that is cut off": {
			"add-nodes 1\npartition 4\npropose-conf-change 1 l4", `^S4 became a learner\. .*Heal the network \| Crash S1$`,
		},
		"a learner after a wipe": {
			"crash 3\nwipe-disk 3\npropose-conf-change 1 r3\nrun for 500ms\n" + addS4 + "l4", `^S4 became a learner, .* S4 caught up\..*Promote S4`,
		},
		"a learner that falls behind": {"add-nodes 1\ndisk 4 1%\npropose-conf-change 1 l4\nrun for 8s", `^S4 became a learner\. [^|]*\|[^|]*\| Repair[^|]*\| Crash S1$`},
		"a learner that is slowed":    {addS4 + "l4\nrun for 500ms\ndisk 4 1%\nrun for 3s", `Repair[^|]*\| Crash S1$`},
		"a restart that falls behind": {"crash 3\ndisk 3 1%\nrun for 100ms\nrestart 3\nrun for 8s", `^S3 restarted\. `},
		"a removal":                   {"propose-conf-change 1 r3", `^S3 was removed\.` + wentOn + ` A majority is now 2 of 2 voters\.`},
		"a joint change":              {addS4 + "r3 v4", `^S1 was asked to remove S3 and add S4, and S4 caught up\.` + wentOn + ` A majority is still 2 of 3 voters\.`},
		"a refused change": {
			"propose-conf-change 1 transition=explicit r3\nrun for 500ms\npropose-conf-change 1 r2",
			`^S1 was asked to remove S2\.` + wentOn + ` \| The request to remove S2 was refused \(S1 is still in a joint`,
		},
		"a transfer":          {"transfer-leadership from=1 to=2", `^S1 handed over to S2\. Writes paused for`},
		"an ignored transfer": {"transfer-leadership from=1 to=1", `It ignored the request, because it was already the leader\.`},
		"a repaired disk":     {"disk 2 10%\ndisk 3 10%\nrun for 2s\ndisk 2 100%\ndisk 3 100%", `^The disks of S2 and S3 were repaired\. Writes`},
		"a repair with a backlog": {
			"disk 2 1%\ndisk 3 1%\nrun for 3s\ndisk 2 100%\ndisk 3 100%", `still paused\..*queued at the old speed.*Wait for the writes`,
		},
		"a slow majority":        {"disk 2 10%\ndisk 3 10%", `Every write waits for a slow node\..*S1 needs 2 of 3, which always includes a slow disk`},
		"an overloaded majority": {"disk 3 10%\nrun for 1s\ndisk 1 1%\nrun for 1s\ndisk 2 1%", `disks of S1, S2 and S3 were slow, and every majority included one`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Scripted(t, "config async-storage-writes=true\n"+threeWithLeader+steadyClients)
			require.Regexp(t, row.want, captionAfter(t, m, row.actions+"\nrun for 1500ms"))
		})
	}
}

func TestTheHeadlineExplainsWhatBecameOfTheWrites(t *testing.T) {
	t.Parallel()
	const start = "config async-storage-writes=true\n" + fiveWithLeader + "add-clients 10 think-us=500000 reads=0% numbers=true\nrun for 600ms\n"
	const elected = `Without S1, the others had to time out and elect a new leader\.`
	for name, row := range map[string]struct{ actions, want string }{
		"few writes get past slow disks": {
			"disk 3 5%\ndisk 4 5%\nrun for 1s\ndisk 2 hang\nrun for 600ms", `^S2’s disk began to hang\. Every write waits for a slow node\.`,
		},
		"few writes get over slow links": {"link latency-min-us=150000 latency-max-us=150000\nrun for 700ms", `changed\. Writes went on`},
		"the longest fault wasn't the first": {
			"disk 2 5%\ndisk 3 5%\ndisk 4 5%\nrun for 2s\ndisk 2 100%\nrun for 1s\ndisk 2 hang\nrun for 1s\npower-cut\nrun for 1s\n" +
				"restart 1\nrestart 2\nrestart 3\nrestart 4\nrestart 5\nrun for 2s",
			`Writes were held up longest because the power failed\.`,
		},
		"the leader is removed":        {"propose-conf-change 1 r1\nrun for 1s", `^S1 was removed\. Writes are paused\. A majority is now 3 of 4 voters\.`},
		"the leader is frozen":         {"pause 1\nrun for 2s", `Writes paused for [^|]*\| ` + elected},
		"the leader was just frozen":   {"pause 1\nrun for 50ms", `Writes are paused\. \| Without S1, the others have to time out`},
		"the leader is cut off":        {"partition 1\nrun for 2s", `\| S1 was cut off from the majority\. ` + elected},
		"the leader is still heard":    {"cut 2 1\ncut 3 1\ncut 4 1\ncut 5 1\nrun for 2s", `Writes are paused\. \| S1 was cut off from the majority\. \|`},
		"the disks are overloaded":     {"disk 3 2%\ndisk 4 2%\ndisk 5 2%\nrun for 4s", `are paused.*one of them\. S3, S4 and S5 can’t keep up`},
		"a slow disk is not the cause": {"disk 3 2%\nrun for 2s\ncrash 1\nrun for 50ms", `elect a new leader\. \|`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Regexp(t, row.want, captionAfter(t, pagetest.Scripted(t, start), row.actions))
		})
	}
}

func TestWritesAreNotAsBeforeOnceTheRetriesHaveEnded(t *testing.T) {
	t.Parallel()
	for seed := 1; seed <= 4; seed++ {
		m := pagetest.Scripted(t, fmt.Sprintf("config seed=%d\n", seed)+threeWithLeader+steadyClients+"link loss=20%\nrun for 3s\n")
		assert.Regexp(t, `changed\. Writes (went on|got faster)\.`, captionAfter(t, m, "link loss=0%\nrun for 2s"), "seed %d", seed)
	}
}

func TestALeaderThatWaitsForItsDiskSlowsEveryWrite(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "config etcd\n"+threeWithLeader+steadyClients)
	require.Regexp(t, `Every write waits for a slow node\..*S1 leads, and does nothing else while`, captionAfter(t, m, "disk 1 10%\nrun for 1s"))
}

func TestALeaderWithAsynchronousWritesDoesNotWaitForItsDisk(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "config blocking-writes=true async-storage-writes=true\n"+threeWithLeader+steadyClients)
	require.Contains(t, captionAfter(t, m, "disk 1 10%\nrun for 2s"), "Writes at the other nodes went on as before.")
}

func TestNoLossIsDeniedWhileClientsWaitInAnUnsoundCluster(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, fiveWithLeader+steadyClients+"crash 5\nwipe-disk 5\nlink loss=40%\n")
	repeats := 0
	for range 100 {
		text, h := captionAfter(t, m, "run for 100ms"), m.Session.History()
		record := h.Story(h.At()).Clients()
		if length := record.Ongoing(m.Session.Frame.Now).Length(); length > 0 && length < record.Total().Longest.Length() {
			require.NotContains(t, text, "No answered write was lost")
			repeats++
		}
	}
	require.Positive(t, repeats)
}

func TestTheSuggestionPromotesALearner(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, threeWithLeader+steadyClients)
	pagetest.Press(t, m, action.AddLearner)
	captionAfter(t, m, "run for 300ms")
	pagetest.Click(t, m, action.Suggestion, "0")
	after := captionAfter(t, m, "run for 1s")
	require.Regexp(t, `^S4 became a voter\. Writes went on.* A majority is now 3 of 4\.`, after)
	require.NotContains(t, after, "real cluster")
}

func TestAHandoverOffersEtcdsSettingsOnce(t *testing.T) {
	t.Parallel()
	const steps = `Writes paused for \d+ ms.*S\d has to catch up, be told to campaign, collect votes and commit a write\.`
	m := pagetest.Scripted(t, threeWithLeader+steadyClients)
	require.Regexp(t, steps+`.*Restart S1 \| New cluster with etcd’s settings$`, captionAfter(t, m, "shut-down 1\nrun for 500ms"))
	pagetest.Click(t, m, action.Suggestion, "1")
	require.True(t, script.ResemblesEtcd(m.Session.History().Cluster().Options()))
	after := captionAfter(t, m, "run for 1s\nshut-down 1\nrun for 500ms")
	require.Regexp(t, steps, after)
	require.NotContains(t, after, "etcd")
}

func TestAnOutcomeNeverComesBack(t *testing.T) {
	t.Parallel()
	figures := regexp.MustCompile(`\d+ (ms|times)|\d\.\d s`)
	for seed, fault := range suite.Sample([]string{"link loss=2%", "distance 2 far", "crash 2\nrun for 1s\nrestart 2", "add-nodes 1\npropose-conf-change 1 v4", "disk 2 1%\ndisk 3 1%", "link loss=30%", "disk 1 1%\ndisk 2 1%\ndisk 3 1%",
		"disk 3 5%\nrun for 1s\ndisk 2 hang", "link loss=20%\nrun for 2s\nlink loss=0%"}, 4) {
		m := pagetest.Scripted(t, fmt.Sprintf("config etcd seed=%d\n", seed+1)+threeWithLeader+steadyClients+fault+"\n")
		var headlines []string
		for range 60 {
			headline, _, _ := strings.Cut(captionAfter(t, m, "run for 100ms"), " | ")
			headline = figures.ReplaceAllString(headline, "N")
			if len(headlines) == 0 || headline != headlines[len(headlines)-1] {
				assert.NotContains(t, headlines, headline)
				headlines = append(headlines, headline)
			}
		}
	}
}

func TestTheChartLabelsTheRetryThatTheTextNames(t *testing.T) {
	t.Parallel()
	m, named := pagetest.Scripted(t, fiveWithLeader+steadyClients), map[int]string{}
	for _, fault := range []string{"partition 4", "heal", "crash 2", "restart 2", "campaign 1", "partition 1", "heal", "link loss=5%"} {
		text := captionAfter(t, m, fault+"\nrun for 2s")
		if retry := regexp.MustCompile(`Retries took up to (\d+ ms|\d\.\d s)`).FindStringSubmatch(text); retry != nil {
			assert.Contains(t, scenetest.Words(m, "strip.clients"), "retried, "+retry[1], fault)
			named[m.Session.Frame.Event] = retry[1]
		}
	}
	require.GreaterOrEqual(t, len(named), 2)
	for event, time := range named {
		require.NoError(t, m.Seek(event))
		assert.Contains(t, scenetest.Words(m, "strip.clients"), "retried, "+time, "after rewinding")
	}
}
