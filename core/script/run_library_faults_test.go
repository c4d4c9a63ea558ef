package script_test

import (
	"io"
	"log"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/script"
)

const faultsFolder = "../testdata/faults/"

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
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for _, o := range outcomesOf(t, string(text)) {
			require.False(t, o.Differs, "%s:%d: %v", name, o.Command.Line, o.Err)
		}
	}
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
		{"removed-voter-has-longest-log.txt", "propose-conf-change 1 r1", "transfer-leadership from=1 to=2\nstabilize\npropose-conf-change 2 r1", "leader = S2"},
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
