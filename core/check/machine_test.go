package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/fsm"
)

var (
	five  = core.Response{Status: fsm.StatusValue, Value: "5"}
	none  = core.Response{Status: fsm.StatusNotFound}
	stale = core.Response{Status: fsm.StatusError, Value: "stale"}
)

func TestStateMachineSafety(t *testing.T) {
	t.Parallel()
	requireRows(t, []row{
		{
			"entries of two terms applied at one index",
			[]core.Effects{{applied(1, entry(1, 1, "a"))}, {applied(2, entry(2, 1, "a"))}},
			check.StateMachineSafety, 3, []core.NodeID{1, 2},
			"S2 applies entry 1 (term 2), but S1 applied an entry from term 1 at that index.",
		},
		{
			"entries with other data applied at one index",
			[]core.Effects{{applied(1, entry(1, 1, "a")), applied(2, entry(1, 1, "b"))}},
			check.StateMachineSafety, 2, []core.NodeID{1, 2},
			"S2 applies entry 1 (term 1), but S1 applied a different entry from the same term at that index.",
		},
		{
			"another entry after a restart",
			[]core.Effects{{applied(1, entry(1, 1, "a"))}, {core.NodeRestarted{Node: 1}}, {applied(1, entry(2, 1, "b"))}},
			check.StateMachineSafety, 4, []core.NodeID{1},
			"S1 applies entry 1 (term 2), but S1 applied an entry from term 1 at that index.",
		},
		{
			"a snapshot of another entry",
			[]core.Effects{{applied(1, entry(1, 1, "a"))}, {installed(2, 2, 1)}},
			check.StateMachineSafety, 3, []core.NodeID{1, 2},
			"S2 installs a snapshot up to entry 1 (term 2), but S1 applied an entry from term 1 at that index.",
		},
		{name: "the same entry applied by two machines", events: []core.Effects{{applied(1, entry(1, 1, "a"))}, {applied(2, entry(1, 1, "a"))}}},
		{name: "a snapshot of the entry", events: []core.Effects{{applied(1, entry(1, 1, "a"))}, {installed(2, 1, 1)}}},
	})
}

func TestExactlyOnceOnAMachine(t *testing.T) {
	t.Parallel()
	refused := func(e *raftpb.Entry) core.Effect {
		return core.Applied{Node: 1, Entry: e, Err: fsm.ErrAlreadyApplied}
	}
	requireRows(t, []row{
		{
			"an entry applied again",
			[]core.Effects{{applied(1, entry(1, 1, "a")), applied(1, entry(1, 2, "b"))}, {applied(1, entry(1, 1, "a"))}},
			check.ExactlyOnce, 3, []core.NodeID{1},
			"S1 applies entry 1 (term 1), though its state machine has already applied everything up to index 2.",
		},
		{
			"an entry left out",
			[]core.Effects{{applied(1, entry(1, 1, "a")), applied(1, entry(1, 3, "b"))}},
			check.ExactlyOnce, 2, []core.NodeID{1},
			"S1 applies entry 3 (term 1), though its state machine has only applied entries up to index 1.",
		},
		{
			"an entry that the machine had when it restarted",
			[]core.Effects{{core.NodeRestarted{Node: 1, Applied: 4}}, {applied(1, entry(1, 4, "a"))}},
			check.ExactlyOnce, 3, []core.NodeID{1},
			"S1 applies entry 4 (term 1), though its state machine has already applied everything up to index 4.",
		},
		{
			"an entry that a snapshot covers",
			[]core.Effects{{installed(1, 1, 4)}, {applied(1, entry(1, 4, "a"))}},
			check.ExactlyOnce, 3, []core.NodeID{1},
			"S1 applies entry 4 (term 1), though its state machine has already applied everything up to index 4.",
		},
		{name: "an entry that the machine refuses", events: []core.Effects{{applied(1, entry(1, 1, "a"))}, {refused(entry(1, 1, "a"))}}},
		{name: "an entry applied anew after a restart", events: []core.Effects{{applied(1, entry(1, 1, "a"))}, {core.NodeRestarted{Node: 1}}, {applied(1, entry(1, 1, "a"))}}},
		{name: "the entry after a restart with a durable machine", events: []core.Effects{{core.NodeRestarted{Node: 1, Applied: 4}}, {applied(1, entry(1, 5, "a"))}}},
		{name: "the entry after a snapshot", events: []core.Effects{{installed(1, 1, 4)}, {applied(1, entry(1, 5, "a"))}}},
	})
}

