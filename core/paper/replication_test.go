package paper_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
)

// Raft paper §5.3. An entry is committed once the leader knows that a majority
// of the servers has it. Then the leader applies it and answers the client.
// Followers apply it when a later message tells them how far the leader has
// committed.
func TestEntryIsCommittedByAMajorityAndThenApplied(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 5, o)
		h := w.Propose(1, "set x 5")
		w.Finish(1)
		w.requireLogs("1 1", "1", "1", "1", "1")
		for _, id := range []core.NodeID{2, 3} {
			require.EqualValues(t, 1, w.state(1).Commit)
			require.Equal(t, "pending", w.Result(h))
			w.deliver(mail{kind: raftpb.MsgApp, to: id})
			w.Finish(id)
			w.deliver(mail{kind: raftpb.MsgAppResp, from: id})
		}
		require.EqualValues(t, 2, w.state(1).Commit)
		w.drop(mail{to: 4})
		w.drop(mail{to: 5})
		w.Finish(1)
		require.Equal(t, "answered ok", w.Result(h))
		w.requireLogs("1 1", "1 1", "1 1", "1", "1")
		w.requireValues("x", "5", "-", "-", "-", "-")
		w.settleAmong(1, 2, 3)
		w.requireValues("x", "5", "5", "5", "-", "-")
		w.beat(1)
		w.requireValues("x", "5", "5", "5", "5", "5")
	})
}

// Raft paper §5.3. Committing an entry commits all entries before it.
func TestCommittingAnEntryCommitsAllBeforeIt(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		first := w.Propose(1, "append x a")
		w.Finish(1)
		w.deliver(mail{kind: raftpb.MsgApp, to: 2})
		w.Finish(2)
		w.drop(mail{kind: raftpb.MsgAppResp}) // S1 does not learn that S2 has the first entry
		second := w.Propose(1, "append x b")
		w.Finish(1)
		w.deliver(mail{kind: raftpb.MsgApp, to: 2})
		w.Finish(2)
		require.Equal(t, "pending", w.Result(first))
		w.deliver(mail{kind: raftpb.MsgAppResp, from: 2})
		require.EqualValues(t, 3, w.state(1).Commit)
		w.Finish(1)
		require.Equal(t, "answered ok", w.Result(first))
		require.Equal(t, "answered ok", w.Result(second))
		require.Equal(t, "ab", w.Value(1, "x"))
	})
}

// Raft paper §5.3 (Log Matching). With its entries, a leader sends the index and
// term of the previous one. A follower without that entry refuses and writes
// nothing, so a log never has a gap. The leader then goes back to the last entry
// on which both logs agree.
func TestFollowerRefusesEntriesAfterAGap(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		w.Propose(1, "append x a")
		w.Finish(1)
		w.drop(mail{to: 3})
		w.Propose(1, "append x b")
		w.Finish(1)
		m := w.first(mail{kind: raftpb.MsgApp, to: 3})
		require.EqualValues(t, 2, m.Raft.GetIndex())
		attempts, _ := w.repair(1, 3)
		require.Equal(t, []string{"1/2", "1/1"}, attempts)
		w.requireLogs("1 1 1", "1", "1 1 1")
		w.Settle()
		w.requireValues("x", "ab", "ab", "ab")
	})
}

// Raft paper §5.3 (Log Matching). The previous entry must also be from the same
// term. If a follower has an entry from another term, it deletes that entry and
// everything after it, and takes the leader's entries instead. Only entries that
// were never committed are lost in this way.
func TestConflictingEntriesAreOverwritten(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		w.Propose(1, "append x lost")
		w.Propose(1, "append x lost")
		w.settleAmong(1)
		w.requireLogs("1 1 1", "1", "1")
		require.True(t, w.campaign(2, 3))
		w.Propose(2, "append x kept")
		w.settleAmong(2, 3)
		w.requireLogs("1 1 1", "1 2 2", "1 2 2")
		// The first request of S3 follows on index 3, where S1 has an entry of another term.
		require.True(t, w.campaign(3, 2))
		mark := len(w.Effects)
		w.Settle()
		w.requireLogs("1 2 2 3", "1 2 2 3", "1 2 2 3")
		require.Equal(t, map[core.NodeID]int{1: 2, 2: 0, 3: 0}, w.overwrittenSince(mark))
		w.beat(3)
		w.requireValues("x", "kept", "kept", "kept")
	})
}

// Raft paper §5.3 (Figure 2, AppendEntries step 3). A follower deletes the first
// entry that conflicts and everything after it, even if the leader has fewer
// entries to replace them.
func TestExtraneousEntriesAreDeletedWithTheFirstConflict(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		for range 4 {
			w.Propose(1, "append x lost")
		}
		w.settleAmong(1)
		w.requireLogs("1 1 1 1 1", "1", "1")
		require.True(t, w.campaign(2, 3))
		w.settleAmong(2, 3)
		w.beat(2)
		w.requireLogs("1 2", "1 2", "1 2")
	})
}

