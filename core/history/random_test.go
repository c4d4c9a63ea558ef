package history_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/tracker"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/tools/suite"
)

// eventsMax is the maximum number of events in a random run.
const eventsMax = 400

// anyConfig draws a configuration.
func anyConfig(t *rapid.T) core.Config {
	config := core.Defaults()
	config.Seed = rapid.Uint64().Draw(t, "seed")
	o := &config.Options
	for _, option := range []struct {
		name string
		set  *bool
	}{
		{"async", &o.AsyncStorageWrites}, {"durable", &o.DurableMachine}, {"prevote", &o.PreVote},
		{"checkquorum", &o.CheckQuorum}, {"no forwarding", &o.DisableProposalForwarding},
		{"fresh snapshots", &o.FreshSnapshots}, {"queued responses", &o.QueueResponses},
	} {
		*option.set = rapid.Bool().Draw(t, option.name)
	}
	// Without it, a leader that removed itself keeps leading but accepts no
	// proposals (raft.Config.StepDownOnRemoval), so the cluster would be stuck.
	o.StepDownOnRemoval = true
	switch rapid.IntRange(0, 3).Draw(t, "flow") {
	case 1:
		o.MaxSizePerMsg, o.MaxCommittedSizePerReady, o.MaxInflightMsgs = 0, 1, 1
	case 2:
		o.MaxSizePerMsg, o.MaxInflightBytes, o.MaxUncommittedEntriesSize = 40, 80, 400
	}
	return config
}

// live is a run in progress, with what was observed so far.
type live struct {
	t     *rapid.T
	h     *history.History
	trace []byte // nil unless the run is traced
	seen  map[history.EventID]*view.Frame
	met   map[core.EffectKind]int // nil if not counted
	lone  bool                    // some node knew of only one voter
	few   bool                    // the membership changed, and had at most two voters before or after
	// answered counts the clients' answered operations.
	answered int
}

func newLive(t *rapid.T) *live {
	return newLiveOf(t, anyConfig(t), rapid.SampledFrom([]int{3, 3, 5, 3, 2, 4, 1}).Draw(t, "nodes"))
}

func newLiveOf(t *rapid.T, config core.Config, nodes int, options ...func(*live)) *live {
	h, err := history.New(config, func() core.Observer { return check.New() })
	require.NoError(t, err)
	l := &live{t: t, h: h, seen: map[history.EventID]*view.Frame{}}
	for _, option := range options {
		option(l)
	}
	voters := make([]core.NodeID, nodes)
	for i := range voters {
		voters[i] = core.NodeID(i + 1)
	}
	require.NoError(t, l.do(core.AddNodes{Count: nodes, Voters: voters}))
	return l
}

// replayable prepares a run for requireReplay: it records the trace, and makes checkpoints
// frequent. Both are slow.
func replayable(l *live) {
	l.trace = []byte{}
	l.h.SetStride(16)
}

// refusedWithoutTerm is a panic of the library that a torn write can cause if it
// is the node's first write: see core/testdata/play/play_term_not_written.txt.
const refusedWithoutTerm = "term should be set when sending MsgPreVoteResp"

// do does an event. Except for refusedWithoutTerm, which skips the test, it
// returns any panic of the library as an error.
func (l *live) do(e core.Event) error {
	effects, err := l.h.Do(e)
	if err != nil {
		return err
	}
	c := l.h.Cluster()
	for _, n := range c.Nodes() {
		m := n.Membership()
		l.lone = l.lone || len(m.Voters) == 1 || len(m.Outgoing) == 1
		formed := c.Nodes()[0].Formed()
		knows := len(m.Voters) > 0 // a node that has just joined knows no voters
		l.few = l.few || knows && !m.Equal(formed) && (len(m.Voters) <= 2 || m.Joint() && len(m.Outgoing) <= 2 || len(formed.Voters) <= 2)
	}
	if l.trace != nil {
		l.trace = core.AppendTrace(l.trace, c.Events(), c.Now(), e, effects)
	}
	for _, fx := range effects {
		if done, ok := fx.(core.ClientDone); ok && done.Result.Outcome == core.Answered {
			l.answered++
		}
		if l.met != nil {
			l.met[fx.Kind()]++
		}
		if panicked, ok := fx.(core.NodePanicked); ok {
			if panicked.Reason == refusedWithoutTerm {
				l.t.Skip(panicked.Reason)
			}
			return fmt.Errorf("%v panicked: %s", panicked.Node, panicked.Reason)
		}
	}
	return nil
}

