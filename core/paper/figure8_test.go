package paper_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// oneEntryAMessage makes leaders send each entry in its own message. Figure 8
// needs that, because the entry from term 2 arrives without the one from term 4.
func oneEntryAMessage(o core.Options) core.Options {
	o.MaxSizePerMsg, o.MaxCommittedSizePerReady = 0, 1
	return o
}

// figure8C plays (a), (b) and (c) of Figure 8. There are no proposals: the empty
// entries of etcd/raft's leaders stand in for the entries in the figure.
func figure8C(t *testing.T, o core.Options) *world {
	t.Helper()
	w := newWorld(t, 5, oneEntryAMessage(o))
	w.lead(4)
	w.requireLogs("1", "1", "1", "1", "1")

	// (a) S1 leads term 2. Its entry reaches only S2.
	require.True(t, w.campaign(1))
	w.settleAmong(1, 2)
	w.requireLogs("1 2", "1 2", "1", "1", "1")

	// (b) S1 crashes. S5 leads term 3 with the votes of S3 and S4, and writes
	// its own entry.
	w.Do(core.Crash{Node: 1})
	require.True(t, w.campaign(5, 3, 4))
	w.settleAmong(5)
	w.requireLogs("1 2", "1 2", "1", "1", "1 3")

	// (c) S5 crashes, and S1 restarts. It can't win term 3, but it leads term 4.
	// It replicates the entry from term 2 to S3. Its own entry from term 4
	// reaches no other server.
	w.Do(core.Crash{Node: 5})
	w.restart(1)
	require.False(t, w.campaign(1, 2, 3, 4), "S3 and S4 voted for S5 in term 3")
	require.True(t, w.campaign(1, 2, 3, 4))
	require.EqualValues(t, 4, w.state(1).Term)
	w.Finish(1)
	attempts, _ := w.repair(1, 3)
	require.Equal(t, []string{"2/2", "1/1"}, attempts)
	w.drop(mail{})
	w.requireLogs("1 2 4", "1 2", "1 2", "1", "1 3")
	return w
}

// matches returns the highest index that each node has acknowledged to a leader.
func (w *world) matches(leader core.NodeID) []uint64 {
	var list []uint64
	for _, p := range w.Node(leader).Progress() {
		list = append(list, p.Match)
	}
	return list
}

// Raft paper §5.4.2, Figure 8 (c) and (d). An entry from an earlier term is not
// committed just because a majority has it. Here, an entry from a later term
// overwrites it, and another majority accepts that.
//
// In the figure, S1 can't know that S2 has the old entry: S2 would acknowledge it only
// together with the entry from term 4. So here S4 gets the old entry as well. Then S1
// knows of a majority, and only the rule keeps it from committing.
//
// The logs differ from the figure in another way: S5 has an empty entry from term 5
// after the one from term 3, and S1 has one from term 4, which is lost.
func TestFigure8EntryOfAnEarlierTermOnAMajorityIsOverwritten(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := figure8C(t, o)
		w.Do(core.Tick{Node: 1, Count: o.HeartbeatTick})
		w.Finish(1)
		w.deliver(mail{kind: raftpb.MsgHeartbeat, to: 4})
		w.Finish(4)
		w.deliver(mail{from: 4})
		w.Finish(1)
		w.repair(1, 4)
		w.drop(mail{})
		w.requireLogs("1 2 4", "1 2", "1 2", "1 2", "1 3")
		require.Equal(t, []uint64{3, 0, 2, 2, 0}, w.matches(1))
		for _, id := range coretest.IDs(4) {
			require.EqualValues(t, 1, w.state(id).Commit, "four of five have the entry of term 2, and it is not committed")
		}

		// (d) S1 crashes. S5 wins term 5 with the votes of S2, S3 and S4.
		w.Do(core.Crash{Node: 1})
		w.restart(5)
		require.False(t, w.campaign(5, 2, 3, 4), "S2, S3 and S4 voted for S1 in term 4")
		require.True(t, w.campaign(5, 2, 3, 4))
		require.EqualValues(t, 5, w.state(5).Term)
		mark := len(w.Effects)
		w.Finish(5)
		for _, id := range []core.NodeID{2, 3, 4} {
			w.repair(5, id)
		}
		w.requireLogs("1 2 4", "1 3", "1 3", "1 3", "1 3 5")
		require.Equal(t, map[core.NodeID]int{2: 1, 3: 1, 4: 1, 5: 0}, w.overwrittenSince(mark))

		w.restart(1)
		w.beat(5)
		w.beat(5)
		w.requireLogs("1 3 5", "1 3 5", "1 3 5", "1 3 5", "1 3 5")
		require.EqualValues(t, 3, w.state(1).Commit)
	})
}

// Raft paper §5.4.2, Figure 8 (e). Once a majority has an entry from the
// leader's own term, that entry is committed, and so is everything before it.
// After that, S5 can't win an election.
func TestFigure8EntryOfAnEarlierTermIsCommittedTogetherWithOneOfTheCurrentTerm(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := figure8C(t, o)
		// The leader sends lost entries again after a heartbeat.
		w.Do(core.Tick{Node: 1, Count: o.HeartbeatTick})
		w.settleAmong(1, 2)
		require.Equal(t, []uint64{3, 3, 2, 0, 0}, w.matches(1))
		require.EqualValues(t, 1, w.state(1).Commit, "three copies of the entry of term 2 are not enough")
		w.Do(core.Tick{Node: 1, Count: o.HeartbeatTick})
		w.settleAmong(1, 2, 3)
		w.requireLogs("1 2 4", "1 2 4", "1 2 4", "1", "1 3")
		require.EqualValues(t, 3, w.state(1).Commit)

		w.Do(core.Crash{Node: 1})
		w.restart(5)
		require.False(t, w.campaign(5), "term 4 was S1's")
		mark := len(w.Effects)
		require.False(t, w.campaign(5))
		require.EqualValues(t, 5, w.state(5).Term)
		require.Equal(t, []core.NodeID{4, 5}, w.grantedSince(mark, 5))

		require.True(t, w.campaign(2), "S2 has all that is committed")
		w.Settle()
		w.restart(1)
		w.beat(2)
		w.beat(2)
		w.requireLogs("1 2 4 6", "1 2 4 6", "1 2 4 6", "1 2 4 6", "1 2 4 6")
	})
}

// Raft paper §5.4.2. S2 acknowledges the entry from term 4, so the leader counts
// exactly three copies of the entry from term 2, and does not commit it. S5 then
// overwrites it without S2's vote.
func TestFigure8LeaderCountsThreeCopiesAndDoesNotCommit(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := figure8C(t, o)
		w.Do(core.Tick{Node: 1, Count: o.HeartbeatTick})
		w.settleAmong(1, 2)
		w.requireLogs("1 2 4", "1 2 4", "1 2", "1", "1 3")
		require.Equal(t, []uint64{3, 3, 2, 0, 0}, w.matches(1))
		require.EqualValues(t, 1, w.state(1).Commit)

		w.Do(core.Crash{Node: 1})
		w.restart(5)
		require.False(t, w.campaign(5), "term 4 was S1's")
		require.True(t, w.campaign(5, 3, 4))
		w.Settle()
		w.requireLogs("1 2 4", "1 3 5", "1 3 5", "1 3 5", "1 3 5")
	})
}
