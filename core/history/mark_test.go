package history_test

import (
	"errors"
	"os"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/tools/suite"
)

// marked is a run whose marks are compared with its frames and effects.
type marked struct {
	*live
	frame  *view.Frame
	sent   map[core.MsgID]int // the depth at which each original was sent
	commit core.Index         // the highest commit index of all frames so far
	bits   history.Milestones // all milestones so far
	lost   map[core.LossReason]int
}

func newMarked(t *rapid.T) *marked {
	m := &marked{live: newLive(t), sent: map[core.MsgID]int{}, lost: map[core.LossReason]int{}}
	m.frame = view.Capture(m.h.Cluster())
	return m
}

func (m *marked) do(e core.Event) {
	known := m.h.Len()
	require.NoError(m.t, m.live.do(e))
	before := m.frame
	m.frame = view.CaptureAfter(before, m.h.Cluster())
	mark := m.h.Mark(m.h.At())
	m.requireNode(mark)
	m.requireMessage(mark, e, before)
	m.requireMilestones(mark, before)
	require.Equal(m.t, e.Kind(), mark.Kind)
	require.Equal(m.t, known+1, m.h.Len())
	m.bits |= mark.Milestones
	for _, fx := range m.h.Effects() {
		if fx, ok := fx.(core.MessageSent); ok && fx.Message.ID.Copy == 0 {
			m.sent[fx.Message.ID] = m.h.Depth(m.h.At())
			require.Equal(m.t, m.h.Time(m.h.At()), fx.Message.Sent)
		}
	}
}

// requireNode requires that the mark describes its node as the frame does.
func (m *marked) requireNode(mark history.Mark) {
	if mark.Node == 0 {
		require.Zero(m.t, mark.Term)
		require.False(m.t, mark.Up)
		return
	}
	n, ok := m.frame.Node(mark.Node)
	require.True(m.t, ok)
	require.Equal(m.t, n.Term, mark.Term)
	require.Equal(m.t, n.Up, mark.Up)
	if n.Up {
		require.Equal(m.t, n.Role, mark.Role.String())
	}
}

// requireMessage requires that the mark describes the event's message, and
// where it was sent.
func (m *marked) requireMessage(mark history.Mark, e core.Event, before *view.Frame) {
	var id core.MsgID
	switch e := e.(type) {
	case core.Deliver:
		id = e.Msg
	case core.Drop:
		id = e.Msg
	case core.Duplicate:
		id = e.Msg
	case core.Hold:
		id = e.Msg
	case core.Release:
		id = e.Msg
	}
	require.Equal(m.t, id, mark.Message)
	if id == (core.MsgID{}) {
		require.Zero(m.t, mark.SentDepth)
		require.False(m.t, mark.Lost)
		return
	}
	v, ok := before.Message(id)
	require.True(m.t, ok)
	require.Equal(m.t, v.From, mark.From())
	require.Equal(m.t, v.To, mark.To)
	require.Equal(m.t, v.Term, mark.MsgTerm)
	require.Equal(m.t, v.Response, mark.Response)
	require.Equal(m.t, v.Type, mark.MsgType.String())
	require.Equal(m.t, m.sent[core.MsgID{From: id.From, Seq: id.Seq}], mark.SentDepth)
	require.Less(m.t, mark.SentDepth, m.h.Depth(m.h.At()))
	lost := slices.ContainsFunc(m.h.Effects(), func(fx core.Effect) bool {
		l, ok := fx.(core.MessageLost)
		if ok && l.Message.ID == id {
			m.lost[l.Reason]++
		}
		return ok && l.Message.ID == id
	})
	require.Equal(m.t, lost, mark.Lost)
	switch _, delivered := e.(core.Deliver); {
	case delivered && !lost:
		require.Equal(m.t, v.To, mark.Node)
	default:
		require.Zero(m.t, mark.Node)
	}
}

