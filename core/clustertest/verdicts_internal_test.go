package clustertest

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// picky rejects every write, and panics if it is asked for any key but a.
type picky struct{ counter }

func (p *picky) Apply(index uint64, request []byte) (fsm.Response, error) {
	p.applied = index
	if strings.Contains(string(request), "get ") {
		return fsm.Response{Status: fsm.StatusNotFound}, nil
	}
	return fsm.Response{Status: fsm.StatusError, Value: "no"}, nil
}

func (p *picky) Get(key string) (string, bool) {
	if key != "a" {
		panic("unknown key")
	}
	return "p", true
}

func newPicky() fsm.StateMachine   { return &picky{} }
func newCounter() fsm.StateMachine { return &counter{} }

func TestWrongMachinesFail(t *testing.T) {
	t.Parallel()
	zero := func() any { return 0 }
	allow := func(state, _, _ any) (bool, any) { return true, state }
	refuse := func(_ context.Context, state, _, _ any) (bool, any) { return false, state }
	forgetful := Machine{
		New:   func() fsm.StateMachine { return &counter{bug: "forgets"} },
		State: func(m fsm.StateMachine) string { return fmt.Sprint(m.(*counter).count) },
	}
	bothSteps := porcupine.Model{Init: zero, Step: allow, StepContext: refuse}
	for pattern, row := range map[string]struct {
		machine  Machine
		commands string
	}{
		"Model has Step, but no Init":   {Machine{New: newCounter, Model: porcupine.Model{Step: allow}}, ""},
		"Model has Init, but no Step":   {Machine{New: newCounter, Model: porcupine.Model{Init: zero}}, ""},
		"violates Linearizability":      {Machine{New: newCounter, Model: bothSteps}, "propose 1 count"},
		"has the state":                 {forgetful, "propose 1 count"},
		"violates Exactly Once":         {Machine{New: newCounter, Retries: true}, "propose 1 @a/1 count;propose 1 @a/1 count"},
		"^expect.*needs a method Get":   {Machine{New: newCounter}, "expect not any.value(a) = p"},
		"^run.*needs a method Get":      {Machine{New: newCounter}, "run until not any.value(a) = p"},
		"(?s)S1.value.a. is p.*no link": {Machine{New: newPicky}, "expect not any.value(a) = p"},
		"(?s)in Get: unknown.*no link":  {Machine{New: newPicky}, "read 1 b"},
		"rejected every request":        {Machine{New: newPicky}, "add-clients 1 reads=0%;run for 1s"},
		"(?s)removed all voters.*#run":  {Machine{New: newCounter}, "propose-conf-change 1 r1"},
	} {
		requireFailure(t, pattern, func(t testing.TB) {
			c := NewOf(t, 1, row.machine)
			for command := range strings.SplitSeq(row.commands+";stabilize", ";") {
				c.Play(command)
			}
		})
	}
	c := NewOf(t, 1, Machine{New: newPicky})
	require.Equal(t, fsm.StatusError, c.Write(1, "invalid on purpose").Status)
	c.Play("expect S1.answer != ok")
}

func TestARepeatedRequestDoesNotSwitchOffTheModel(t *testing.T) {
	t.Parallel()
	model := porcupine.Model{
		Init: func() any { return 1 },
		Step: func(state, _, output any) (bool, any) { return state.(int) < 4, state.(int) + 1 },
	}
	requireFailure(t, "violates Linearizability", func(t testing.TB) {
		c := NewOf(t, 3, Machine{New: newCounter, Model: model})
		for _, request := range []string{"@a/1 count", "@a/1 count", "count", "count"} {
			c.Write(1, request)
		}
	})
}

func TestChecksThatEndEarlyFailTheTestThatAsksForThem(t *testing.T) {
	t.Parallel()
	requireFailure(t, "single steps ended early.*remove that option", func(t testing.TB) {
		New(t, 3, "check-steps=true", "break=vote-not-persisted")
	})
	requireFailure(t, "a new cluster was forced.*without Model and Retries", func(t testing.TB) {
		c := NewOf(t, 3, Machine{New: newCounter, Retries: true})
		c.Crash(1)
		c.Play("force-new-cluster 1")
	})
}

func TestLinksMayBeThatWayAlready(t *testing.T) {
	t.Parallel()
	c := New(t, 3)
	c.Heal()
	c.Partition(1)
	c.Partition(1)
	require.NotEqual(t, core.NodeID(1), c.WaitForLeader())
	requireFailure(t, "^heal: there is no cut link", func(t testing.TB) { New(t, 3).Play("heal") })
	requireFailure(t, "there is no S4", func(t testing.TB) { New(t, 3).Partition(4) })
}

func TestWaitForLeaderWaitsOutAHandOver(t *testing.T) {
	t.Parallel()
	c := New(t, 3)
	c.Play("transfer-leadership from=1 to=2")
	require.Equal(t, core.NodeID(2), c.WaitForLeader())
	c.Write(2, "set x 1")
}

func TestWaitForLeaderWaitsForEveryVoterInReach(t *testing.T) {
	t.Parallel()
	c := New(t, 3)
	c.Crash(3)
	c.Restart(3)
	leader := c.WaitForLeader()
	require.Equal(t, leader, c.Node(3).State().Leader)
}

func TestWaitingGrowsWithTheElectionTimeout(t *testing.T) {
	t.Parallel()
	c := New(t, 3, "tick-us=100000 election-tick=10 heartbeat-tick=1 seed=2")
	c.Crash(1)
	c.WaitForLeader()
	require.Greater(t, c.cluster().Now(), baseWait)
	require.Equal(t, baseWait, New(t, 1).waitMax())
}

