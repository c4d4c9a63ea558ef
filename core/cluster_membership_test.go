package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

func voters(list ...core.NodeID) core.Membership { return core.Membership{Voters: list} }

// memberships returns the current configuration of each node.
func (w *world) memberships() []string {
	var list []string
	for _, n := range w.C.Nodes() {
		list = append(list, n.Membership().String())
	}
	return list
}

func same(text string, n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = text
	}
	return list
}

// Raft paper §6; dissertation §4.
func TestMembershipChangesTakeEffectOnEveryNode(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		changes []string
		want    string
	}{
		{"add a voter", []string{"v4"}, "voters 1 2 3 4"},
		{"add a learner", []string{"l4"}, "voters 1 2 3 learners 4"},
		{"promote a learner", []string{"l4", "v4"}, "voters 1 2 3 4"},
		{"demote a voter", []string{"v4", "l4"}, "voters 1 2 3 learners 4"},
		{"add and remove one by one", []string{"v4", "l4", "r3", "v3"}, "voters 1 2 3 learners 4"},
		{"replace a voter at once", []string{"l4", "v4 r3", "v3"}, "voters 1 2 3 4"},
		{"update changes nothing", []string{"v4", "u4"}, "voters 1 2 3 4"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3)
			w.Do(core.AddNodes{Count: 1})
			for _, change := range row.changes {
				h := w.change(1, change)
				w.Settle()
				w.beat()
				w.beat()
				require.Equal(t, "answered ok", w.Result(h), change)
			}
			require.Equal(t, same(row.want, 4), w.memberships())
			changed := map[core.NodeID]string{}
			for _, fx := range coretest.Of[core.MembershipChanged](w.Effects) {
				changed[fx.Node] = fx.Membership.String()
			}
			require.Equal(t, map[core.NodeID]string{1: row.want, 2: row.want, 3: row.want, 4: row.want}, changed)
		})
	}
}

func TestV1ChangeCarriesTheAddress(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1)
	w.Do(core.AddNodes{Count: 1})
	change := core.ConfChange{Changes: "v2", V1: true, Node: core.BasicNode{Addr: "room 5"}}
	w.Do(core.ProposeConfChange{Node: 1, Change: change})
	w.Settle()
	e, err := core.LogEntryOf(diskLog(t, w.Node(1))[1])
	require.NoError(t, err)
	require.Equal(t, core.EntryConfChange, e.Kind)
	back, err := core.ConfChangeOf(e)
	require.NoError(t, err)
	require.Equal(t, change, back)
	require.True(t, voters(1, 2).Equal(w.Node(1).Membership()))
}

func TestExplicitJointConfigurationLastsUntilItIsLeft(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.AddNodes{Count: 1})
	h := w.Ask(1, core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "v4 r3", Transition: core.TransitionExplicit}})
	w.Settle()
	w.beat()
	require.Equal(t, "answered ok", w.Result(h))
	require.Equal(t, same("voters 1 2 4 outgoing 1 2 3", 4), w.memberships())
	require.True(t, w.Node(1).Membership().Joint())

	refused := w.change(1, "v3")
	w.Settle()
	require.Equal(t, "refused: raft refused the configuration change", w.Result(refused))

	left := w.change(1, "")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(left))
	require.Equal(t, "voters 1 2 4", w.Node(1).Membership().String())
	require.Equal(t, "voters 1 2 4", w.Node(4).Membership().String())
}

func TestImplicitJointConfigurationIsLeftByTheLeader(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.AddNodes{Count: 1})
	w.Ask(1, core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "v4 l3", Transition: core.TransitionImplicit}})
	w.Settle()
	w.beat()
	var seen []string
	for _, fx := range coretest.Of[core.MembershipChanged](w.Effects) {
		if fx.Node == 1 {
			seen = append(seen, fx.Membership.String())
		}
	}
	require.Equal(t, []string{
		"voters 1 2 4 outgoing 1 2 3 learners-next 3 auto-leave",
		"voters 1 2 4 learners 3",
	}, seen)
}