// requireMilestones requires exactly the milestones that the frames before and
// after the event show. Changes that were reverted within the event count, too.
func (m *marked) requireMilestones(mark history.Mark, before *view.Frame) {
	bits := mark.Milestones
	advanced, highest := history.NodeSet(0), m.commit
	for i := range m.frame.Nodes {
		now := &m.frame.Nodes[i]
		highest = max(highest, now.Commit)
		was, ok := before.Node(now.ID)
		if !ok {
			continue
		}
		if now.Commit > was.Commit {
			advanced |= 1 << now.ID
			require.True(m.t, mark.Nodes.Has(now.ID))
		}
		require.Equal(m.t, was.Up && !now.Up, bits&(history.Crashed|history.Panicked) != 0 && mark.Nodes.Has(now.ID))
		require.Equal(m.t, !was.Up && now.Up, bits.Has(history.Restarted) && mark.Nodes.Has(now.ID))
		if was.Up && now.Up {
			require.True(m.t, was.Role == now.Role || bits.Has(history.RoleChanged) && mark.Nodes.Has(now.ID))
			require.True(m.t, was.Term == now.Term || bits.Has(history.TermChanged) && mark.Nodes.Has(now.ID))
			require.True(m.t, now.Role != "leader" || was.Role == "leader" || bits.Has(history.BecameLeader))
		}
	}
	require.Equal(m.t, advanced != 0, bits.Has(history.CommitAdvanced))
	require.Equal(m.t, highest > m.commit, bits.Has(history.CommitAdvancedInCluster))
	require.Equal(m.t, highest, mark.Commit)
	m.commit = highest
	for _, row := range []struct {
		bit  history.Milestones
		kind []core.EffectKind
	}{
		{history.Crashed, []core.EffectKind{core.KindNodeCrashed}},
		{history.SnapshotTaken, []core.EffectKind{core.KindSnapshotTaken}},
		{history.SnapshotInstalled, []core.EffectKind{core.KindSnapshotInstalled}},
		{history.ConfigurationChanged, []core.EffectKind{core.KindMembershipChanged}},
		{history.TransferAborted, []core.EffectKind{core.KindTransferAborted}},
		{history.RequestDone, []core.EffectKind{core.KindRequestDone}},
	} {
		happened := slices.ContainsFunc(m.h.Effects(), func(fx core.Effect) bool { return slices.Contains(row.kind, fx.Kind()) })
		require.Equal(m.t, happened, bits.Has(row.bit))
	}
	changes := slices.ContainsFunc(view.Diff(before, m.frame), func(c view.Change) bool {
		return slices.Contains([]string{"role", "term", "commit", "snapshot", "configuration"}, c.What)
	})
	if changes {
		require.True(m.t, mark.Matters())
	} else if mark.Matters() {
		require.NotZero(m.t, bits&(history.RoleChanged|history.ConfigurationChanged|history.TransferAborted), "%b", bits)
	}
}

func (m *marked) chaos(choice, oneIn uint64) core.Event {
	e, ok := schedule.Chaos(m.h.Cluster(), choice, oneIn)
	require.True(m.t, ok)
	return e
}

func drawChoices(t *rapid.T) (choices []uint64, oneIn uint64) {
	return rapid.SliceOfN(rapid.Uint64(), 250, 250).Draw(t, "choices"), rapid.SampledFrom([]uint64{8, 20, 50, 3}).Draw(t, "one in")
}

// milestonesOf returns all milestones of a script's run.
func milestonesOf(t *testing.T, path string) (bits history.Milestones) {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	file, err := script.Parse(string(text))
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	for _, more := runner.Step(); more; _, more = runner.Step() {
	}
	h := runner.History()
	for id := history.Start; int(id) <= h.Len(); id++ {
		bits |= h.Mark(id).Milestones
	}
	require.True(t, bits.Has(history.SnapshotInstalled))
	return bits
}

func checkMarksOfRandomRun(t *rapid.T) *marked {
	m := newMarked(t)
	choices, oneIn := drawChoices(t)
	for _, choice := range choices {
		e := m.chaos(choice, oneIn)
		if delivery, is := e.(core.Deliver); is && choice%101 == 100 { // The run is too short to fill a backlog.
			message, _ := m.frame.Message(delivery.Msg)
			delivery.Overflows = message.From != message.To
			e = delivery
		}
		m.do(e)
	}
	return m
}

