package core_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/tools/suite"
)

// calls returns the attempts that clients sent, in order.
func (w *world) calls() []core.ClientSent { return coretest.Of[core.ClientSent](w.Effects) }

// ended returns the operations that have ended, in order.
func (w *world) ended() []core.ClientDone { return coretest.Of[core.ClientDone](w.Effects) }

// writer returns the options of a client that only writes.
func writer(operations int) core.ClientOptions {
	o := busy(operations)
	o.Reads = 0
	return o
}

func allDone(w *world) bool {
	for _, cl := range w.C.Clients() {
		if _, more := cl.Due(); more {
			return false
		}
	}
	return true
}

func TestClientsWriteAndReadUntilTheyAreDone(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, latency(10_000, 20_000))
	w.Do(core.AddClients{Count: 3, Options: busy(20)})
	w.RunUntil(func() bool { return allDone(w) })
	require.Len(t, w.ended(), 60)
	reads := 0
	for _, done := range w.ended() {
		require.Equal(t, core.Answered, done.Result.Outcome, "%+v", done)
	}
	for _, sent := range w.calls() {
		if sent.Read {
			reads++
		} else {
			require.True(t, strings.HasPrefix(sent.Request, "@"+sent.Client.String()+"/"))
		}
	}
	require.Greater(t, reads, 10)
	require.Less(t, reads, 40)
	w.requireRefused(core.ClientAct{Client: 1}, "client 1: c1 has done all its operations")
}

func TestClientThatHearsNothingTriesAgainElsewhereWithTheSameSequence(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, latency(10_000, 20_000))
	w.Do(core.AddClients{Count: 1, Options: writer(1)})
	w.Do(core.ClientAct{Client: 1})
	first := w.calls()[0]
	require.Equal(t, 1, first.Attempt)
	// Cut off the node that the client asked.
	w.Do(core.Partition{Groups: [][]core.NodeID{{first.Node}}})
	handle, waits := w.C.Clients()[0].Waiting()
	require.True(t, waits)
	require.Equal(t, first.Handle, handle)
	due, more := w.C.Clients()[0].Due()
	require.True(t, more)
	require.Equal(t, w.C.Now()+500*core.Millisecond, due)

	w.RunUntil(func() bool { return w.C.Now() >= due })
	require.Len(t, w.calls(), 1)
	w.RunUntil(func() bool { return len(w.calls()) == 2 })
	require.Less(t, due, w.C.Now(), "nobody told it before")
	second := w.calls()[1]
	require.Equal(t, 2, second.Attempt)
	require.Equal(t, first.Request, second.Request)
	require.Equal(t, first.Op, second.Op)
	require.NotEqual(t, first.Node, second.Node)

	w.RunUntil(func() bool { return allDone(w) })
	require.Equal(t, core.Answered, w.ended()[0].Result.Outcome)
	w.Do(core.Heal{})
	w.RunFor(2000 * core.Millisecond)
	// The write took effect once, however many attempts reached the log.
	for id := range core.NodeID(3) {
		require.Equal(t, machineBytes(t, w.Node(1)), machineBytes(t, w.Node(id+1)))
	}
}

func TestRequestToANodeThatIsDownIsRefusedAndTriedElsewhere(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, latency(10_000, 20_000))
	w.Do(core.AddClients{Count: 1, Options: writer(1)})
	target := core.NodeID(0)
	for id := range core.NodeID(3) {
		// The target is drawn, so find it in a separate run.
		target = id + 1
		again := ledWorld(t, 3, latency(10_000, 20_000))
		again.Do(core.AddClients{Count: 1, Options: writer(1)})
		again.Do(core.ClientAct{Client: 1})
		if again.calls()[0].Node == target {
			break
		}
	}
	w.Do(core.Crash{Node: target})
	effects := w.Do(core.ClientAct{Client: 1})
	require.Equal(t, []core.EffectKind{core.KindClientSent}, kinds(effects))
	require.Zero(t, w.calls()[0].Handle)
	_, waits := w.C.Clients()[0].Waiting()
	require.False(t, waits)
	w.RunUntil(func() bool { return allDone(w) })
	require.NotEqual(t, target, w.calls()[1].Node)
	require.Equal(t, core.Answered, w.ended()[0].Result.Outcome)
}