// A joint decision needs both majorities (Raft paper §6).
func TestJointCommitNeedsBothMajorities(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.AddNodes{Count: 2})
	w.Ask(1, core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "v4 v5 r2 r3", Transition: core.TransitionExplicit}})
	w.Settle()
	w.beat()
	require.Equal(t, "voters 1 4 5 outgoing 1 2 3", w.Node(1).Membership().String())
	w.Cut[2], w.Cut[3] = true, true
	h := w.Propose(1, "set x 5")
	w.Settle()
	w.beat()
	require.Equal(t, "pending", w.Result(h), "1 4 5 are a majority of the new voters only")
	delete(w.Cut, 2)
	w.beat()
	require.Equal(t, "answered ok", w.Result(h))
}

// raft.raft.pendingConfIndex allows one change at a time.
func TestSecondChangeAtOnceIsRefused(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.AddNodes{Count: 2})
	first, second := w.change(1, "v4"), w.change(1, "v5")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(first))
	require.Equal(t, "refused: raft refused the configuration change", w.Result(second))
	require.Equal(t, "voters 1 2 3 4", w.Node(1).Membership().String())
}

func TestLeavingWithoutAJointConfigurationIsRefused(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.change(2, "")
	w.Settle()
	w.beat()
	require.Equal(t, "refused: raft refused the configuration change", w.Result(h))
}

func TestSingleNodeClusterDoesAllAlone(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.RunUntil(w.lead)
	write := w.Propose(1, "set x 5")
	w.Settle()
	read := w.Read(1, "x")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(write))
	require.Equal(t, "answered 5", w.Result(read))
	require.Empty(t, w.sent)
}

func TestLearnerReceivesTheLogAndDoesNotCount(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t, latency(0, 0))
	w.Do(core.AddNodes{Count: 3, Voters: coretest.IDs(2), Learners: []core.NodeID{3}})
	w.Elect(1)
	w.Cut[2] = true
	h := w.Propose(1, "set x 5")
	w.Settle()
	require.Equal(t, "pending", w.Result(h))
	delete(w.Cut, 2)
	w.beat()
	require.Equal(t, "answered ok", w.Result(h))
	w.beat()
	w.requireValue("x", "5", 1, 2, 3)
}

// raft.Config.StepDownOnRemoval.
func TestLeaderThatRemovesItself(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		options []option
		leads   bool
	}{
		{"stays leader by default", nil, true},
		{"steps down if told to", []option{with(func(o *core.Options) { o.StepDownOnRemoval = true })}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3, row.options...)
			w.change(1, "r1")
			w.Settle()
			require.Equal(t, "voters 2 3", w.Node(1).Membership().String())
			require.Equal(t, row.leads, w.Node(1).IsLeader())
			require.Equal(t, "refused: raft dropped the proposal", w.Result(w.Propose(1, "set x 5")))
		})
	}
}

// raft refuses messages from nodes that it does not know any more, and MessageRefused
// shows it.
func TestResponseFromARemovedNodeIsRefused(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Do(core.Ready{Node: 1})
	w.Do(core.Deliver{Msg: w.Message(func(m *core.Message) bool { return m.To() == 3 }).ID})
	w.Do(core.Ready{Node: 3})
	late := w.Message(func(m *core.Message) bool { return m.From() == 3 })
	w.Do(core.Drop{Msg: w.Message(func(m *core.Message) bool { return m.To() == 2 }).ID})
	w.Cut[3] = true
	w.change(1, "r3")
	w.StepUntil(func() bool { return w.Node(1).Membership().String() == "voters 1 2" }, func() {
		w.Finish()
		w.Deliver(w.Message(func(m *core.Message) bool { return m != late }))
	})
	effects := w.Do(core.Deliver{Msg: late.ID})
	require.Len(t, coretest.Of[core.MessageRefused](effects), 1)
	require.ErrorContains(t, coretest.Of[core.MessageRefused](effects)[0].Err, "cannot step as peer not found")
}
