//go:build etcd && linux

package etcdtest

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

var (
	firstSeedFlag = flag.Int("seed", 1, "the first seed of TestRandomFaults")
	seedsFlag     = flag.Int("seeds", 60, "the number of seeds of TestRandomFaults")
)

// TestRandomFaults applies one to three random faults to one, three or five members, and follows the reports until they stop
// changing. A seed fixes the release and the faults, but not the timing. Each seed runs twice: with the whole logs, and with what
// kubectl gives, which is the last start of each member that runs.
func TestRandomFaults(t *testing.T) {
	if *replayFlag {
		t.Skip("each report depends on what the advice before it did")
	}
	root, err := Folder()
	require.NoError(t, err)
	programs := buildAll(t)
	for seed := *firstSeedFlag; seed < *firstSeedFlag+*seedsFlag; seed++ {
		for _, given := range []string{"whole", "last-start"} {
			t.Run(fmt.Sprint(given, "/", seed), func(t *testing.T) {
				t.Parallel()
				random := rand.New(rand.NewPCG(uint64(seed), 0))
				c := newCluster(t, root, Servers[random.IntN(len(Servers))].Name, programs)
				r := &randomRun{operator: &operator{cluster: c, values: map[string]string{}}, random: random, lostData: map[*member]bool{}}
				r.logs, r.hasFewLogs = filepath.Join(keptLogs(root), "random", given, fmt.Sprint(seed)), given != "whole"
				require.NoError(t, os.RemoveAll(r.logs))
				r.found([]int{1, 3, 3, 5}[random.IntN(4)])
				r.applyFaults(1 + random.IntN(3))
				r.followReports()
				if r.hasFewLogs {
					r.judgeKeys()
				} else {
					r.judge()
				}
			})
		}
	}
}

// randomRun is a cluster with random faults, and the truth about it.
type randomRun struct {
	*operator

	random   *rand.Rand
	logs     string // the folder for the logs of each report
	founders string // the cluster's --initial-cluster

	hasFewLogs bool // the reports get only the last start of each member that runs

	voters         int
	lostData       map[*member]bool
	isForked       bool // a leader has needed the vote of a member with lost data, or a member was forced
	hasUnreachable bool // a second voter has been added that can never run
	hasRestarted   bool // the first voter has stopped since, and so has no majority to start with
	reports        int
	report         string // the text of the last ones
}

// found starts a cluster, and keeps a backup and a copy of each data folder that lack its last writes.
func (r *randomRun) found(size int) {
	r.voters = len(r.add(size))
	r.set("snapshot-count", []string{"10", "10000"}[r.random.IntN(2)])
	r.set("quota-backend-bytes", fmt.Sprint(randomQuota))
	leader, _ := r.run()
	r.founders = leader.flags["initial-cluster"]
	r.paste("etcdctl --endpoints "+leader.clientAddress+" snapshot save early.db", true)
	for _, m := range r.members {
		r.copyTree(m.flags["data-dir"], r.earlyCopy(m))
	}
	leader.write(15)
}

func (r *randomRun) applyFaults(n int) {
	for range n {
		fault, m := randomFaults[r.random.IntN(len(randomFaults))], r.members[r.random.IntN(len(r.members))]
		r.t.Logf("FAULT %s on %s of %d, with %s", fault.name, m.name, len(r.members), r.release)
		before := m.process
		fault.apply(r, m)
		r.hasRestarted = r.hasUnreachable && (r.hasRestarted || m.process != before || !m.runs())
		r.lostData[m] = r.lostData[m] || fault.losesData
		r.settle()
		running := slices.DeleteFunc(r.intact(), func(m *member) bool { return !m.runs() })
		r.isForked = r.isForked || len(running) <= r.voters/2 && slices.ContainsFunc(running, (*member).answers)
	}
	for _, m := range r.members {
		r.copyTree(m.flags["data-dir"], r.afterFaults(m))
	}
}

// afterFaults returns the folder with a member's data from before the first report.
func (r *randomRun) afterFaults(m *member) string { return filepath.Join(r.dir, "faulty-"+m.name) }

const (
	settleTime   = 3 * time.Second // longer than an election
	retryTimeMax = 8 * time.Second // longer than it takes until the logs show a trouble
)

// retry repeats an attempt until it succeeds or the time is up, and reports which came first.
func retry(attempt func() bool) bool {
	for deadline := time.Now().Add(retryTimeMax); time.Now().Before(deadline); time.Sleep(500 * time.Millisecond) {
		if attempt() {
			return true
		}
	}
	return false
}

