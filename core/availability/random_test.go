package availability_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

const clientTimeout = 200 * core.Millisecond

func newChecker() core.Observer { return check.New() }

// playRandomly plays a run with random faults. Two of three seeds switch off some rules.
func playRandomly(t *testing.T, seed uint64) (*history.History, *witness) {
	config := core.Defaults()
	o := &config.Options
	config.Seed, o.AsyncStorageWrites, o.PreVote, o.CheckQuorum = seed, seed%2 == 1, seed%5 == 2, seed%7 == 3
	rules := core.AllRules()
	switch seed % 3 {
	case 1:
		o.Without = core.RulesOf(core.RuleVoteLogCheck, rules[seed/3%uint64(len(rules))])
	case 2:
		o.Without = core.RulesOf(slices.DeleteFunc(rules, func(r core.Rule) bool { return core.Draw(seed, 1, uint64(r), 0)%3 == 0 })...)
	}
	h, err := history.New(config, newChecker)
	require.NoError(t, err)
	w := newWitness()
	do := func(e core.Event) {
		if effects, err := h.Do(e); err == nil {
			w.observe(h.Cluster(), e, effects)
		}
	}
	nodes := 3 + 2*int(seed/2%2)
	client := core.DefaultClient()
	client.Timeout, client.Attempts, client.Think = clientTimeout, 2+int(seed%4), 40*core.Millisecond
	do(core.AddNodes{Count: nodes, Voters: []core.NodeID{1, 2, 3, 4, 5}[:nodes]})
	readers := client
	readers.Reads = 1000
	if seed%4 == 3 { // They are idle for most of the time, and never retry.
		client.Think, client.Attempts = 600*core.Millisecond, 1
	}
	do(core.AddClients{Count: 3, Options: client})
	do(core.AddClients{Count: 1, Options: readers})
	scheduler := schedule.Options{CompactAfter: 6, Weather: schedule.Weather{Hostility: schedule.Rough, Seed: seed + 1, Until: core.TimeMax}}
	var leaving core.NodeID // shuts down when its handover has ended
	for step := range uint64(3000) {
		if random := core.Draw(seed, 0, step, 0); random%100 == 0 {
			for _, e := range randomActions(h.Cluster(), random/100) {
				do(e)
				if transfer, is := e.(core.TransferLeader); is && random/100%3 == 0 {
					leaving = transfer.Node
				}
			}
		} else if leaving != 0 && hasHandedOver(h.Cluster().Nodes()[leaving-1]) {
			do(core.Crash{Node: leaving, How: core.CrashClean})
			leaving = 0
		} else if e, ok := scheduler.Next(h.Cluster()); ok {
			do(e)
		}
	}
	return h, w
}

func hasHandedOver(n *core.Node) bool {
	_, handsOver := n.Transferee()
	return !handsOver && n.State().Leader != 0
}

// randomActions returns some events, which the cluster may refuse.
func randomActions(c *core.Cluster, random uint64) []core.Event {
	const kinds = 22
	count := uint64(len(c.Nodes()))
	node, other := core.NodeID(random/kinds%count+1), core.NodeID(random/kinds/count%count+1)
	switch random % kinds {
	case 0:
		return []core.Event{core.Crash{Node: node}}
	case 1, 2:
		var events []core.Event
		for _, n := range c.Nodes() {
			events = append(events, core.Restart{Node: n.ID()})
		}
		return append(events, core.SetClients{}, core.Heal{})
	case 3:
		return []core.Event{core.SetClients{Stopped: true}}
	case 4, 5:
		return []core.Event{core.SetClients{}}
	case 6, 7:
		return []core.Event{core.Campaign{Node: node}, core.Campaign{Node: other}}
	case 8:
		return []core.Event{core.TransferLeader{Node: node, To: other}}
	case 9:
		return []core.Event{core.Propose{Node: node, Request: fmt.Sprint("set k ", c.Events())}}
	case 10, 11:
		var rest []core.NodeID
		for _, n := range c.Nodes() {
			if n.ID() != node {
				rest = append(rest, n.ID())
			}
		}
		return []core.Event{core.Heal{}, core.Partition{Groups: [][]core.NodeID{{node}, rest}}}
	case 12:
		if !c.IsSound() {
			return []core.Event{core.Crash{Node: node}, core.WipeDisk{Node: node}, core.Restart{Node: node}}
		}
	case 13:
		return []core.Event{core.SetDisk{Node: node, Speed: 20}, core.SetDisk{Node: other, Speed: 50}}
	case 14:
		return []core.Event{core.SetDisk{Node: node, Speed: 1000}, core.SetLink{Link: c.Config().Link}}
	case 15:
		lossy := c.Config().Link
		lossy.Loss = 300
		return []core.Event{core.SetLink{Link: lossy}}
	case 16, 17, 18:
		if leader := c.Leader(nil); leader != nil {
			return []core.Event{core.TransferLeader{Node: leader.ID(), To: other}}
		}
	}
	return []core.Event{core.Restart{Node: node}}
}

// facts is everything that a record says.
type facts struct {
	Total    availability.Summary
	Outages  []availability.Outage
	Requests []availability.Request
}