func TestPausedNodeLetsAClientWait(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1)
	w.Do(core.AddClients{Count: 1, Options: writer(1)})
	w.Do(core.Pause{Node: 1})
	w.Do(core.ClientAct{Client: 1})
	handle, waits := w.C.Clients()[0].Waiting()
	require.True(t, waits)
	require.Equal(t, core.HandleID{Node: 1}, handle)
	w.Do(core.Resume{Node: 1})
	w.RunUntil(func() bool { return allDone(w) })
	require.Len(t, w.calls(), 2, "nobody took the first one")
	require.Equal(t, core.Answered, w.ended()[0].Result.Outcome)
}

// A follower is not told that the leader dropped a forwarded request, so it cannot tell
// its client.
func TestClientDoesNotHearThatTheLeaderDroppedItsRequest(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.AddClients{Count: 1, Options: writer(1)})
	w.Do(core.ClientAct{Client: 1})
	asked, _ := w.C.Clients()[0].Waiting()
	require.NotEqual(t, core.NodeID(1), asked.Node, "the client asks a follower")
	w.Do(core.Ready{Node: asked.Node})
	w.Do(core.TransferLeader{Node: 1, To: 2})
	due, _ := w.C.Clients()[0].Due()
	w.Do(core.Deliver{Msg: w.messageOf(raftpb.MsgProp).ID})
	require.Equal(t, "in doubt: the leader dropped the proposal", w.Node(asked.Node).Asked().Result().String())
	still, waits := w.C.Clients()[0].Waiting()
	require.True(t, waits)
	require.Equal(t, asked, still)
	later, _ := w.C.Clients()[0].Due()
	require.Equal(t, due, later)
}

func TestClientGivesUp(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		read core.Permille
		// lose keeps requests from being answered. Without a leader, no node takes them.
		// Without a majority, the leader takes them but cannot commit them.
		lose    func(*world)
		outcome core.Outcome
	}{
		{"a write that nobody took", 0, func(w *world) { w.Do(core.Crash{Node: 1}); w.Do(core.ForgetLeader{Node: 2}) }, core.Refused},
		{"a write that a leader took", 0, func(w *world) { w.Do(core.Crash{Node: 2}) }, core.InDoubt},
		{"a read without an answer", 1000, func(w *world) { w.Do(core.Crash{Node: 2}) }, core.Refused},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 2, latency(10_000, 20_000))
			row.lose(w)
			options := busy(1)
			options.Reads, options.Attempts, options.Timeout = row.read, 3, 30*core.Millisecond
			w.Do(core.AddClients{Count: 1, Options: options})
			w.RunUntil(func() bool { return allDone(w) })
			require.Len(t, w.calls(), 3)
			require.Equal(t, row.outcome, w.ended()[0].Result.Outcome, w.ended()[0].Result)
			for n := range w.Node(1).Waiting() {
				require.Fail(t, "somebody still waits", n.ID)
			}
		})
	}
}

// A request whose answer was lost takes effect only once, although the client sends it
// again (Raft dissertation §6.3).
func TestRetryOfWhatWasCommittedIsAnsweredFromTheSession(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, latency(10_000, 20_000))
	options := writer(1)
	options.Timeout = 25 * core.Millisecond // less than a round trip
	w.Do(core.AddClients{Count: 1, Options: options})
	w.RunUntil(func() bool { return allDone(w) })
	w.RunFor(1000 * core.Millisecond)
	applied := 0
	for _, fx := range coretest.Of[core.Applied](w.Effects) {
		if fx.Node == 1 && len(fx.Entry.GetData()) > 0 {
			applied++
		}
	}
	require.Greater(t, applied, 1, "it stands in the log more than once")
	answers := map[core.Response]bool{}
	for _, fx := range coretest.Of[core.Applied](w.Effects) {
		if fx.Node == 1 && len(fx.Entry.GetData()) > 0 {
			answers[fx.Response] = true
		}
	}
	require.Len(t, answers, 1)
}

