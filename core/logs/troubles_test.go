package logs_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

// TestTroublesAreExplained holds the reports to what truth.md says, so that -rewrite cannot lose it.
func TestTroublesAreExplained(t *testing.T) {
	t.Parallel()
	const restore, replace = "Decide which data to keep", "member remove"
	type want struct {
		cause, verdict string
		working        bool // a sentence of the summary has the status Working
		says, never    []string
	}
	certificates := want{
		cause: "peer-certificate-name", verdict: "and therefore had no quorum and could not win an election",
		says: []string{"valid for 192.0.2.9, not 127.0.0.1", "Issue a new certificate", "etcd-3 could not win an election.**"}, never: []string{"stopped", "Start etcd", "Bring back"},
	}
	quota := want{cause: "database-full", verdict: "reached its quota", says: []string{"`etcdserver: no space`", " defrag ", "alarm disarm"}, never: []string{"disk"}}
	rows := map[string]want{
		"added-member-never-started-3.4": {
			cause: "added-member-missing", verdict: "Adding S2 as a voter cost the cluster its quorum",
			says: []string{"Start S2 at 127.0.0.1:21304", "--learner"}, never: []string{"--force-new-cluster", "S2 stopped", "connections broke", "process was gone"},
		},
		"alone-from-start-3.4": {
			cause: "no-majority", verdict: "etcd-2 and etcd-3 refused connections, so etcd-1 had no quorum and could not win an election",
			says: []string{"Start etcd-2 and etcd-3"}, never: []string{"lost its leader", "--election-timeout", "stopped", "Restore"},
		},
		"already-bootstrapped-3.4": {
			cause: "already-bootstrapped", verdict: "etcd-1 started without data", working: true,
			says: []string{"has already been bootstrapped", replace}, never: []string{restore, "Bring back"},
		},
		"cluster-id-mismatch-3.4": {
			cause: "cluster-id-mismatch", verdict: "etcd-1 bootstrapped a cluster of its own",
			says: []string{replace, "etcd-3 became the leader"}, never: []string{"etcd-1 became the leader", "Bring back"},
		},
		"database-file-lost-3.4": {
			cause: "database-missing", verdict: "etcd-1 could not start",
			says: []string{restore, "The cluster has no leader at the end"}, never: []string{replace, "became the leader", "says `panic: runtime error"},
		},
		"follower-down-3.4": {
			cause: "member-down", verdict: "etcd-1 stopped suddenly at 01:41:09.", working: true,
			says: []string{"cannot afford to lose another voter", "Bring back etcd-1", "Find out why etcd-1 stopped"}, never: []string{"no leader", "no contact", "no quorum", "no majority"},
		},
		"followers-frozen-3.5": {
			cause: "no-majority", verdict: "could not reach a quorum", working: true,
			says: []string{"etcd-1 and etcd-3 probably froze", "Find out what froze etcd-1 and etcd-3"}, never: []string{"dropped packets"},
		},
		"forced-new-cluster-3.6": {
			cause: "no-majority", verdict: "lost quorum when it lost etcd-2 and etcd-3", working: true,
			says:  []string{"etcd-1 was started with `--force-new-cluster`", "Remove `--force-new-cluster` from"},
			never: []string{"still missing", "Bring back", "losing one more voter", "Replace a dead member"},
		},
		"learner-never-started-3.6": {
			cause: "member-down", verdict: "S4 was added to the cluster but never responded", working: true,
			says: []string{"Start S4 at 127.0.0.1:27428"}, never: []string{"Bring back", "stopped"},
		},
		"nospace-silent-3.7": {cause: "database-full", verdict: "reached its quota", says: []string{"was 1.6 MB, and the quota was 1.5 MB", "endpoint status", " defrag "}},
		"leader-killed-console-3.7": {
			cause: "leader-stopped", verdict: "The leader, etcd-3, stopped suddenly, so the cluster had no leader for 1.1 s", working: true,
			says: []string{"one write through etcd-2 failed", "Bring back etcd-3"}, never: []string{"do not show why", "Add the log"},
		},
		"nospace-3.4":                        quota,
		"nospace-3.7":                        quota,
		"peer-certificate-wrong-address-3.4": certificates,
		"peer-certificate-wrong-address-3.7": certificates,
		"removed-member-restarts-3.4": {
			cause: "member-removed", verdict: "etcd-1 had been removed", working: true,
			says: []string{"exited with an error twice", "Disable the service"}, never: []string{"suddenly", "no shutdown message", "Out of memory", "Bring back"},
		},
		"told-to-stop-loop-3.4": {
			cause: "restart-loop", verdict: "Something outside etcd kept stopping etcd-1",
			says: []string{"3 times", "liveness probe", "The cluster has no leader at the end"}, never: []string{"became the leader", "restore", "--election-timeout"},
		},
		"wal-damaged-3.4": {
			cause: "wal-damaged", verdict: "the WAL was damaged",
			says: []string{"`walpb: crc mismatch`", "exited with an error twice", restore}, never: []string{replace, "became the leader", "was down"},
		},
		"wiped-member-rejoins-3.4": {
			cause: "raft-log-lost", verdict: "the data directory was wiped", working: true,
			says: []string{"tocommit(13) is out of range", replace}, never: []string{restore, "Bring back"},
		},
	}
	folders, err := filepath.Glob("testdata/troubles/*/truth.md")
	require.NoError(t, err)
	require.Len(t, folders, len(rows))
	for folder, row := range rows {
		t.Run(folder, func(t *testing.T) {
			t.Parallel()
			r := read(t, sample(t, "troubles/"+folder+"/*"))
			reports, err := r.Explain(logs.Options{})
			require.NoError(t, err)
			require.Len(t, reports, 1)
			report, text := reports[0], reports[0].String()
			require.Equal(t, row.cause, report.Causes[0])
			require.Contains(t, report.Summary[0].Text, row.verdict)
			for _, phrase := range row.says {
				require.Contains(t, text, phrase)
			}
			for _, phrase := range row.never {
				require.NotContains(t, text, phrase)
			}
			working := false
			for _, c := range report.Summary {
				working = working || c.Status == recording.Working
				require.Equal(t, 1, strings.Count(text, c.Text+"\n")+strings.Count(text, c.Text+" ["), "said twice: %s", c.Text)
			}
			require.Equal(t, row.working, working)
			require.LessOrEqual(t, len(report.Next), 5)
			require.NotRegexp(t, `127\.0\.0\.1|192\.0\.2|etcd-\d`, explain(t, r, logs.Options{Anonymous: true}))
		})
	}
}
