package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// chatter returns a world whose leader has sent a thousand heartbeats on links with these
// settings.
func chatter(t *testing.T, l core.Link) *world {
	w := ledWorld(t, 2)
	w.Do(core.SetLink{From: 1, To: 2, Link: l})
	for range 1000 {
		w.Do(core.Tick{Node: 1, Count: 50})
		w.Do(core.Ready{Node: 1})
	}
	return w
}

func heartbeats(w *world) []*core.Message {
	var list []*core.Message
	for _, m := range w.C.InFlight() {
		if m.From() == 1 {
			list = append(list, m)
		}
	}
	return list
}

func TestLinkLosesItsShare(t *testing.T) {
	t.Parallel()
	w := chatter(t, core.Link{LatencyMin: 5, LatencyMax: 5, Loss: 100})
	lost := 0
	for _, m := range heartbeats(w) {
		effects := w.Do(core.Deliver{Msg: m.ID})
		if m.Lost() {
			lost++
			require.Equal(t, core.Effects{core.MessageLost{Message: m, Reason: core.LostOnLink}}, effects)
		} else {
			require.Empty(t, coretest.Of[core.MessageLost](effects))
		}
	}
	require.InDelta(t, 100, lost, 30)
}

func TestLinkDuplicatesItsShare(t *testing.T) {
	t.Parallel()
	w := chatter(t, core.Link{LatencyMin: 5, LatencyMax: 5, Duplicate: 200})
	copies := 0
	for _, m := range heartbeats(w) {
		if m.ID.Copy == 1 {
			copies++
		}
	}
	require.InDelta(t, 200, copies, 50)
}

func TestLinkReordersItsShare(t *testing.T) {
	t.Parallel()
	overtaken := func(l core.Link) int {
		w := chatter(t, l)
		n := 0
		list := heartbeats(w)
		for i, m := range list {
			for _, later := range list[i+1:] {
				if later.Due < m.Due {
					n++
					break
				}
			}
		}
		return n
	}
	// Heartbeats are sent 50 ms apart, so one can overtake another only if the latency is
	// long.
	require.Zero(t, overtaken(core.Link{LatencyMin: 0, LatencyMax: 200_000}))
	require.InDelta(t, 90, overtaken(core.Link{LatencyMin: 200_000, LatencyMax: 200_000, Reorder: 100}), 40)
}

func TestLatencies(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name         string
		link         core.Link
		least, most  core.Time
		beyondUsual  int // out of a thousand
		belowTheMean int
	}{
		{"fixed", core.Link{LatencyMin: 7000, LatencyMax: 7000}, 7000, 7000, 0, 0},
		{"uniform", core.Link{LatencyMin: 1000, LatencyMax: 9000}, 1000, 9000, 0, 500},
		{"long tail", core.Link{LatencyMin: 1000, LatencyMax: 9000, LongTail: true}, 1000, 1000 + 64*8000, 350, 350},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			beyond, low := 0, 0
			var latest core.Time
			for _, m := range heartbeats(chatter(t, row.link)) {
				took := m.Due - m.Sent
				// A late message delays those behind it.
				if m.Due == latest {
					continue
				}
				latest = m.Due
				require.GreaterOrEqual(t, took, row.least)
				require.LessOrEqual(t, took, row.most)
				if took > row.link.LatencyMax {
					beyond++
				}
				if took < (row.link.LatencyMin+row.link.LatencyMax)/2 {
					low++
				}
			}
			require.InDelta(t, row.beyondUsual, beyond, 120)
			require.InDelta(t, row.belowTheMean, low, 120)
		})
	}
}

// If one direction is cut, messages in flight and new messages on it are lost, but the
// other direction works.
func TestCutLosesWhatIsUnderWayAndWhatIsSent(t *testing.T) {
	t.Parallel()
	w := flight(t)
	before := w.Message(func(m *core.Message) bool { return m.To() == 2 })
	w.Do(core.Cut{From: 1, To: 2})
	require.False(t, before.Lost(), "it may be mended in time")
	require.Equal(t, core.Effects{core.MessageLost{Message: before, Reason: core.LostLinkCut}}, w.Do(core.Deliver{Msg: before.ID}))
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Do(core.Ready{Node: 1})
	during := w.Message(func(m *core.Message) bool { return m.To() == 2 })
	w.Do(core.Heal{From: 1, To: 2})
	require.True(t, during.Lost(), "it was sent into the cut")
	require.Equal(t, core.Effects{core.MessageLost{Message: during, Reason: core.LostLinkCut}}, w.Do(core.Deliver{Msg: during.ID}))
	w.Settle()
	w.Propose(1, "set x 5")
	w.Settle()
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Settle()
	w.requireValue("x", "5", 1, 2, 3)
}

