package view_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/tools/suite"
	"glassraft/wasm/narration"
)

// referee compares each decision of a run, and the title of its card, with what the node's raft holds afterwards.
type referee struct {
	t       *testing.T
	cluster *core.Cluster
	frame   *view.Frame
	seen    map[string]int // by the claim of the title, and by the check that decided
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
	var queues []queue
	for _, n := range r.cluster.Nodes() {
		queues = append(queues, queueOf(n))
	}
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
	o := newOutcome(e, effects, before, r.frame, r.cluster.Nodes()[d.Node-1], queues[d.Node-1])
	claim, isTitleTrue := o.checkTitle(narration.Title(d))
	for part, isRight := range map[string]bool{"outcome": expected == d.Outcome, "title": isTitleTrue, "framed check": o.framesTheReason(d)} {
		if !isRight {
			require.Failf(r.t, "the card has the wrong "+part, "seed %d, event %d, %v: %q; checks lead to %d in %+v\n%s",
				r.cluster.Config().Seed, r.frame.Event, e, narration.Title(d), expected, d, view.Explain(e, effects, before, r.frame).Sentence)
		}
	}
	r.seen[claim]++
	r.seen[fmt.Sprint("check ", d.Decider().Kind)]++
	for _, c := range d.Checks {
		if c.Tally != nil && c.Tally.Outgoing {
			r.seen[fmt.Sprint("joint ", c.Kind)]++
		}
	}
}

func (r *referee) playWeather(hostility schedule.Hostility, seed uint64) {
	config := core.Defaults()
	o := &config.Options
	config.Seed, o.AsyncStorageWrites, o.PreVote, o.CheckQuorum = seed, seed&1 != 0, seed&2 != 0, seed&4 != 0
	o.LeaseReads, o.QueueResponses = seed&12 == 12, seed&17 == 17
	o.DisableProposalForwarding = seed%7 == 0
	if seed%5 == 0 {
		o.MaxUncommittedEntriesSize = 32
	}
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
	seen := checkDecisions(t, suite.Sizes[uint64](2, 16, 64))
	if !suite.IsLong() {
		return // It takes more runs to see every claim and every check.
	}
	for claim := range claims {
		assert.Positive(t, seen[claim], claim)
	}
	for _, kind := range []view.CheckKind{view.CheckVotes, view.CheckCopies, view.CheckConfirmed} {
		require.Positive(t, seen[fmt.Sprint("joint ", kind)], "joint check %d", kind)
	}
	// A follower that is not behind needs no decision. The others are too rare for random runs, so wasm/picture/card has scripts for them.
	unseen := []view.CheckKind{view.CheckBehind, view.CheckVoter, view.CheckNoSnapshot}
	for kind := view.CheckLease; kind <= view.CheckNewRequest; kind++ {
		if !slices.Contains(unseen, kind) {
			assert.Positive(t, seen[fmt.Sprint("check ", kind)], "check %d", kind)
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
	require.Positive(t, r.seen["refuses to vote for S#"])
	return r.seen
}