func TestARefusedWriteSaysWhy(t *testing.T) {
	t.Parallel()
	requireFailure(t, "refused.*S1 was removed but stays in office", func(t testing.TB) {
		c := New(t, 3)
		c.Play("propose-conf-change 1 r1")
		c.Play("stabilize")
		c.Write(c.WaitForLeader(), "set x 1")
	})
	requireFailure(t, "refused.*S1 is handing over to S2", func(t testing.TB) {
		c := New(t, 3)
		c.Play("transfer-leadership from=1 to=2")
		c.Write(1, "set x 1")
	})
}

func TestADirectCallIsNamedAsTheCause(t *testing.T) {
	t.Parallel()
	output := requireFailure(t, `direct call on c.Node\(1\)`, func(t testing.TB) {
		c := New(t, 3)
		_, _ = c.Node(1).Propose("set x 1")
		c.Play("stabilize")
		c.Read(1, "x")
	})
	require.NotRegexp(t, "violates|#run", output)
}

func TestOnlyTheFailedClusterReports(t *testing.T) {
	t.Parallel()
	output := requireFailure(t, "S2: follower", func(t testing.TB) {
		clusters := []*Cluster{New(t, 1), New(t, 2), New(t, 1)}
		clusters[1].Play("expect S1.term = 9")
	})
	require.Equal(t, 1, strings.Count(output, "The cluster at"))
}

func TestAPanicOfTheTestIsNoMissingViolation(t *testing.T) {
	t.Parallel()
	requireFailure(t, "(?s)^The cluster at.*panic: my own", func(t testing.TB) {
		New(t, 1).ExpectViolation(check.LogMatching)
		panic("my own")
	})
}

func TestADirectCallFailsEvenIfNothingElseDoes(t *testing.T) {
	t.Parallel()
	for _, next := range []string{"", "stabilize"} {
		output := requireFailure(t, `direct call on c.Node\(1\).* c.Do instead`, func(t testing.TB) {
			c := New(t, 3)
			_, _ = c.Node(1).Propose("set x 1")
			if next != "" {
				c.Play(next)
			}
		})
		require.Equal(t, 1, strings.Count(output, "direct call"))
	}
}

// stamped is a correct counter whose snapshots all differ.
type stamped struct {
	counter
	snapshots int
}

func (s *stamped) Snapshot() ([]byte, error) {
	s.snapshots++
	snapshot, err := s.counter.Snapshot()
	return append(snapshot, strings.Repeat(" ", s.snapshots)...), err
}

func TestSnapshotsThatDifferNeedState(t *testing.T) {
	t.Parallel()
	m := Machine{New: func() fsm.StateMachine { return &stamped{} }}
	test := func(t testing.TB) {
		c := NewOf(t, 3, m)
		c.Write(1, "count")
		c.Write(1, "count")
	}
	requireFailure(t, "set .*Machine.State", test)
	m.State = func(m fsm.StateMachine) string { return fmt.Sprint(m.(*stamped).count) }
	test(t)
}

// A durable state machine is ahead of its node after a restart.
func TestARestartedDurableMachineNeedsNoState(t *testing.T) {
	t.Parallel()
	c := NewOf(t, 3, Machine{New: newCounter}, "durable-machine=true")
	c.Write(1, "count")
	c.Write(1, "count")
	c.Crash(1)
	c.Restart(1)
	c.Write(c.WaitForLeader(), "count")
}

func TestExactlyOnceNeedsRetriesIfARequestIsRepeated(t *testing.T) {
	t.Parallel()
	requireFailure(t, `^expect violated\(Exactly Once\) < 1.*can't be checked: set .*Retries`, func(t testing.TB) {
		c := NewOf(t, 3, Machine{New: newCounter})
		c.Write(1, "@a/1 count")
		c.Play("expect violated(Exactly Once) = 0")
		c.Write(1, "@a/1 count")
		c.Play("expect violated(Exactly Once) < 1")
	})
}

func TestAnswersAfterAnExpectedViolationFailATestWithAModel(t *testing.T) {
	t.Parallel()
	model := porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, _ any) (bool, any) { return state.(int) == 0, 1 },
	}
	violate := func(t testing.TB) *Cluster {
		c := NewOf(t, 3, Machine{New: newCounter, Model: model})
		c.ExpectViolation(check.Linearizability)
		c.Write(1, "count")
		c.Write(2, "count") // S2 answers after the violation, which occurs on the leader.
		c.Play("stabilize")
		return c
	}
	const advice = "after a violation or a panic; end the test there"
	requireFailure(t, advice, func(t testing.TB) { violate(t).Write(1, "count") })
	requireFailure(t, advice, func(t testing.TB) {
		c := NewOf(t, 3, Machine{New: newPicky, Model: porcupine.Model{Init: model.Init, Step: func(s, _, _ any) (bool, any) { return true, s }}})
		c.ExpectPanic("unknown key")
		c.WaitUntil(c.Do(core.Read{Node: 2, Key: "b"}).Done)
		c.Read(1, "a")
	})
	violate(t)
}

func TestAnIntendedMalformedRequestIsSentWithPlay(t *testing.T) {
	t.Parallel()
	c := New(t, 3)
	c.Play("propose 1 sett")
	c.Play("stabilize")
	c.Play("expect S1.answer != ok")
}

func TestARejectionThatWriteHasReturnedPassesWithANote(t *testing.T) {
	t.Parallel()
	output, failed := suite.Rehearse(t, func(t testing.TB) {
		require.Equal(t, fsm.StatusError, NewOf(t, 3, Machine{New: newPicky}).Write(1, "bogus").Status)
	})
	require.False(t, failed, output)
	require.Contains(t, output, `note: the state machine rejected every request that could change it, such as "bogus"`)
}