// Raft paper §5.3 (Figure 2, AppendEntries step 3). Without a conflict, a
// follower deletes nothing. So an old request that arrives late can't remove
// entries that a later one has written.
func TestLateRequestDeletesNothing(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		w.Propose(1, "append x a")
		w.Finish(1)
		early := w.first(mail{kind: raftpb.MsgApp, to: 2})
		w.Do(core.Duplicate{Msg: early.ID})
		w.Do(core.Hold{Msg: early.ID})
		w.Propose(1, "append x b")
		w.Finish(1)
		// S1 commits nothing. Otherwise S2 would ignore the old request, because
		// it is about committed entries.
		for range 2 {
			w.Do(core.Deliver{Msg: w.notHeld(mail{kind: raftpb.MsgApp, to: 2}).ID})
			w.Finish(2)
		}
		w.requireLogs("1 1 1", "1 1 1", "1")
		require.EqualValues(t, 1, w.state(2).Commit)
		mark := len(w.Effects)
		w.Do(core.Deliver{Msg: early.ID})
		w.Finish(2)
		w.requireLogs("1 1 1", "1 1 1", "1")
		require.Empty(t, coretest.Of[core.EntriesAppended](w.Effects[mark:]))
	})
}

// notHeld returns the first matching message that is not held.
func (w *world) notHeld(s mail) *core.Message {
	for _, m := range w.find(s) {
		if !m.Held {
			return m
		}
	}
	require.Fail(w.T, "no such message")
	return nil
}

// Raft paper §5.3, Figure 3 (Leader Append-Only). A leader never overwrites or
// deletes entries in its own log. Only followers do that.
func TestLeaderNeverOverwritesItsOwnLog(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		overwritten := 0
		for seed := range uint64(4) {
			w := stormyWorld(t, seed, o)
			end := w.C.Now() + 4000*core.Millisecond
			mark := 0
			w.Schedule = storm(seed, end)
			w.RunUntil(func() bool {
				for _, fx := range coretest.Of[core.EntriesAppended](w.Effects[mark:]) {
					if fx.Overwritten > 0 {
						overwritten++
						require.False(t, w.Node(fx.Node).IsLeader(), "seed %d: %v", seed, fx.Node)
					}
				}
				mark = len(w.Effects)
				return w.C.Now() >= end
			})
		}
		require.Positive(t, overwritten, "a storm without a conflict shows nothing")
	})
}

// stormyWorld returns a cluster of five nodes, with two clients that write fifty
// times each.
func stormyWorld(t *testing.T, seed uint64, o core.Options) *world {
	t.Helper()
	config := core.Defaults()
	config.Seed, config.Options = seed, o
	w := newWorldOf(t, 5, config)
	client := core.DefaultClient()
	client.Think, client.Reads, client.Operations = 20*core.Millisecond, 0, 50
	w.Do(core.AddClients{Count: 2, Options: client})
	return w
}

// storm returns options for lost messages, crashes and partitions until a time.
func storm(seed uint64, until core.Time) schedule.Options {
	return schedule.Options{Weather: schedule.Weather{Hostility: schedule.Rough, Seed: seed, Until: until}}
}

// Raft paper §5.3. A leader never stops trying to bring its followers up to
// date, even after it has answered the client. A follower that was down for a
// long time gets everything that it missed, and does not slow down the others in
// the meantime.
func TestLeaderRetriesForEver(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		for _, row := range []struct {
			name       string
			stop, back func(*world)
		}{
			{"crashed", func(w *world) { w.Do(core.Crash{Node: 3}) }, func(w *world) { w.restart(3) }},
			{"cut off", func(w *world) { w.isolate(3) }, func(w *world) { w.Do(core.Heal{}) }},
			{"slow", func(w *world) { w.Do(core.Pause{Node: 3}) }, func(w *world) { w.Do(core.Resume{Node: 3}) }},
		} {
			w := ledWorld(t, 3, o)
			row.stop(w)
			for range 50 {
				h := w.Propose(1, "append x a")
				w.beat(1)
				require.Equal(t, "answered ok", w.Result(h), row.name)
			}
			for range 50 {
				w.beat(1)
			}
			require.Equal(t, "1", w.terms(3), row.name)
			row.back(w)
			w.beat(1)
			w.beat(1)
			require.Equal(t, w.log(1), w.log(3), row.name)
			require.Equal(t, w.Value(1, "x"), w.Value(3, "x"), row.name)
		}
	})
}

// Raft paper §5.1 and §5.3. A leader repeats a request that is not answered in
// time.
//
// etcd/raft departs: its requests have no timeout. The leader learns from the
// answer to the next heartbeat that the follower lacks entries, and sends them
// again.
func TestLostEntriesAreSentAgainAfterTheNextHeartbeat(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		h := w.Propose(1, "set x 5")
		w.settleAmong(1)
		w.Do(core.Tick{Node: 1, Count: o.HeartbeatTick - 1})
		w.Settle()
		require.Equal(t, "pending", w.Result(h))
		w.Do(core.Tick{Node: 1, Count: 1})
		w.Settle()
		require.Equal(t, "answered ok", w.Result(h))
	})
}
