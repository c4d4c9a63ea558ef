package recovery_test

import (
	"errors"
	"flag"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/recovery"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
)

var waitingRuns = flag.Int("runs", 40, "the number of random runs in TestTheVerdictAgreesWithPlainWaiting")

// The runs of a search have removals, learners, and restarts with other options.
func TestTheVerdictAgreesWithPlainWaiting(t *testing.T) {
	suite.FullOnly(t, "lets much virtual time pass after each run")
	t.Parallel()
	counts := map[string]int{}
	for seed := 1; seed <= *waitingRuns; seed++ {
		world := find.Usual()
		world.Config.CheckSteps = false
		world.SeekKnownFaults = seed%8 == 0 // Otherwise hardly any run is stuck.
		var last *find.Run
		var newest core.MembershipChanged
		require.NoError(t, world.Play(uint64(seed), func(r *find.Run) bool {
			last = r
			for _, fx := range r.Effects {
				if changed, is := fx.(core.MembershipChanged); is && changed.ID.Index > newest.ID.Index {
					newest = changed
				}
				if added, is := fx.(core.NodeAdded); is && len(newest.Membership.Voters) == 0 {
					newest.Membership = added.Membership
				}
			}
			return true
		}))
		report := recovery.Explain(last.Cluster, last.Checker)
		needsOperator := len(report.ShutDown()) > 0
		counts[report.Outcome.String()]++
		if report.Outcome == recovery.NotPromised && !needsOperator {
			continue
		}
		w := waiter{t, last.Cluster, members(newest.Membership), report.Healing == recovery.All}
		if w.restarts {
			w.healAll()
		} else {
			w.do(report.Repairs...)
		}
		if works := w.works(); works != (report.Outcome <= recovery.Slow) {
			t.Errorf("seed %d: works after waiting: %v, but the verdict is %+v", seed, works, report.Verdict)
		}
		if needsOperator {
			counts["shut down"]++
			for _, id := range report.ShutDown() {
				w.do(core.Crash{Node: id})
			}
			require.True(t, w.works(), "seed %d: %s", seed, report.Reason)
		}
	}
	t.Log(counts)
}

// waiter heals a cluster and looks at it, without the code of the check.
type waiter struct {
	t        *testing.T
	cluster  *core.Cluster
	members  []core.NodeID // at the end of the run
	restarts bool          // it starts the members that are down
}

func (w waiter) do(events ...core.Event) {
	for _, e := range events {
		_, err := w.cluster.Do(e)
		if !errors.Is(err, core.ErrNothingNew) {
			require.NoError(w.t, err, e)
		}
	}
}

// healAll does only what is needed, because any other event could change who wins the next election.
func (w waiter) healAll() {
	usual := w.cluster.Config().Link
	good := core.Link{LatencyMin: usual.LatencyMin, LatencyMax: usual.LatencyMax}
	w.do(core.Heal{})
	if w.cluster.UsualLink() != good || len(w.cluster.LinksApart()) > 0 {
		w.do(core.SetLink{Link: good})
	}
	for _, n := range w.cluster.Nodes() {
		if n.Paused() {
			w.do(core.Resume{Node: n.ID()})
		}
		if n.DiskSpeed() != 1000 {
			w.do(core.SetDisk{Node: n.ID(), Speed: 1000})
		}
		if !n.Up() && slices.Contains(w.members, n.ID()) {
			w.do(core.Restart{Node: n.ID()})
		}
		if n.Up() && n.ClockSpeed() != 1000 {
			w.do(core.SetClock{Node: n.ID(), Speed: 1000})
		}
	}
	for _, m := range slices.Clone(w.cluster.InFlight()) {
		if m.Held {
			w.do(core.Release{Msg: m.ID})
		}
	}
}

func members(m core.Membership) []core.NodeID {
	return slices.Concat(m.Voters, m.Outgoing, m.Learners)
}

// leader returns the leader of the highest term, or nil.
func (w waiter) leader() (leader *core.Node) {
	for _, n := range w.cluster.Nodes() {
		isLater := leader == nil || n.State().Term > leader.State().Term
		if n.IsLeader() && !n.Frozen() && isLater {
			leader = n
		}
	}
	return leader
}

// restartMembers starts the leader's members, or without a leader those of the nodes that belong to the cluster.
func (w waiter) restartMembers() {
	isOutside := func(n *core.Node) bool { return !slices.Contains(w.members, n.ID()) }
	counting := slices.DeleteFunc(slices.Clone(w.cluster.Nodes()), isOutside)
	if leader := w.leader(); leader != nil {
		counting = []*core.Node{leader}
	}
	for _, n := range w.cluster.Nodes() {
		counts := func(other *core.Node) bool { return slices.Contains(members(other.Membership()), n.ID()) }
		if !n.Up() && slices.ContainsFunc(counting, counts) {
			w.do(core.Restart{Node: n.ID()})
		}
	}
}

// isSteady lets a second pass. It reports whether one leader lasts, and has nothing left to do by itself.
func (w waiter) isSteady() bool {
	before := w.leader()
	var term core.Term
	if before != nil {
		term = before.State().Term
	}
	do := func(e core.Event) error {
		_, err := w.cluster.Do(e)
		return err
	}
	_, err := schedule.Options{NoClients: true}.RunFor(w.cluster, do, 1000*core.Millisecond, 1_000_000)
	require.NoError(w.t, err)
	leader := w.leader()
	if leader == nil || leader.State().Term != term {
		return false
	}
	// A candidate that is behind in terms may be harmless only until it has caught up.
	isBehind := func(n *core.Node) bool {
		return n.State().Role == core.Candidate && n.State().Term <= term && !n.Frozen()
	}
	if !leader.Options().CheckQuorum && slices.ContainsFunc(w.cluster.Nodes(), isBehind) {
		return false
	}
	return !leader.Membership().AutoLeave && leader.UnconfirmedReads() == 0
}

// works reports whether within two minutes the cluster becomes steady, and then answers a write and a read at each member.
func (w waiter) works() bool {
	var asked [][]*core.Handle // for each second in which it was steady
	isOpen := func(h *core.Handle) bool { return h.Result().Outcome != core.Answered }
	succeeded := func(handles []*core.Handle) bool { return !slices.ContainsFunc(handles, isOpen) }
	for range 120 {
		isSteady := w.isSteady()
		if isSteady && slices.ContainsFunc(asked, succeeded) {
			return true
		}
		if isSteady {
			asked = append(asked, w.ask())
		}
		if w.restarts {
			w.restartMembers()
		}
	}
	return false
}

func (w waiter) ask() []*core.Handle {
	leader := w.leader()
	w.do(core.Propose{Node: leader.ID(), Request: "set waiting 1"})
	handles := []*core.Handle{leader.Asked()}
	for _, n := range w.cluster.Nodes() {
		_, isCut, _ := w.cluster.Link(core.LinkID{From: leader.ID(), To: n.ID()})
		isReachable := n.Up() && !n.Frozen() && !isCut
		if isReachable && slices.Contains(members(leader.Membership()), n.ID()) {
			w.do(core.Read{Node: n.ID(), Key: "waiting"})
			handles = append(handles, n.Asked())
		}
	}
	return handles
}