func (l *live) checker() *check.Checker { return l.h.Observer().(*check.Checker) }

// requireSafe requires that every guarantee of Raft was kept. Reads are not
// checked if there was a lone voter: after a restart it may return old values,
// which is the library's behaviour (core/paper,
// TestLoneVoterAnswersAReadWithThePastAfterARestart).
func (l *live) requireSafe() {
	for _, v := range l.checker().Violations() {
		require.True(l.t, l.lone && v.Property == check.Linearizability, "%v", v)
	}
}

// requireConfigurations requires that raft uses the configuration that each node
// has applied.
func (l *live) requireConfigurations() {
	for _, n := range l.h.Cluster().Nodes() {
		appends, applies := n.Pending()
		if !n.Up() || len(appends)+len(applies) > 0 {
			continue
		}
		tracked := tracker.ProgressTracker{Config: n.RaftStatus().Config}
		want := n.Membership()
		want.AutoLeave = false // the library's status omits it
		got := core.MembershipOf(tracked.ConfState())
		require.True(l.t, want.Equal(got), "%v: raft has %v, the machine %v", n.ID(), got, want)
	}
}

// requireReplay requires that seeking to a place restores the frame seen there,
// and that replaying the whole run produces the same trace.
func (l *live) requireReplay() {
	require.Equal(l.t, string(l.trace), string(l.h.Trace()))
	end := l.h.At()
	for _, id := range slices.Backward(ordered(l.seen)) {
		require.NoError(l.t, l.h.Seek(id))
		require.Equal(l.t, l.seen[id], view.Capture(l.h.Cluster()), "event %d", id)
	}
	require.NoError(l.t, l.h.Seek(end))
}