// settle lets clients write through every member that runs, until each has accepted a write or the time is up.
func (r *randomRun) settle() {
	time.Sleep(settleTime)
	retry(func() bool {
		refusals := 0
		for _, m := range r.members {
			if m.runs() && !m.tryPut(fmt.Sprint("key-", len(r.writes.values), "-", m.name), storedValue) {
				refusals++
			}
		}
		return refusals == 0
	})
}

func (r *randomRun) works() bool { return slices.ContainsFunc(r.members, (*member).answers) }

// reportsMax is more than three faults can need.
const reportsMax = 8

// stamps match what differs between two reports that say the same.
var stamps = regexp.MustCompile(`\d{4}-\d{6}`)

// followReports follows each report about the logs so far, until one repeats the last or ends at the manual.
func (r *randomRun) followReports() {
	for last := "none"; ; r.settle() {
		steps, text := r.advice()
		if text == last {
			return
		}
		require.Less(r.t, r.reports, reportsMax, "the advice goes in a circle")
		last = text
		r.follow(steps, nil)
		if r.followWords(text); r.isAtManual {
			return
		}
	}
}

// advice saves the logs, and returns the steps of the reports about them.
func (r *randomRun) advice() (steps []logs.Advice, text string) {
	r.reports++
	dir := filepath.Join(r.logs, fmt.Sprint(r.reports))
	require.NoError(r.t, os.MkdirAll(dir, 0o755))
	r.report = ""
	if !r.hasFewLogs {
		r.saveLogs(dir)
	} else if !r.saveLastStarts(dir) {
		return nil, ""
	}
	for _, report := range explain(r.t, logsIn(r.t, dir)) {
		r.report += report.String()
		for _, step := range report.Next {
			steps, text = append(steps, step), text+step.Text+"\n"
		}
	}
	r.t.Logf("REPORT about %s:\n%s", dir, text)
	return steps, stamps.ReplaceAllString(text, "")
}

// followWords does what the advice leaves to the reader's judgement.
func (r *randomRun) followWords(advice string) {
	switch {
	case r.isAtManual:
	case strings.HasPrefix(advice, "If the stop was not planned"):
		r.bringBack(r.members)
	case strings.Contains(advice, "a new, empty data directory. It is still starting with the data of a member that has been removed"):
		r.addAgain(r.named(strings.SplitN(advice, " a new, empty data directory", 2)[0], nil))
	case !strings.Contains(advice, "alarm disarm") && r.hasSilentAlarm():
		r.paste("etcdctl endpoint status -w json", true)
		r.paste("etcdctl compact REVISION --physical && etcdctl defrag --cluster && etcdctl alarm disarm", false)
	case strings.Contains(advice, "If you cannot run a member at that address, copy the data directory"):
		r.isAtManual = r.hasUnreachable
	case strings.Contains(advice, "or writes keep failing, follow") && len(r.members) == 1:
		r.settle()
		r.isAtManual = r.members[0].runs() && !r.members[0].tryPut("again", storedValue) && !strings.Contains(advice, "quota")
	case strings.Contains(advice, "Check that no recent write is missing on"):
		r.settle()
		if r.isAtManual = len(r.missingWrites()) > 0; !r.isAtManual && strings.Contains(advice, "Add new members one at a time") {
			r.addAgain(r.without(r.members[slices.IndexFunc(r.members, (*member).answers)]))
		}
	}
}

// hasSilentAlarm does the check that a report asks for because etcd 3.6 and later may not log a full database.
func (r *randomRun) hasSilentAlarm() bool {
	isWhole := !slices.ContainsFunc(r.members, func(m *member) bool { return !m.answers() })
	asks := strings.Contains(r.report, "`etcdctl alarm list`")
	return isWhole && asks && r.try("etcdctl alarm list") == nil && strings.Contains(r.printed, "NOSPACE")
}

// addAgain adds members that the cluster has dropped, each with a new data folder.
func (r *randomRun) addAgain(dropped []*member) {
	working := r.members[slices.IndexFunc(r.members, (*member).answers)]
	for _, m := range dropped {
		m.stopIfRunning()
		m.flags["data-dir"] += "-new"
		r.paste("etcdctl --endpoints "+working.clientAddress+" member add "+m.name+" --peer-urls "+m.flags["initial-advertise-peer-urls"], true)
		r.startAsPrinted(m)
	}
}