func TestExactlyOnceAcrossMachines(t *testing.T) {
	t.Parallel()
	requireRows(t, []row{
		{
			"two answers to one entry",
			[]core.Effects{{answered(1, entry(1, 1, "get x"), five)}, {answered(2, entry(1, 1, "get x"), none)}},
			check.ExactlyOnce, 3, []core.NodeID{1, 2},
			`S2 answers entry 1 (term 1) with "not found"; S1 answered it with "5".`,
		},
		{
			"two answers to one entry, the first machine of all having refused it",
			[]core.Effects{
				{core.Applied{Node: 3, Entry: entry(1, 1, "get x"), Err: fsm.ErrAlreadyApplied}},
				{answered(1, entry(1, 1, "get x"), five)}, {answered(2, entry(1, 1, "get x"), none)},
			},
			check.ExactlyOnce, 4, []core.NodeID{1, 2},
			`S2 answers entry 1 (term 1) with "not found"; S1 answered it with "5".`,
		},
		{
			"two answers to one request, a machine having refused the first",
			[]core.Effects{
				{core.Applied{Node: 3, Entry: entry(1, 1, "@a/1 get x"), Err: fsm.ErrAlreadyApplied}},
				{answered(1, entry(1, 1, "@a/1 get x"), five)}, {answered(1, entry(1, 2, "@a/1 get x"), none)},
			},
			check.ExactlyOnce, 4, []core.NodeID{1},
			`S1 answers entry 2 (term 1), which is @a/1 again, with "not found"; as entry 1 (term 1) it was answered with "5".`,
		},
		{
			"two answers to one request",
			[]core.Effects{{answered(1, entry(1, 1, "@a/1 get x"), five)}, {answered(1, entry(1, 2, "@a/1 get x"), none)}},
			check.ExactlyOnce, 3, []core.NodeID{1},
			`S1 answers entry 2 (term 1), which is @a/1 again, with "not found"; as entry 1 (term 1) it was answered with "5".`,
		},
		{
			"a stale request carried out",
			[]core.Effects{{answered(1, entry(1, 1, "@a/2 get x"), five)}, {answered(1, entry(1, 2, "@a/1 get x"), five)}},
			check.ExactlyOnce, 3, []core.NodeID{1},
			`S1 answers entry 2 (term 1), which is the stale @a/1, with "5", though entry 1 (term 1) was @a/2.`,
		},
		{
			"a retry refused",
			[]core.Effects{{answered(1, entry(1, 1, "@a/1 get x"), five)}, {answered(1, entry(1, 2, "@a/1 get x"), fsm.Response{Status: fsm.StatusError, Value: "no"})}},
			check.ExactlyOnce, 3, []core.NodeID{1},
			`S1 answers entry 2 (term 1), which is @a/1 again, with "error: no"; as entry 1 (term 1) it was answered with "5".`,
		},
		{name: "a reused number refused", events: []core.Effects{{answered(1, entry(1, 1, "@a/1 get x"), five), answered(1, entry(1, 2, "@a/1 get y"), stale)}}},
		{name: "one answer by two", events: []core.Effects{{answered(1, entry(1, 1, "@a/1 get x"), five)}, {answered(2, entry(1, 1, "@a/1 get x"), five)}}},
		{name: "one answer to one request twice", events: []core.Effects{{answered(1, entry(1, 1, "@a/1 get x"), five), answered(1, entry(1, 2, "@a/1 get x"), five)}}},
		{name: "a stale request refused", events: []core.Effects{{answered(1, entry(1, 1, "@a/2 get x"), five), answered(1, entry(1, 2, "@a/1 get x"), stale)}}},
		{name: "the requests of two clients", events: []core.Effects{{answered(1, entry(1, 1, "@a/1 get x"), five), answered(1, entry(1, 2, "@b/1 get x"), none)}}},
		{name: "two requests without a session", events: []core.Effects{{answered(1, entry(1, 1, "get x"), five), answered(1, entry(1, 2, "get x"), none)}}},
		{name: "a session that no machine can read", events: []core.Effects{{answered(1, entry(1, 1, "@a"), stale), answered(1, entry(1, 2, "@a/x get x"), stale)}}},
		{name: "a request that no machine can read, then one", events: []core.Effects{{answered(1, entry(1, 1, "@a/1 \x01"), stale), answered(1, entry(1, 2, "@a/1 get x"), five)}}},
	})
}