func TestMarksAreWhatHappened(t *testing.T) {
	var bits history.Milestones
	lost := map[core.LossReason]int{}
	suite.CheckCostly(t, func(t *rapid.T) {
		for range 2 {
			m := checkMarksOfRandomRun(t)
			bits |= m.bits
			for reason, n := range m.lost {
				lost[reason] += n
			}
		}
	})
	if !suite.IsLong() {
		return // It takes more runs to see every milestone and every way to lose a message.
	}
	bits |= milestonesOf(t, "../testdata/play/play_snapshot_install.txt") // few random runs install a snapshot
	for bit := history.RoleChanged; bit <= history.LogOverwritten; bit <<= 1 {
		switch bit {
		case history.Panicked, history.DiskWiped: // one must not happen here, the other cannot
		default:
			require.True(t, bits.Has(bit), "no run had the milestone %b", bit)
		}
	}
	require.True(t, bits.Has(history.RequestDone))
	for _, reason := range []core.LossReason{core.LostDropped, core.LostReceiverDown, core.LostNoReceiver, core.LostLinkCut, core.LostOnLink, core.LostBacklogFull} {
		require.Positive(t, lost[reason], "no message was lost: %v", reason)
	}
}

// marks returns the marks of all events.
func marks(h *history.History) []history.Mark {
	list := make([]history.Mark, 0, h.Len()+1)
	for id := range history.EventID(h.Len() + 1) {
		list = append(list, h.Mark(id))
	}
	return list
}

// requireSameMarks is require.Equal without its slow reflection, unless the marks differ.
func requireSameMarks(t require.TestingT, want, got []history.Mark) {
	if !slices.Equal(want, got) {
		require.Equal(t, want, got)
	}
}

// A mark must never change: not by moving, new branches, failed tries, saving
// and loading, nor by repeating the branch in a new history.
func TestMarksStay(t *testing.T) { suite.CheckCostly(t, marksStay) }

func marksStay(t *rapid.T) {
	failed := errors.New("failed")
	l := newLive(t)
	l.h.SetStride(16)
	choices, oneIn := drawChoices(t)
	for _, choice := range choices {
		chaos := func(drawn uint64) error {
			e, ok := schedule.Chaos(l.h.Cluster(), drawn, oneIn)
			require.True(t, ok)
			_, err := l.h.Do(e)
			return err
		}
		switch was := marks(l.h); {
		case choice%31 == 0:
			require.NoError(t, l.h.Seek(history.EventID(choice/31%uint64(len(was)))))
			requireSameMarks(t, was, marks(l.h))
		case choice%31 == 1:
			require.ErrorIs(t, l.h.Try(func() error {
				for i := range choice % 7 {
					require.NoError(t, chaos(choice/31+i))
				}
				return failed
			}), failed)
			requireSameMarks(t, was, marks(l.h))
		default:
			require.NoError(t, chaos(choice))
			requireSameMarks(t, was, marks(l.h)[:len(was)])
		}
	}
	want := marks(l.h)
	loaded, err := script.Load(script.Save(l.h), func() core.Observer { return check.New() })
	require.NoError(t, err)
	require.Equal(t, want, marks(loaded))

	again, err := history.New(l.h.Config(), nil)
	require.NoError(t, err)
	for i, e := range l.h.Events() {
		_, err := again.Do(e)
		require.NoError(t, err)
		require.Equal(t, l.h.Mark(l.h.Line()[i]), again.Mark(again.At()))
	}
}

// A power cut must mark every node that it takes down, and none that was down
// before.
func TestAPowerCutStandsOnEachLane(t *testing.T) {
	t.Parallel()
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	for _, e := range []core.Event{
		core.AddNodes{Count: 4, Voters: []core.NodeID{1, 2, 3, 4}}, core.Crash{Node: 2}, core.PowerCut{}, core.WipeDisk{Node: 3},
	} {
		_, err := h.Do(e)
		require.NoError(t, err)
	}
	require.Zero(t, h.Mark(1).Milestones)
	require.Zero(t, h.Mark(1).Nodes)
	cut := h.Mark(3)
	require.True(t, cut.Matters())
	require.Zero(t, cut.Node)
	require.Equal(t, history.Crashed, cut.Milestones)
	require.Equal(t, []core.NodeID{1, 3, 4}, slices.Collect(cut.Nodes.All()))
	require.True(t, h.Mark(4).Milestones.Has(history.DiskWiped))
	require.Zero(t, h.Mark(history.Start))
	require.Zero(t, h.Mark(99))
}

// Marks must be small, because a history can hold a million of them.
func TestAMarkIsSmall(t *testing.T) {
	t.Parallel()
	size := reflect.TypeFor[history.Mark]().Size()
	t.Logf("a mark takes %d bytes", size)
	require.LessOrEqual(t, size, uintptr(96))
}
