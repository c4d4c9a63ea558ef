package script_test

import (
	"io"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/clustertest"
	"glassraft/core/script"
)

const faultsFolder = "../testdata/faults/"

// handOverAndRemove is the recommended way to remove the leader S1.
const handOverAndRemove = "transfer-leadership from=1 to=2\nstabilize\npropose-conf-change 2 r1"

// If a later version of the library fixes one of its faults, this fails, and the page about them needs a change.
func TestFaultsOfTheLibraryAreAsDocumented(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../docs/library-faults.md")
	require.NoError(t, err)
	names, err := filepath.Glob(faultsFolder + "*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		require.Contains(t, string(page), "core/testdata/faults/"+filepath.Base(name))
	}
	clustertest.PlayFolder(t, faultsFolder)
}

var (
	faultRow    = regexp.MustCompile(`(?m)^\| \[(.+?)\]\(#.+?\) \| (.+?) \|`)
	faultScript = regexp.MustCompile(`core(/testdata/\S+\.txt)`)
	configLine  = regexp.MustCompile(`(?m)^config (.*)$`)
)

// libraryOptions has the library's name for each setting that a fault's script may need.
var libraryOptions = map[string]string{
	"async-storage-writes=true": "`AsyncStorageWrites`",
	"checkquorum=true":          "`CheckQuorum`",
	"max-uncommitted-size=10":   "`MaxUncommittedEntriesSize`",
	"prevote=true":              "`PreVote`",
	"read-only=lease-based":     "`ReadOnlyLeaseBased`",
	"step-down-on-removal=true": "`StepDownOnRemoval`",
}

// The column "needs" names every option without which a script fails, and says "default options" only if a script needs none.
func TestFaultsNeedTheDocumentedOptions(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../docs/library-faults.md")
	require.NoError(t, err)
	rows := faultRow.FindAllStringSubmatch(string(page), -1)
	require.NotEmpty(t, rows)
	for _, row := range rows {
		fault, needs := row[1], row[2]
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			_, section, found := strings.Cut(string(page), "\n## "+fault+"\n")
			require.True(t, found)
			section, _, _ = strings.Cut(section, "\n## ")
			happensByDefault := false
			for _, path := range faultScript.FindAllStringSubmatch(section, -1) {
				text, err := os.ReadFile(".." + path[1])
				require.NoError(t, err)
				settings := neededSettings(string(text))
				for _, setting := range settings {
					require.Contains(t, libraryOptions, setting)
					require.Contains(t, needs, libraryOptions[setting], path[0])
				}
				happensByDefault = happensByDefault || len(settings) == 0
			}
			require.True(t, happensByDefault || !strings.Contains(needs, "default options"), "every script needs an option")
		})
	}
}

// neededSettings returns the settings in a script's config line without which it fails, apart from the seed.
func neededSettings(text string) (needed []string) {
	line := configLine.FindStringSubmatch(text)
	if line == nil {
		return nil
	}
	for _, setting := range strings.Fields(line[1]) {
		rest := strings.Replace(line[0], " "+setting, "", 1)
		if rest == "config" {
			rest = ""
		}
		if !strings.HasPrefix(setting, "seed=") && !passes(strings.Replace(text, line[0], rest, 1)) {
			needed = append(needed, setting)
		}
	}
	return needed
}

// passes reports whether a script is valid and goes as it expects.
func passes(text string) bool {
	file, err := script.Parse(text)
	if err != nil {
		return false
	}
	result, err := script.Run(file)
	return err == nil && len(result.Differences) == 0
}

// S3 wins term 1 before anything is on its disk, forgets that in a crash, and wins the same term with another log.
func TestPreVoteDoesNotPreventAVoteForALostLog(t *testing.T) {
	t.Parallel()
	require.True(t, passes(`glassraft 1
config async-storage-writes=true prevote=true
add-nodes 3 voters=(1,2,3)
campaign 3
process-ready 3
stabilize 1 2
deliver-msgs 3
process-ready 3
stabilize 1 2
deliver-msgs 3
propose 3 set x 1
process-ready 3
deliver-msgs drop=(2)
stabilize 1
deliver-msgs 3
process-ready 3
stabilize 1
expect S3.role = leader and S3.term = 1 and S3.saved-term = 0 and S1.copies(set x 1) = 1
crash 3
restart 3
partition 1 | 2,3
campaign 3
stabilize
propose 3 set x 2
stabilize
expect S3.role = leader and S3.term = 1 and violated(Log Matching) > 0
`))
}

// Without StepDownOnRemoval, a partition can take the place of the restart.
func TestAPartitionStrandsARemovedLeader(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(faultsFolder + "removed-leader-restarts.txt")
	require.NoError(t, err)
	before, after, found := strings.Cut(string(text), "crash 1\nrestart 1\n")
	require.True(t, found)
	require.True(t, passes(before+"partition 1 | 2\nrun for 1s\nheal\n"+after))
}

// A read that is sent again is answered, but the cluster still counts as stuck.
func TestTheOriginalReadKeepsWaiting(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"read-waits-at-last-voter.txt", "joint-single-voter-answers-no-read.txt"} {
		text, err := os.ReadFile(faultsFolder + name)
		require.NoError(t, err)
		require.True(t, passes(string(text)+"run for 1s\nexpect waiting = 1 and not recovers\n"), name)
	}
}

