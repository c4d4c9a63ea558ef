package view_test

import (
	"slices"
	"testing"
)

func with(options string) func(*testing.T) *stage {
	return func(t *testing.T) *stage { return led(t, 3, options) }
}

func TestSentencesOfFreshSnapshots(t *testing.T) {
	t.Parallel()
	const told = "S1 is told to send S2 a snapshot up to index 2. It does, although its raft didn’t ask for one."
	const takes = told + " S1’s driver takes a fresh snapshot just to send it, because "
	write := []string{"snapshot 1", "propose 1 set x 1", "settle", "send-snapshot 1 2"}
	change := []string{"add-nodes 1", "snapshot 1", "propose-conf-change 1 l4", "settle", "send-snapshot 1 2"}
	requireSentences(t, []sentenceRow{
		{"the one on disk will do", three, write, "S1 is told to send S2 a snapshot up to index 1. It does, although its raft didn’t ask for one."},
		{"the option", with("fresh-snapshots=true"), write, takes + "it has applied more entries since the one on disk, which ends at index 1 (fresh-snapshots)."},
		{"nothing on disk", with("fresh-snapshots=true"), write[1:], takes + "it has no snapshot on disk."},
		{"a new member", three, change, takes + "the configuration has changed since the one on disk, which ends at index 1. A node refuses a snapshot whose configuration doesn’t include it."},
		{"a compacted log", with("fresh-snapshots=true durable-machine=true"), []string{"snapshot 1", "propose 1 set x 1", "settle", "compact 1 2", "crash 1", "restart 1 fresh-snapshots=false", "send-snapshot 1 2"},
			takes + "the one on disk ends at index 1, and the log is compacted beyond that."},
	})
}

func TestSentencesOfSnapshotsWithAnOldConfiguration(t *testing.T) {
	t.Parallel()
	const old, bug = "break=snapshot-of-old-membership", " S1’s driver has a deliberate bug: it "
	const puts = bug + "puts the node’s initial configuration into the snapshot, instead of the current one."
	const told = "S1 is told to send S2 a snapshot up to index 2. It does, although its raft didn’t ask for one."
	change := []string{"add-nodes 1", "propose-conf-change 1 l4", "settle"}
	after := func(lines ...string) []string { return slices.Concat(change, lines, []string{"send-snapshot 1 2"}) }
	requireSentences(t, []sentenceRow{
		{"correct, but too old", with(old), slices.Concat([]string{"snapshot 1"}, after()),
			"S1 is told to send S2 a snapshot up to index 1. It does, although its raft didn’t ask for one." + bug + "doesn’t notice that the snapshot on disk is older than the configuration change in entry 2 (learner S4), so it doesn’t take a fresh one."},
		{"wrong when it was taken", with(old), after("snapshot 1"), told + bug + "uses the snapshot on disk, although the configuration in it isn’t the current one."},
		{"fresh and wrong", with(old + " fresh-snapshots=true"), after(), told + " S1’s driver takes a fresh snapshot just to send it, because it has no snapshot on disk." + puts},
		{"a correct one is replaced", three, after("snapshot 1", "crash 1", "restart 1 "+old), told + " S1’s driver takes a fresh snapshot just to send it, because it thinks that the one on disk has the wrong configuration." + puts},
		{"the bug makes no difference", with("fresh-snapshots=true"), after("snapshot 1", "crash 1", "restart 1 "+old), told},
	})
}

func TestSentencesOfWhatADriverDoesUnasked(t *testing.T) {
	t.Parallel()
	requireSentences(t, []sentenceRow{
		{"a commit index below the snapshot", func(t *testing.T) *stage { return led(t, 1, "async-storage-writes=true") },
			[]string{"propose 1 set x 1", "process-ready 1", "process-append-thread 1", "process-ready 1", "process-apply-thread 1", "snapshot 1", "crash 1", "restart 1"},
			"S1 restarts as a follower in term 1, with the log on its disk, up to index 2. Its state machine starts from the snapshot up to index 2. The commit index on disk was only 1. S1’s driver raises it to 2, because a snapshot covers only committed entries."},
		{"a report on a snapshot from an earlier term", behind, []string{"campaign 3", "arrive MsgSnap 1 3"},
			"S1’s snapshot is from term 1, but S3 is already in term 2, so S3 ignores it. S1 is told that its snapshot has reached S3. So S1 stops waiting for it."},
		{"a snapshot that is withheld", with("checkquorum=true"), []string{
			"crash 3", "tick 1 count=150", "propose 1 set x 1", "settle", "snapshot 1", "compact 1 2", "report-unreachable 1 3", "propose 1 set x 2"},
			"A client asks S1 to “set x 2”. S1 is the leader, so it appends the request to its log as entry 3 (term 1), for now only in memory. S3 needs a snapshot, but hasn’t answered lately, so S1 sends it nothing."},
		{"a clock that catches up", three, []string{"tick 1 count=1000", "pause 2"},
			"First, S2’s clock catches up with the others: its election timeout expires 5 times. Now it’s a candidate in term 6. S2 freezes: it takes no messages, its clock stops, and its disk does nothing. For the others, time goes on."},
		{"entries that a snapshot covers, in a clean shutdown", with("async-storage-writes=true"), []string{
			"propose 1 set x 1", "process-ready 1", "process-append-thread 1", "arrive MsgApp 1 3", "process-ready 3", "process-append-thread 3", "arrive MsgAppResp 3 1",
			"process-ready 1", "arrive MsgApp 1 3", "process-ready 3", "pause 3", "propose 1 set x 2", "settle", "snapshot 1", "send-snapshot 1 3", "resume 3", "arrive MsgSnap 1 3", "process-ready 3", "crash 3 how=clean"},
			"S3 shuts down cleanly: first it writes commit index 2, a snapshot up to index 3, which replaces its log, and commit index 3 to disk. But it sends no more messages. Its driver skips the queued entries that the snapshot covers. Its role, its timers and its state machine were only in memory, so they’re gone. Its disk keeps term 1, a vote for S1 and the log up to index 3. Unlike in the paper, it also keeps the commit index, 3."},
	})
}

func TestSentencesOfProbes(t *testing.T) {
	t.Parallel()
	lost := []string{"isolate 3", "propose 1 set x 1", "settle", "propose 1 set x 2", "settle", "rejoin 3", "tick 1 count=50", "process-ready 1", "arrive MsgHeartbeat 1 3", "process-ready 3", "arrive MsgHeartbeatResp 3 1", "process-ready 1"}
	requireSentences(t, []sentenceRow{
		{"after a heartbeat", three, lost, "S1 sends S3 an empty append request as a probe, to check whether the logs match up to index 3."},
		{"after a refusal", three, slices.Concat(lost, []string{"arrive MsgApp 1 3", "process-ready 3", "arrive MsgAppResp 3 1", "process-ready 1"}), "S1 sends S3 entries 2 to 3 as a probe, to check whether the logs match up to index 1."},
		{"a new commit index is not a probe", three, []string{"propose 1 set x 1", "process-ready 1", "arrive MsgApp 1 2", "process-ready 2", "arrive MsgAppResp 2 1", "process-ready 1"},
			"S1 writes commit index 2 to disk, then tells S2 and S3 that index 2 is committed, then applies entry 2 (x=1). S1 replies to the request “set x 1”: ok."},
	})
}