// If a node restarts with a durable machine and sets raft.Config.Applied too
// low, it gets entries again.
func TestExactlyOnceOnAMachineThatOutlivesACrash(t *testing.T) {
	t.Parallel()
	b := newBroken(t, 3)
	b.Elect(1)
	b.Do(core.Propose{Node: 1, Request: "set x 5"})
	b.Settle()
	b.shows(core.NodeRestarted{Node: 1, Applied: 0}, answered(1, entry(1, 1, ""), core.Response{}))
	require.Empty(t, b.checker.Violations(), "a no-op does nothing to the machine")
	b.shows(applied(1, entry(1, 2, "set x 5")))
	require.Equal(t, []string{"Exactly Once: S1 applies entry 2 (term 1), though its state machine has already applied everything up to index 2."}, b.firsts())
}

func TestAMachineThatFailsBreaksExactlyOnce(t *testing.T) {
	t.Parallel()
	for method, reason := range map[core.MachineMethod]string{
		core.MachineApply:    "S2 cannot apply entry 5 (term 3): full.",
		core.MachineRestore:  "S2 cannot restore the snapshot up to entry 5 (term 3): full.",
		core.MachineSnapshot: "",
	} {
		var want []check.Violation
		if reason != "" {
			want = []check.Violation{{Property: check.ExactlyOnce, Event: 2, Nodes: []core.NodeID{2}, Reason: reason, Stack: "main.go:7"}}
		}
		failure := &core.MachineFailure{Method: method, Entry: core.LogID{Term: 3, Index: 5}, Stack: "main.go:7"}
		require.Equal(t, want, observed(t, core.Effects{core.NodePanicked{Node: 2, Reason: "full", Machine: failure}}).Violations())
	}
}

func TestEntriesAndSessionsAreComparedExactly(t *testing.T) {
	t.Parallel()
	refusal := core.Response{Status: fsm.StatusError}
	requireRows(t, []row{
		{
			"an entry of another type",
			[]core.Effects{{applied(1, entry(1, 1, "x")), applied(2, change(1, 1))}},
			check.StateMachineSafety, 2, []core.NodeID{1, 2},
			"S2 applies entry 1 (term 1), but S1 applied a different entry from the same term at that index.",
		},
		{
			"an empty entry twice",
			[]core.Effects{{applied(1, entry(1, 1, "")), applied(1, entry(1, 1, ""))}},
			check.ExactlyOnce, 2, []core.NodeID{1},
			"S1 applies entry 1 (term 1), though its state machine has already applied everything up to index 1.",
		},
		{
			"the second of three terms at an index",
			[]core.Effects{{wrote(1, entry(1, 1, "a")), wrote(2, entry(2, 1, "b")), wrote(3, entry(3, 1, "c")), wrote(4, entry(2, 1, "d"))}},
			check.LogMatching, 2, []core.NodeID{2, 4},
			"S4 writes entry 1 (term 2), but S2 wrote a different entry with that index and term.",
		},
		{name: "a request that only looks like a session", events: []core.Effects{{answered(1, entry(1, 1, "xa/1 get x"), five), answered(1, entry(1, 2, "xa/1 get x"), none)}}},
		{name: "a session without a number", events: []core.Effects{{answered(1, entry(1, 1, "@a get x"), five)}}},
		{name: "a malformed request uses no number", events: []core.Effects{{answered(1, entry(1, 1, "@a/1 "), refusal), answered(1, entry(1, 2, "@a/1 get x"), five)}}},
	})
}