func ordered(seen map[history.EventID]*view.Frame) []history.EventID {
	var ids []history.EventID
	for id := range seen {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return ids
}

// heal repairs everything: each voter that the cluster may know exists, is up,
// and can reach the others.
func (l *live) heal() {
	c := l.h.Cluster()
	var events []core.Event
	if missing := 6 - len(c.Nodes()); missing > 0 {
		events = append(events, core.AddNodes{Count: missing})
	}
	events = append(events, core.SetLink{Link: c.Config().Link})
	for _, m := range c.InFlight() {
		if m.Held {
			events = append(events, core.Release{Msg: m.ID})
		}
	}
	for _, n := range c.Nodes() {
		switch {
		case !n.Up():
			events = append(events, core.Restart{Node: n.ID()})
		case n.Paused():
			events = append(events, core.Resume{Node: n.ID()})
		}
		events = append(events, core.SetClock{Node: n.ID(), Speed: 1000}, core.SetDisk{Node: n.ID(), Speed: 1000})
	}
	for _, e := range events {
		require.NoError(l.t, l.do(e))
	}
	if err := l.do(core.Heal{}); err != nil {
		require.ErrorIs(l.t, err, core.ErrNothingNew)
	}
}

// requireProgress requires that all operations of new clients are answered within
// a minute of virtual time.
func (l *live) requireProgress(o schedule.Options) {
	options := patient(2)
	first := len(l.h.Cluster().Clients())
	require.NoError(l.t, l.do(core.AddClients{Count: 2, Options: options}))
	end := l.h.Cluster().Now() + 60_000*core.Millisecond
	answered := 0
	do := func(e core.Event) error {
		err := l.do(e)
		for _, fx := range l.h.Effects() {
			if done, ok := fx.(core.ClientDone); ok && int(done.Client) > first {
				require.Equal(l.t, core.Answered, done.Result.Outcome, "%v", done)
				answered++
			}
		}
		return err
	}
	const eventsMax = 200_000
	_, err := o.Run(l.h.Cluster(), do, func(c *core.Cluster) bool { return answered == 4 || c.Now() > end }, eventsMax)
	require.NoError(l.t, err)
	require.Equal(l.t, 4, answered, "within a minute")
}

// After any events in any order, a replay must produce the same run, and the cluster must
// make progress once everything is repaired. core/find does more such runs, and looks for
// broken guarantees of Raft.
func TestAnythingAtAll(t *testing.T) {
	t.Parallel()
	met := checkRandomRuns(t, suite.Sizes(1, 5, 21))
	if !suite.IsFull() {
		return // It takes more runs to see every kind of effect.
	}
	for _, kind := range core.EffectKinds() {
		switch kind {
		case core.KindNodePanicked, core.KindDiskWiped, core.KindDiskRestored, core.KindClusterForced, core.KindLogged, core.KindContractBroken, core.KindRuleIgnored:
			// These must not happen, cannot happen, or don't have to.
		case core.KindChangeCovered: // see TestSnapshotsOvertakeQueuedChanges
		case core.KindDistanceSet: // Random faults never move a node.
		case core.KindTimerAdvanced: // It needs an option that these runs lack.
		default:
			require.Positive(t, met[kind], "no run had an effect of kind %d", kind)
		}
	}
}

// checkRandomRuns does a number of runs for each of rapid's checks. It returns how often each kind of effect occurred.
func checkRandomRuns(t *testing.T, runs int) map[core.EffectKind]int {
	all, events, progressed := 0, 0, 0
	met := map[core.EffectKind]int{}
	suite.Check(t, func(t *rapid.T) {
		for range runs {
			w := find.World{
				Config:    anyConfig(t),
				Nodes:     rapid.SampledFrom([]int{3, 3, 5, 3, 2, 4, 1}).Draw(t, "nodes"),
				Events:    rapid.SampledFrom([]int{eventsMax, eventsMax / 2, eventsMax / 8}).Draw(t, "events"),
				Surprises: []uint64{rapid.SampledFrom([]uint64{20, 50, 8, 3, 1}).Draw(t, "one in")},
				Steady:    rapid.SampledFrom([]bool{true, true, false}).Draw(t, "the same voters throughout"),
			}
			var l *live
			all++
			require.NoError(t, w.Play(w.Config.Seed, func(r *find.Run) bool {
				if r.Cluster.Events() == 1 {
					// Not w.Config, because some runs have slower state machines.
					l = newLiveOf(t, r.Cluster.Config(), w.Nodes, replayable)
					l.met = met
					return true // newLiveOf has added the nodes
				}
				require.NoError(t, l.do(r.Event))
				events++
				if r.Cluster.Events()%61 == 0 || r.Cluster.Events() == w.Events/2 {
					l.seen[l.h.At()] = view.Capture(l.h.Cluster())
				}
				return true
			}))
			l.heal()
			// Two voters that change their membership can block each other
			// forever, as the library documents (package raft, "Membership
			// changes"): each may need the vote of a node that has already
			// applied more changes.
			if !l.few {
				l.requireProgress(schedule.Options{})
				progressed++
			}
			l.requireConfigurations()
			l.requireReplay()
		}
	})
	t.Logf("%d random events; %d of %d runs had to go on", events, progressed, all)
	if runs > 1 { // Too few runs would make the ratio vary.
		require.Greater(t, progressed, all*9/10)
	}
	require.Positive(t, progressed)
	require.Zero(t, met[core.KindContractBroken], "no break was configured")
	require.Zero(t, met[core.KindRuleIgnored], "no rule was switched off")
	return met
}

// The weather is bad for a few seconds while clients are at work. Once it clears,
// every client must get its answers.
func TestEveryWeather(t *testing.T) {
	t.Parallel()
	for hostility := schedule.Calm; hostility <= schedule.Cruel; hostility++ {
		t.Run(hostility.String(), func(t *testing.T) {
			suite.CheckCostly(t, func(t *rapid.T) {
				l := newLive(t)
				storm := core.Time(rapid.Int64Range(0, 4000).Draw(t, "ms")) * core.Millisecond
				o := schedule.Options{
					Weather:      schedule.Weather{Hostility: hostility, Seed: rapid.Uint64().Draw(t, "weather"), Until: storm},
					CompactAfter: core.Index(rapid.IntRange(0, 12).Draw(t, "compact after")),
				}
				require.NoError(t, l.do(core.AddClients{Count: 2, Options: patient(8)}))
				const eventsMax = 100_000
				_, err := o.Run(l.h.Cluster(), l.do, func(c *core.Cluster) bool { return c.Now() >= storm }, eventsMax)
				require.NoError(t, err)
				_, err = o.Run(l.h.Cluster(), l.do, done, eventsMax)
				require.NoError(t, err)
				require.Equal(t, 16, l.answered, "operations started in the storm must be answered, too")
				require.Less(t, l.h.Cluster().Now(), storm+60_000*core.Millisecond)
				l.requireProgress(o)
			})
		})
	}
}

// patient returns options for a client that never gives up.
func patient(operations int) core.ClientOptions {
	o := core.DefaultClient()
	o.Operations, o.Attempts = operations, core.AttemptsMax
	return o
}

// done reports whether all clients have finished their operations.
func done(c *core.Cluster) bool {
	for _, cl := range c.Clients() {
		if _, more := cl.Due(); more {
			return false
		}
	}
	return true
}
