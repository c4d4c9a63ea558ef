package logs_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// The files in testdata/reports name logs and hold the reports about them. truth.md next to
// the logs says what was done to the cluster. With until=16:07:20, the logs end at that time.
func TestReports(t *testing.T) {
	t.Parallel()
	datadriven.Walk(t, "testdata/reports", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			files := sample(t, d.CmdArgs[0].Key)
			if d.HasArg("until") {
				var clock string
				d.ScanArgs(t, "until", &clock)
				files = until(t, files, clock)
			}
			r := read(t, files)
			switch d.Cmd {
			case "explain":
				return explain(t, r, logs.Options{})
			case "explain-anonymous":
				return explain(t, r, logs.Options{Anonymous: true})
			case "play":
				text, err := r.Script(0, logs.Options{})
				require.NoError(t, err)
				return text
			case "moments":
				var b strings.Builder
				for _, recording := range r.Recordings(logs.Options{}) {
					for _, m := range recording.Moments {
						b.WriteString(m.Clock + " " + m.Sentence + "\n")
					}
				}
				return b.String()
			}
			t.Fatalf("unknown command %s", d.Cmd)
			return ""
		})
	})
}

// TestReportsTellTheTruth holds the reports to what truth.md says, so that -rewrite cannot
// lose it.
func TestReportsTellTheTruth(t *testing.T) {
	t.Parallel()
	for folder, row := range map[string]struct{ says, never []string }{
		"healthy-start": {
			says:  []string{"etcd-2 became the leader at 16:04:54.373. No later election appears in etcd's logs, which end at 16:05:05", "144 ms late"},
			never: []string{"no leader for", "no contact", "What happened", "added"},
		},
		"leader-killed": {
			says: []string{"no leader for 1.4 s", "etcd-2, the leader of term 2, stopped suddenly at 16:06:15.340", "The host of etcd-2 was still reachable",
				"etcd-1 won the election for term 3 at 16:06:16.755", "etcd-2 was down for 9.1 s", "followed etcd-1 from 16:06:24.450", "Why etcd-2 stopped"},
			never: []string{"was added", "disk on", "lost power"},
		},
		"leader-paused": {
			says: []string{"no working leader for 1.3 s", "The leader, etcd-1, probably froze for 12.0 s", "etcd-2 won the election for term 3 at 16:05:22.507",
				"Until 16:05:33.160, etcd-1 still thought it was the leader, so its clients could not write. Then it followed etcd-2.", "The whole process probably froze", "etcd-2 also campaigned"},
			never: []string{"the disk on", "stopped suddenly"},
		},
		"cut-off-no-prevote": {
			says: []string{"no leader for 1 to 2 s", "etcd-3 came back with a higher term and forced etcd-1 to step down", "which prevents this problem",
				"Term 14: etcd-1, from 16:06:55", "etcd-3 campaigned in term 13 and lost", "ended at entry 24, while etcd-1's ended at entry 31"},
			never: []string{"because of a slow disk", "stopped suddenly"},
		},
		"cut-off-no-prevote-3.6": {
			says: []string{"no leader for 4.2 s", "in terms 13, 14 and 15 and lost: etcd-1 and etcd-3 refused", "etcd-1 won the election for term 16 at 16:12:05.168",
				"its attempts kept the other members from electing a leader", "which prevents this problem",
				"At least 5 writes failed between 16:11:47 and 16:12:04: 4 through etcd-2 and one through etcd-3", "Clients of etcd-2 could not write"},
			never: []string{"stopped suddenly"},
		},
		"cut-off-prevote": {
			says: []string{"No later election", "etcd-3 had no contact with a leader for 12.6 s", "etcd-3 asked for pre-votes 9 times", "its term stayed the same",
				"the other members may log nothing at all"},
			never: []string{"The cluster had no leader", "started an election", "campaigned", "is off here"},
		},
		"two-of-three-down": {
			says: []string{"etcd-2 stopped suddenly while etcd-1 was down, so there was no quorum and no write could succeed for 14.6 s",
				"Losing etcd-2 cost the cluster its quorum: with one of three voters left, it could neither elect a leader nor accept writes",
				"stepped down at 16:07:16.112", "etcd-3 won the election for term 3 at 16:07:29.424", "it restarted at 16:07:28.980", "refused connections",
				"etcd-3 became the leader", "Find out why etcd-1 and etcd-2 stopped"},
			never: []string{"Bring back", "Restart members", "and lost", "no leader", "no contact", "lost power"},
		},
		"member-replaced": {
			says: []string{"No later election", "etcd-2 stopped suddenly at 16:06:40.809", "16:06:44.855 etcd-2 was removed",
				"16:06:47.902 etcd-4 was added as a learner", "16:06:55.962 etcd-4 was promoted", "losing one more voter"},
			never: []string{"16:06:50.058", "etcd-2 was added"},
		},
		"restarted-too-fast": {
			says: []string{"etcd-3 received a stop signal while etcd-2 was down, so there was no quorum and no write could succeed for 6.6 s", "Losing etcd-3 cost the cluster its quorum",
				"etcd-2 transferred leadership to etcd-3", "etcd-3 transferred leadership to etcd-1", "etcd-1 won the election for term 5 at 14:29:56.299",
				"etcd-2 received a stop signal at 14:29:46.883", "it restarted at 14:29:55.956",
				"Who or what sent the stop signal to etcd-2 and etcd-3",
				"etcd-1 became the leader", "Restart members one at a time"},
			never: []string{"Bring back", "stopped suddenly", "Why etcd", "no leader", "no contact", "on purpose at the same time"},
		},
		"slow-disk": {
			says: []string{"A slow disk on etcd-1 left the cluster without a working leader for 1.2 s", "waited 1.3 s for a single disk write", "14 disk writes took more than a second", "etcd-2 won the election for term 3 at 16:08:25.246",
				"logs a slow write only when it finishes", "Disk writes that take less than a second are not logged",
				"At least 4 writes through etcd-1 failed between 16:08:26 and 16:08:43", "The keys of at least 3 failed writes were written anyway", "\nThe disk on etcd-1 may still be slow.\n"},
			never: []string{"took up to 2.6 s", "stopped suddenly", "disk on etcd-2 was slow"},
		},
	} {
		t.Run(folder, func(t *testing.T) {
			t.Parallel()
			_, err := os.Stat(filepath.Join("testdata", folder, "truth.md"))
			require.NoError(t, err)
			text := explain(t, read(t, sample(t, folder+"/*")), logs.Options{})
			for _, phrase := range row.says {
				require.Contains(t, text, phrase)
			}
			for _, phrase := range row.never {
				require.NotContains(t, text, phrase)
			}
		})
	}
}