func TestAsymmetricCut(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, latency(10_000, 20_000))
	w.Do(core.Cut{From: 1, To: 2})
	// S2 hears from no leader and starts elections in higher terms. S1 receives its
	// requests for votes.
	w.RunUntil(func() bool { return w.Node(1).State().Term > 1 })
	_, cut, err := w.C.Link(core.LinkID{From: 1, To: 2})
	require.NoError(t, err)
	require.True(t, cut)
	_, cut, err = w.C.Link(core.LinkID{From: 2, To: 1})
	require.NoError(t, err)
	require.False(t, cut)
}

func TestPartitionAndHeal(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 5, latency(10_000, 20_000))
	w.Do(core.Partition{Groups: [][]core.NodeID{{1, 2}}})
	for from := range core.NodeID(5) {
		for to := range core.NodeID(5) {
			if from == to {
				continue
			}
			_, cut, err := w.C.Link(core.LinkID{From: from + 1, To: to + 1})
			require.NoError(t, err)
			require.Equal(t, (from < 2) != (to < 2), cut, "%d>%d", from+1, to+1)
		}
	}
	minority := w.Propose(1, "set x minority")
	w.RunUntil(func() bool { return len(w.Leaders()) == 2 })
	leader := w.Leaders()[1]
	majority := w.Propose(leader, "set x majority")
	w.RunUntil(func() bool { return w.Results[majority].Outcome == core.Answered })
	require.Equal(t, core.Pending, w.Results[minority].Outcome)
	require.True(t, w.Node(1).IsLeader(), "nobody told it")

	w.Do(core.Heal{})
	w.RunUntil(func() bool {
		return len(w.Leaders()) == 1 && w.Value(1, "x") == "majority" && w.Value(2, "x") == "majority"
	})
	require.Equal(t, "refused: another entry was committed in its place", w.Result(minority))
	// A new partition replaces the old one.
	w.Do(core.Partition{Groups: [][]core.NodeID{{1}}})
	w.Do(core.Partition{Groups: [][]core.NodeID{{5}}})
	_, cut, err := w.C.Link(core.LinkID{From: 1, To: 2})
	require.NoError(t, err)
	require.False(t, cut)
}

func TestHeldMessageArrivesWhenItIsReleased(t *testing.T) {
	t.Parallel()
	w := flight(t)
	id := w.Message(func(m *core.Message) bool { return m.To() == 2 }).ID
	w.Do(core.Hold{Msg: id})
	w.RunFor(100 * core.Millisecond)
	held := w.Message(func(m *core.Message) bool { return m.ID == id })
	require.True(t, held.Held)
	w.Do(core.Release{Msg: id})
	released := w.Message(func(m *core.Message) bool { return m.ID == id })
	require.False(t, released.Held)
	require.Equal(t, w.C.Now(), released.Due)
	require.True(t, held.Held, "an effect may point to it")
	w.RunFor(1)
	require.NotContains(t, w.C.InFlight(), released)
}

// Settings for every link replace those for single links.
func TestSettingsOfOneLinkAndOfEveryLink(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	usual := w.C.UsualLink()
	own := core.Link{LatencyMin: 1, LatencyMax: 2, Loss: 5}
	w.Do(core.SetLink{From: 1, To: 2, Link: own})
	is := func(id core.LinkID, want core.Link) {
		t.Helper()
		got, _, err := w.C.Link(id)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	is(core.LinkID{From: 1, To: 2}, own)
	is(core.LinkID{From: 2, To: 1}, usual)
	all := core.Link{LatencyMin: 3, LatencyMax: 4}
	w.Do(core.SetLink{Link: all})
	is(core.LinkID{From: 1, To: 2}, all)
	w.Do(core.AddNodes{Count: 1})
	is(core.LinkID{From: 4, To: 2}, all)
	require.Equal(t, all, w.C.UsualLink())
	_, _, err := w.C.Link(core.LinkID{From: 1, To: 9})
	require.ErrorIs(t, err, core.ErrNoSuchNode)
}