func TestClientsDrawTheSameInEveryRunAndDifferFromOneAnother(t *testing.T) {
	t.Parallel()
	run := func(s uint64) []core.ClientSent {
		w := ledWorld(t, 3, seed(s))
		w.Do(core.AddClients{Count: 2, Options: busy(10)})
		w.RunUntil(func() bool { return allDone(w) })
		return w.calls()
	}
	require.Equal(t, run(1), run(1))
	require.NotEqual(t, run(1), run(2))
	commands := map[string]bool{}
	for _, sent := range run(1) {
		if _, command, isWrite := strings.Cut(sent.Request, " "); isWrite {
			commands[strings.Fields(command)[0]] = true
		}
	}
	require.Subset(t, []string{"set", "append", "delete", "get", "cas"}, keys(commands))
	require.Greater(t, len(commands), 2)
}

func keys(set map[string]bool) []string {
	var list []string
	for k := range set {
		list = append(list, k)
	}
	return list
}

// Every operation ends exactly once, whatever happens.
func TestEveryOperationEndsOnce(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		w := newWorld(t, 3, someOptions(t)...)
		if rapid.Bool().Draw(t, "no answers to reads") {
			w.Lose = ofType(raftpb.MsgReadIndexResp)
		}
		options := busy(5)
		options.Attempts, options.Timeout = 4, 100*core.Millisecond
		w.Do(core.AddClients{Count: 2, Options: options})
		for _, choice := range rapid.SliceOfN(rapid.Uint64(), 0, 60).Draw(t, "choices") {
			w.chaos(choice)
		}
		end := func() bool { return len(w.ended()) >= 10 }
		w.StepUntil(end, func() {
			if !w.Next() {
				w.Do(core.Wait{Until: w.C.Now() + core.Millisecond})
			}
			// Clients that chaos added may never finish.
			require.Less(t, w.C.Now(), 3600_000*core.Millisecond)
		})
		ended := map[[2]uint32]bool{}
		for _, done := range w.ended() {
			op := [2]uint32{uint32(done.Client), done.Op}
			require.False(t, ended[op], "%v", op)
			ended[op] = true
		}
	})
}

func TestClientOptionsAllowTheirLimitsAndNoMore(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		set       func(*core.ClientOptions, int)
		low, high int
	}{
		"operations": {func(o *core.ClientOptions, v int) { o.Operations = v }, 0, core.OperationsMax},
		"think":      {func(o *core.ClientOptions, v int) { o.Think = core.Time(v) }, 0, int(core.DelayMax)},
		"timeout":    {func(o *core.ClientOptions, v int) { o.Timeout = core.Time(v) }, int(core.Millisecond), int(core.DelayMax)},
		"attempts":   {func(o *core.ClientOptions, v int) { o.Attempts = v }, 1, core.AttemptsMax},
		"keys":       {func(o *core.ClientOptions, v int) { o.Keys = v }, 1, core.ClientKeysMax},
		"reads":      {func(o *core.ClientOptions, v int) { o.Reads = core.Permille(v) }, 0, 1000},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			validate := func(v int) error {
				o := core.DefaultClient()
				row.set(&o, v)
				return o.Validate()
			}
			require.NoError(t, validate(row.low))
			require.NoError(t, validate(row.high))
			require.ErrorContains(t, validate(row.low-1), name)
			require.ErrorContains(t, validate(row.high+1), name)
		})
	}
}

func TestAllClientsTogetherHaveALimit(t *testing.T) {
	t.Parallel()
	w := led3(t)
	w.Do(core.AddClients{Count: 1, Options: core.DefaultClient()})
	_, err := w.C.Do(core.AddClients{Count: core.ClientsMax, Options: core.DefaultClient()})
	require.ErrorIs(t, err, core.ErrLimit)
	w.Do(core.AddClients{Count: core.ClientsMax - 1, Options: core.DefaultClient()})
}

// An unanswered read has no effect, so only a write is in doubt.
func TestWhatAClientConcludesFromATimeout(t *testing.T) {
	t.Parallel()
	for reads, want := range map[core.Permille]core.Outcome{0: core.InDoubt, 1000: core.Refused} {
		w := ledWorld(t, 3)
		options := core.DefaultClient()
		options.Attempts, options.Reads, options.Timeout = 1, reads, core.Millisecond
		w.Do(core.AddClients{Count: 1, Options: options})
		w.Do(core.ClientAct{Client: 1})
		done := coretest.Of[core.ClientDone](w.Do(core.ClientAct{Client: 1}))
		require.Len(t, done, 1)
		require.Equal(t, want, done[0].Result.Outcome)
	}
}