func factsOf(h *history.History) facts {
	r := recordOf(h)
	return facts{r.Total(), outagesOf(r, h.Cluster().Now()), slices.Collect(r.Requests())}
}

func TestTheRecordAgreesWithANaiveCalculation(t *testing.T) {
	t.Parallel()
	var outages, abandoned, lost int
	kinds := map[availability.CauseKind]int{}
	for seed := range suite.Sizes[uint64](6, 45, 300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h, w := playRandomly(t, seed)
			got := factsOf(h)
			var periods []availability.Outage
			for _, o := range got.Outages {
				require.GreaterOrEqual(t, o.Length(), core.Millisecond)
				require.NotZero(t, o.Cause.Leader)
				require.False(t, o.Cause.Kind == availability.Unknown && o.Leaderless > 0 && o.Length() <= clientTimeout, "%+v", o)
				require.False(t, o.Cause.Kind == availability.Unknown && 2*o.Leaderless > o.Length(), "%+v", o)
				kinds[o.Cause.Kind]++
				o.Event, o.Cause, o.CauseEvent, o.IsStuck = 0, availability.Cause{}, 0, false
				periods = append(periods, o)
				if o.IsAbandoned {
					abandoned++
				}
			}
			naive := w.outages(clientTimeout)
			var want []availability.Outage
			for _, p := range naive {
				want = append(want, p.Outage)
			}
			require.Equal(t, want, periods)
			for i, p := range naive {
				w.checkCause(t, p, got.Outages[i])
				covered, longest := w.coverage(p, got.Outages[i])
				require.GreaterOrEqual(t, covered, longest, "%+v", got.Outages[i])
			}
			require.Equal(t, w.lost(), got.Total.Lost)
			require.False(t, h.Cluster().IsSound() && got.Total.Lost > 0)
			var ended []availability.Request
			for _, r := range w.requests {
				if r.Outcome != core.Pending {
					ended = append(ended, *r)
				}
			}
			require.ElementsMatch(t, ended, got.Requests)
			outages, lost = outages+len(periods), lost+got.Total.Lost

			checkSearches(t, h, got)
			checkReplays(t, h, got)
		})
	}
	t.Log(outages, "outages,", abandoned, "abandoned,", lost, "lost writes; causes:", kinds)
	require.NotContains(t, []int{outages, lost}, 0)
}

// checkSearches compares the methods that skip entries with a scan.
func checkSearches(t *testing.T, h *history.History, all facts) {
	r := recordOf(h)
	for _, id := range []history.EventID{h.Line()[100], h.Line()[len(h.Line())/2], h.At()} {
		before, since := h.Story(h.Parent(id)).Clients().Total(), r.Since(h.Depth(id))
		require.Equal(t, all.Total.Writes-before.Writes, since.Writes)
		require.Equal(t, all.Total.Lost-before.Lost, since.Lost)
		require.Equal(t, all.Total.Outages-before.Outages, since.Outages)
		require.Len(t, slices.Collect(r.Outages(h.Depth(id))), since.Outages)
	}
	for _, length := range []core.Time{1, 30 * core.Millisecond, 700 * core.Millisecond, core.TimeMax} {
		var distinct []availability.Request
		seen, answers := map[string]bool{}, map[core.Time]int{}
		for _, q := range all.Requests {
			band := -1
			if q.Outcome == core.Answered {
				band = min(int(2*math.Sqrt(float64(q.Latency())/1000)), 62)
				answers[q.End/length*length]++
			}
			if cell := fmt.Sprint(q.End/length, band, q.IsRead, q.Attempts > 1); !seen[cell] {
				seen[cell], distinct = true, append(distinct, q)
			}
		}
		require.Equal(t, distinct, slices.Collect(r.Distinct(length)))
		for start, s := range r.Buckets(length) {
			require.Equal(t, answers[start], s.Answers)
			delete(answers, start)
		}
		require.Empty(t, answers)
	}
}

// checkReplays checks that saving and loading change nothing, and neither does rewinding and doing the events again.
func checkReplays(t *testing.T, h *history.History, want facts) {
	loaded, err := script.Load(script.Save(h), newChecker)
	require.NoError(t, err)
	require.Equal(t, want, factsOf(loaded))

	line := slices.Clone(h.Line())
	middle := len(line) / 2
	require.NoError(t, h.Seek(line[middle-1]))
	_, err = h.Do(core.CopyDisk{Node: 1}) // This starts a new branch, for which the history has no stories yet.
	require.NoError(t, err)
	for _, id := range line[middle:] {
		_, err := h.Do(h.Event(id))
		require.NoError(t, err)
	}
	require.Equal(t, withoutEvents(want), withoutEvents(factsOf(h)))
}

func withoutEvents(f facts) facts {
	f.Total.Longest.CauseEvent = 0
	f.Total.Longest.Event, f.Outages, f.Requests = 0, slices.Clone(f.Outages), slices.Clone(f.Requests)
	for i := range f.Outages {
		f.Outages[i].Event, f.Outages[i].CauseEvent = 0, 0
	}
	for i := range f.Requests {
		f.Requests[i].Event, f.Requests[i].EndEvent = 0, 0
	}
	return f
}