// missingWrites returns the acknowledged keys that the first member that answers lacks.
func (r *randomRun) missingWrites() map[string]bool {
	missing := map[string]bool{}
	for key := range r.writes.values {
		missing[key] = true
	}
	if i := slices.IndexFunc(r.members, (*member).answers); i >= 0 {
		for _, kv := range r.members[i].awaitCall("kv/range", object{"key": []byte{0}, "range_end": []byte{0}, "keys_only": true}).KVs {
			delete(missing, string(kv.Key))
		}
	}
	return missing
}

// judge checks where the advice has led. A write that the faults themselves have destroyed doesn't count as lost.
func (r *randomRun) judge() {
	cannotDropVoter := r.hasUnreachable && r.hasRestarted
	hasMajority := len(r.intact()) > r.voters/2 && !r.isForked && !cannotDropVoter
	require.False(r.t, hasMajority && r.isAtManual, "a majority kept its data and its history, so no recovery was needed")
	if r.isAtManual {
		r.t.Log("ENDS at the manual")
		r.requireCopies()
		return
	}
	r.t.Log("ENDS healthy")
	missing := r.missingWrites()
	r.writes.givenUp = missing
	wasWarned := r.warned
	r.warned = true // What follows checks that.
	r.requireOneCluster()
	if len(missing) == 0 {
		return
	}
	r.stopAll()
	kept := map[string]bool{}
	if wasWarned {
		kept = r.readableKeys("member.old-*", r.dataFolder)
	}
	r.requireKept(missing, kept)
}

// judgeKeys checks that every key that survived the faults is in the cluster or in a data folder. With few logs, the advice need not
// lead to a cluster that works.
func (r *randomRun) judgeKeys() {
	accepts := func(m *member) bool { return m.runs() && m.tryPut("again", storedValue) }
	works := !r.isAtManual && retry(func() bool { return slices.ContainsFunc(r.members, accepts) })
	missing, kept := r.missingWrites(), map[string]bool{}
	if r.stopAll(); len(missing) > 0 {
		kept = r.readableKeys("member*", func(m *member) string { return filepath.Join(r.dir, m.name+"*") })
	}
	switch onlyCopied := slices.ContainsFunc(slices.Collect(maps.Keys(missing)), func(key string) bool { return kept[key] }); {
	case works && onlyCopied:
		r.t.Log("ENDS working, with a key left only in a copy")
	case works:
		r.t.Log("ENDS working")
	case r.isAtManual:
		r.t.Log("ENDS at the manual")
	default:
		r.t.Log("ENDS out of order")
	}
	r.requireKept(missing, kept)
}

func (r *randomRun) dataFolder(m *member) string { return m.flags["data-dir"] }

// requireCopies checks that the copies have all that was there before. If only a condition has led to the manual, its own second step
// makes them, so the data folders themselves count.
func (r *randomRun) requireCopies() {
	r.stopAll()
	pattern, hasOnlyCopied := "member", r.reports == 1 && r.hasCopied
	if _, text := r.advice(); r.hasCopied {
		require.Contains(r.t, text, "Decide which data to keep", "the report about the stopped members")
		pattern = "member.copy-*"
		for _, m := range r.members {
			data := filepath.Join(r.dataFolder(m), "member")
			require.True(r.t, !exists(data) || r.try("diff -r "+data+" "+data+".copy-*") == nil, "%s has no copy: %s", m.name, r.printed)
		}
	}
	if !hasOnlyCopied {
		missing := map[string]bool{}
		for key := range r.writes.values {
			missing[key] = true
		}
		kept := r.readableKeys(pattern, r.dataFolder)
		maps.Copy(kept, r.readableKeys("member.old-*", r.dataFolder))
		r.requireKept(missing, kept)
	}
}

// requireKept checks that each of some keys is among those that were kept, unless no data folder had it after the faults.
func (r *randomRun) requireKept(keys, kept map[string]bool) {
	maps.DeleteFunc(keys, func(key string, _ bool) bool { return kept[key] })
	if len(keys) > 0 {
		had := r.readableKeys("member", r.afterFaults)
		maps.DeleteFunc(keys, func(key string, _ bool) bool { return !had[key] })
	}
	require.Empty(r.t, keys, "following the advice has lost acknowledged keys")
}

// readableKeys returns the keys that the manual's procedure can read from some data: what matches a pattern in a folder of each member.
func (r *randomRun) readableKeys(pattern string, folder func(*member) string) map[string]bool {
	page, keys := readManual(r.t), map[string]bool{}
	for _, m := range r.members {
		copies, err := filepath.Glob(filepath.Join(folder(m), pattern))
		require.NoError(r.t, err)
		for _, copied := range copies {
			for _, source := range r.openCopy(page, copied) {
				for key := range r.writesIn(source) {
					keys[key] = true
				}
			}
		}
	}
	return keys
}
