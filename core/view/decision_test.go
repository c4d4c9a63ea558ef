package view_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/internal/hooks"
	"glassraft/core/schedule"
	"glassraft/core/view"
)

// referee compares each decision of a run with what the node's raft holds afterwards.
type referee struct {
	t       *testing.T
	cluster *core.Cluster
	frame   *view.Frame
	seen    map[string]int // by the kind of decision and its outcome, and by the check that decided
}

func (r *referee) start(config core.Config) *core.Cluster {
	var err error
	r.cluster, err = core.NewCluster(config)
	require.NoError(r.t, err)
	r.frame = view.Capture(r.cluster)
	return r.cluster
}

// do ignores an event that is impossible.
func (r *referee) do(e core.Event) {
	effects, err := r.cluster.Do(e)
	if err != nil {
		return
	}
	before := r.frame
	r.frame = view.CaptureAfter(before, r.cluster)
	d, expected := view.DecideUnguarded(e, effects, before, r.frame)
	if d == nil {
		return
	}
	if d.Kind == view.DecideQuorum && expected == view.Passed && d.Outcome == view.Failed {
		// So many ticks passed that the leader counted twice, and the frames show only the first count.
		require.Greater(r.t, e.(core.Tick).Count, r.cluster.Nodes()[d.Node-1].Options().ElectionTick)
		require.Nil(r.t, view.Decide(e, effects, before, r.frame))
		return
	}
	if expected != d.Outcome || !r.agrees(d, before) {
		require.Failf(r.t, "the card lies", "seed %d, event %d, %v: checks lead to %d in %+v\n%s", r.cluster.Config().Seed,
			r.frame.Event, e, expected, d, view.Explain(e, effects, before, r.frame).Sentence)
	}
	r.seen[fmt.Sprint("decision ", d.Kind, d.Outcome)]++
	r.seen[fmt.Sprint("check ", d.Decider().Kind)]++
	for _, c := range d.Checks {
		if c.Tally != nil && c.Tally.Outgoing {
			r.seen[fmt.Sprint("joint ", c.Kind)]++
		}
	}
}

// agrees looks at the node's state and at the answer that it will send, which decisions are not made from.
func (r *referee) agrees(d *view.Decision, before *view.Frame) bool {
	n, was, passed := r.cluster.Nodes()[d.Node-1], &before.Nodes[d.Node-1], d.Outcome == view.Passed
	atOnce, afterWrite, reads := hooks.Unsent(n)
	newest := func(list []*raftpb.Message) *raftpb.Message {
		if len(list) == 0 {
			return &raftpb.Message{}
		}
		return list[len(list)-1]
	}
	answer, isOld := newest(afterWrite), d.Message != nil && d.Message.Term < was.Term
	switch d.Kind {
	case view.DecideVote, view.DecidePreVote:
		if isOld || d.Decider().Kind == view.CheckLease {
			return !passed && n.State().Vote == was.Vote && n.State().Term == was.Term
		}
		return core.NodeID(answer.GetTo()) == d.Peer && answer.GetReject() != passed
	case view.DecideAppend:
		end := d.Message.Index + core.Index(d.Message.Entries)
		switch {
		case isOld || d.Decider().Kind == view.CheckUncommitted:
			return !passed && r.frame.Nodes[d.Node-1].Log.Last() == was.Log.Last()
		case passed:
			cuts := d.Decider().Verdict == view.Failed || was.Lacks(core.RuleConflictOnlyCut)
			return !answer.GetReject() && core.Index(answer.GetIndex()) == end && (d.Deleted == 0 || cuts)
		}
		return answer.GetReject()
	case view.DecideElection:
		return passed == n.IsLeader() && (d.Outcome == view.Failed) == (n.State().Role == core.Follower)
	case view.DecidePreElection:
		return passed == (n.State().Term == d.Term)
	case view.DecideCommit:
		return passed == (n.State().Commit >= d.Index) && (!passed || n.State().Commit == d.Index)
	case view.DecideRead:
		isAnswer := func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgReadIndexResp }
		return !passed || len(reads) > 0 || slices.ContainsFunc(atOnce, isAnswer)
	case view.DecideSendSnapshot:
		return slices.ContainsFunc(atOnce, func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgSnap })
	case view.DecideInstallSnapshot:
		return passed == (n.State().Commit > was.Commit)
	case view.DecideQuorum:
		return passed == n.IsLeader()
	}
	return passed == (n.State().Leader == d.Peer && !isOld)
}

func (r *referee) playWeather(hostility schedule.Hostility, seed uint64) {
	config := core.Defaults()
	o := &config.Options
	config.Seed, o.AsyncStorageWrites, o.PreVote, o.CheckQuorum = seed, seed&1 != 0, seed&2 != 0, seed&4 != 0
	o.LeaseReads, o.QueueResponses = seed&12 == 12, seed&17 == 17
	r.start(config)
	r.do(core.AddNodes{Count: 5, Voters: coretest.IDs(3 + int(seed%3))})
	r.do(core.AddClients{Count: 2, Options: core.DefaultClient()})
	weather := schedule.Weather{Hostility: hostility, Seed: seed + 1, Until: core.TimeMax}
	scheduler := schedule.Options{CompactAfter: 4, Weather: weather}
	for step := range uint64(2000) {
		e, ok := scheduler.Next(r.cluster)
		if !ok || step/250%2 == 1 {
			e, ok = schedule.Chaos(r.cluster, core.Draw(seed, 0, step, 0), 8)
		}
		if ok {
			r.do(e)
		}
	}
}

func TestDecisionsAreTheLibrarys(t *testing.T) {
	t.Parallel()
	checkDecisions(t, 8)
}

func TestSlowDecisionsAreTheLibrarys(t *testing.T) {
	t.Parallel()
	seen := checkDecisions(t, 64)
	for kind := view.DecideVote; kind <= view.DecideQuorum; kind++ {
		if kind != view.DecideStale {
			require.Positive(t, seen[fmt.Sprint("decision ", kind, view.Passed)], "decision %d", kind)
		}
	}
	for _, kind := range []view.CheckKind{view.CheckVotes, view.CheckCopies, view.CheckConfirmed} {
		require.Positive(t, seen[fmt.Sprint("joint ", kind)], "joint check %d", kind)
	}
	for kind := view.CheckLease; kind <= view.CheckActive; kind++ {
		if kind != view.CheckBehind { // A follower that is not behind needs no decision.
			require.Positive(t, seen[fmt.Sprint("check ", kind)], "check %d", kind)
		}
	}
}

// checkDecisions plays runs of every weather, and runs without each rule.
func checkDecisions(t *testing.T, seeds uint64) map[string]int {
	r := &referee{t: t, seen: map[string]int{}}
	for seed := range seeds {
		for hostility := schedule.Calm; hostility <= schedule.Cruel; hostility++ {
			r.playWeather(hostility, seed*4+uint64(hostility)*5)
		}
	}
	for _, rule := range core.AllRules() {
		for seed := range seeds / 4 {
			coretest.RunWithout(t, "..", rule, seed, 1000, r.start, r.do)
		}
	}
	require.Positive(t, r.seen[fmt.Sprint("decision ", view.DecideVote, view.Failed)])
	return r.seen
}