// A hand-over doesn't help if the new leader crashes while only the removed node has its latest entry.
func TestARemovedFollowerBlocksElectionsUntilTheLeaderIsBack(t *testing.T) {
	t.Parallel()
	require.True(t, passes(`glassraft 1
add-nodes 4 voters=(1,2,3,4)
campaign 1
stabilize
`+handOverAndRemove+`
process-ready 2
stabilize 1 3 4
propose 2 set x 1
stabilize 1 2
tick-heartbeat 2
stabilize 1 2
deliver-msgs drop=(3,4)
crash 2
expect recovery = stuck
restart 2
run for 5s
expect leader != none and recovers
`))
}

func TestExplanationsSayWhyAFaultCostsProgress(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"removed-voter-has-longest-log":      "S1 won’t campaign with that log, because it doesn’t count itself as a voter.",
		"promoted-learner-has-longest-log":   "S4 won’t campaign with that log, because it doesn’t count itself as a voter.",
		"read-waits-at-last-voter":           "A read still waits at S1. Only the response to a heartbeat can confirm it",
		"joint-single-voter-answers-no-read": "S1 is the only voter, but its configuration is joint.",
		"leave-dropped-during-transfer":      "S1 should now leave the joint configuration, but drops its own proposal",
		"learner-with-later-term":            "S3 doesn’t count itself as a voter, so it won’t campaign and tell S1 of its term",
		"old-voter-stays-ahead-in-terms":     "S2 doesn’t count S4 as a voter, so its own vote requests won’t tell S4 of its term.",
	} {
		text, err := os.ReadFile(faultsFolder + name + ".txt")
		require.NoError(t, err)
		file, err := script.Parse(strings.ReplaceAll(string(text), "run for 10s", "run for 1s"))
		require.NoError(t, err)
		runner, err := script.NewRunner(file)
		require.NoError(t, err)
		runner.Explain()
		require.Contains(t, runner.Run().Text, want, name)
	}
}

func TestCuresForFaultsOfTheLibrary(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ name, file, old, cure string }{
		{"all of an atomic write", "torn-write-between-changes.txt", "how=torn keep=2", "how=clean"},
		{"nothing of an atomic write", "torn-write-between-changes.txt", "how=torn keep=2", "how=lost"},
		{"stepping down", "removed-leader-reads-alone.txt", "glassraft 1\n", "glassraft 1\nconfig step-down-on-removal=true\n"},
		{"handing over", "removed-leader-reads-alone.txt", "propose-conf-change 1 r1", handOverAndRemove},
		{"leaving with the transition auto", "empty-change-in-joint.txt", "propose-conf-change 1 transition=explicit", "propose-conf-change 1"},
		{"ReadIndex in a partition", "lease-outlives-partition.txt", "read-only=lease-based", "read-only=safe"},
		{"ReadIndex after a restart", "lease-forgotten-in-restart.txt", "read-only=lease-based", "read-only=safe"},
		{"ReadIndex in a hand-over", "lease-overridden-by-hand-over.txt", "read-only=lease-based", "read-only=safe"},
		{"reading later", "single-voter-reads-too-early.txt", "read 1 x", "stabilize\nread 1 x"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(faultsFolder + row.file)
			require.NoError(t, err)
			require.Contains(t, string(text), row.old)
			outcomes := outcomesOf(t, strings.Replace(string(text), row.old, row.cure, 1)+"expect safe and every.panic = none\n")
			require.NoError(t, outcomes[len(outcomes)-1].Err)
		})
	}
}

// The scripts of the other two faults that cost progress end with their cures.
func TestCuresForFaultsThatCostProgress(t *testing.T) {
	t.Parallel()
	const version = "glassraft 1\n"
	for _, row := range []struct{ file, old, cure, works string }{
		{"removed-voter-has-longest-log.txt", "propose-conf-change 1 r1", handOverAndRemove, "leader = S2"},
		{"removed-leader-restarts.txt", "propose-conf-change 1 r1", handOverAndRemove, "leader = S2"},
		{"removed-leader-restarts.txt", "crash 1\nrestart 1\n", "", "S2.voters = [2] and recovery != stuck"},
		{"promoted-learner-has-longest-log.txt", "run for 10s", "run for 10s\nrestart 1\nrun for 10s", "leader != none"},
		{"learner-with-later-term.txt", version, version + "config checkquorum=true\n", "S3.value(x) = 1"},
		{"learner-with-later-term.txt", version, version + "config prevote=true\n", "S3.value(x) = 1"},
		{"old-voter-stays-ahead-in-terms.txt", version, version + "config prevote=true\n", "leader = S4"},
	} {
		text, err := os.ReadFile(faultsFolder + row.file)
		require.NoError(t, err)
		for cure, works := range map[string]bool{row.old: false, row.cure: true} {
			outcomes := outcomesOf(t, strings.Replace(string(text), row.old, cure, 1)+"expect "+row.works+"\n")
			require.Equal(t, works, outcomes[len(outcomes)-1].Err == nil, "%s with %q", row.file, cure)
		}
	}
}

// This needs nothing of Glassraft: the disk has an entry, but no HardState.
func TestAnEntryWithoutATermInTheBareLibrary(t *testing.T) {
	t.Parallel()
	disk := raft.NewMemoryStorage()
	require.NoError(t, disk.Append([]*raftpb.Entry{{Term: new(uint64(1)), Index: new(uint64(1))}}))
	node, err := raft.NewRawNode(&raft.Config{
		ID: 3, ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 1024, MaxInflightMsgs: 1, PreVote: true,
		Storage: disk, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	require.NoError(t, err)
	request := &raftpb.Message{Type: raftpb.MsgPreVote.Enum(), From: new(uint64(2)), To: new(uint64(3)), Term: new(uint64(2))}
	require.PanicsWithValue(t, "term should be set when sending MsgPreVoteResp", func() { _ = node.Step(request) })
}
