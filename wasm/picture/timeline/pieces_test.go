package timeline_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/picture/timeline"
)

// state returns an event after which a node has a term and a role.
func state(node core.NodeID, term core.Term, role core.Role, milestones history.Milestones) event {
	return event{mark: history.Mark{Node: node, Nodes: 1 << node, Term: term, Role: role, Up: true, Milestones: milestones}}
}

func describeLanes(p timeline.Piece) (lanes []string) {
	for _, l := range p.Lanes {
		lanes = append(lanes, fmt.Sprintf("%v %v-%v term=%d up=%t leader=%t", l.Node, l.From, l.To, l.Term, l.Up, l.Leader))
	}
	slices.Sort(lanes)
	return lanes
}

func TestLanesAndOutagesContinueInLaterPieces(t *testing.T) {
	t.Parallel()
	events := make([]event, 100)
	events[1] = state(1, 2, core.Leader, 0)
	events[2].do = core.Cut{From: 1, To: 3}
	events[3] = events[1]
	events[4].do = core.AddNodes{Count: 1}
	events[59] = state(2, 3, core.Leader, 0)
	events[69].mark = history.Mark{Milestones: history.Crashed, Nodes: 1<<1 | 1<<4}
	events[97].do = core.Heal{}
	want := [][]string{
		{"S1 0-2 term=0 up=true leader=false", "S1 2-48 term=2 up=true leader=true", "S2 0-48 term=0 up=true leader=false",
			"S3 0-48 term=0 up=true leader=false", "S4 5-48 term=0 up=true leader=false"},
		{"S1 48-70 term=2 up=true leader=true", "S1 70-96 term=2 up=false leader=false", "S2 48-60 term=0 up=true leader=false",
			"S2 60-96 term=3 up=true leader=true", "S3 48-96 term=0 up=true leader=false", "S4 48-70 term=0 up=true leader=false",
			"S4 70-96 term=0 up=false leader=false"},
		{"S1 96-100 term=2 up=false leader=false", "S2 96-100 term=3 up=true leader=true", "S3 96-100 term=0 up=true leader=false",
			"S4 96-100 term=0 up=false leader=false"},
	}
	outages := []timeline.Outage{{From: 3, To: 48}, {From: 48, To: 96}, {From: 96, To: 98}}
	for _, starts := range [][]int{{0, 1, 2}, {2, 1, 0}} { // The caches fill in either order.
		v := viewOf(true, events...)
		for _, start := range starts {
			v.Start, v.Span = float64(48*start), 1
			pieces := v.Pieces()
			require.Len(t, pieces, min(2, 3-start))
			for i, p := range pieces {
				require.Equal(t, want[start+i], describeLanes(p))
				require.Equal(t, outages[start+i:][:1], p.Outages)
			}
		}
	}
}

func TestAnOutageEndsWithItsLastCut(t *testing.T) {
	t.Parallel()
	v := viewOf(true,
		event{do: core.Cut{From: 1, To: 2}}, event{do: core.Cut{From: 3, To: 2}}, event{do: core.Heal{From: 1, To: 2}}, event{do: core.Heal{From: 3, To: 2}},
		event{do: core.Partition{Groups: [][]core.NodeID{{2}}}}, event{do: core.Partition{Groups: [][]core.NodeID{{1, 2, 3}}}}, event{})
	p := v.Pieces()[0]
	require.Equal(t, []timeline.Outage{{From: 1, To: 4}, {From: 5, To: 6}}, p.Outages)
	require.Equal(t, []timeline.Cut{
		{Event: core.Partition{Groups: [][]core.NodeID{{2}}}, At: 5, Index: 5, Groups: []history.NodeSet{0b0100, 0b1010}},
		{Event: core.Partition{Groups: [][]core.NodeID{{1, 2, 3}}}, At: 6, Index: 6, Healed: true, Groups: []history.NodeSet{0b1110}},
	}, p.Cuts[4:])
}

func TestEventsKnowWhereTheirMessageLeftAndWhichTermWasLost(t *testing.T) {
	t.Parallel()
	first, lost := state(2, 4, core.Candidate, 0), state(2, 5, core.Candidate, history.ElectionLost)
	first.at, lost.at, lost.mark.SentDepth = 10, 30, 1
	v := viewOf(false, first, event{at: 20, silent: true}, lost)
	require.Equal(t, []timeline.PieceEvent{
		{Mark: first.mark, At: 10, SentAt: 10, Index: 1}, {Mark: lost.mark, At: 30, SentAt: 10, Index: 3, Split: 4},
	}, v.Pieces()[0].Events)
	v.ToggleAxis()
	require.EqualValues(t, 3, v.Pieces()[0].Events[1].At)
	require.Equal(t, 2, v.IndexAt(2))
}

func TestRecentLeadersAreCloseAndEarlier(t *testing.T) {
	t.Parallel()
	v := viewOf(true, state(1, 1, core.Leader, history.BecameLeader), state(2, 2, core.Leader, history.BecameLeader),
		state(3, 2, core.Follower, history.TermChanged), state(3, 3, core.Leader, history.BecameLeader))
	for within, want := range map[float64]history.NodeSet{2: 0, 3: 0b100, 4: 0b110, 99: 0b110} {
		require.Equal(t, want, v.RecentLeaders(4, within), within)
	}
}

func TestAForkNamesTheFirstNotableEventOfItsBranch(t *testing.T) {
	t.Parallel()
	routine := func(node core.NodeID, role core.Role, milestones history.Milestones) event {
		e := state(node, 1, role, milestones)
		e.do, e.mark.Kind = core.Tick{Node: node}, core.KindTick
		return e
	}
	crash := event{do: core.Crash{Node: 3}, mark: history.Mark{Kind: core.KindCrash}}
	work, election, silent := routine(1, core.Leader, 0), routine(2, core.Candidate, history.RoleChanged), event{silent: true}
	for name, row := range map[string]struct {
		other []event
		want  event
	}{
		"an action":    {[]event{work, crash, election}, crash},
		"an election":  {[]event{routine(3, core.Follower, history.RoleChanged), election, crash}, election},
		"only routine": {[]event{silent, work, routine(3, core.Leader, 0)}, work},
		"only time":    {[]event{silent}, event{}},
	} {
		for _, index := range []int{0, 1, 48, 49} {
			run := new(tree).branch(history.Start, append(make([]event, index), row.other...)...).branch(history.EventID(index), event{})
			v := timeline.View{ByEvent: true}.ForRun(run, 3)
			var forks []timeline.Fork
			for _, p := range v.Pieces() {
				forks = append(forks, p.Forks...)
			}
			branch := timeline.Branch{Event: row.want.do, Mark: row.want.mark, Events: len(row.other), End: history.EventID(index + len(row.other))}
			require.Equal(t, []timeline.Fork{{At: float64(index), Index: index, To: history.EventID(index + 1), Branch: branch}}, forks, name)
		}
	}
}

func TestOnlyARunningLeaderLeadsItsLane(t *testing.T) {
	t.Parallel()
	down := state(2, 1, core.Leader, 0)
	down.mark.Up = false
	v := viewOf(true, state(1, 1, core.Candidate, 0), down, state(3, 1, core.Leader, 0), state(4, 1, core.Leader, 0))
	require.Subset(t, describeLanes(v.Pieces()[0]),
		[]string{"S1 1-4 term=1 up=true leader=false", "S2 2-4 term=1 up=false leader=false", "S3 3-4 term=1 up=true leader=true"})
}

func TestAForkFollowsItsBranchAsThatGrows(t *testing.T) {
	t.Parallel()
	run := new(tree).branch(history.Start, event{}).branch(history.Start, event{})
	v := timeline.View{}.ForRun(run, 3)
	require.Equal(t, 1, v.Pieces()[0].Forks[0].Events)
	run.events = append(run.events, event{parent: 1})
	require.Equal(t, 2, v.Pieces()[0].Forks[0].Events)
}

func TestALongBranchLosesOnlyMessages(t *testing.T) {
	t.Parallel()
	const length, period = 50_000, 1_000
	events := make([]event, length)
	for i := 0; i < length; i += period {
		events[i+1] = state(1, core.Term(i+1), core.Leader, history.BecameLeader)
		events[i+2].do = core.Cut{From: 1, To: 2}
		events[i+3].mark = history.Mark{Milestones: history.Crashed, Nodes: 1 << 1}
		events[i+4].do = core.Heal{}
	}
	v := viewOf(true, events...)
	v.ShowAll()
	pieces, next, count := v.Pieces(), 1, map[string]int{}
	require.LessOrEqual(t, len(pieces), 32)
	for _, p := range pieces {
		require.Equal(t, next, p.First)
		require.Equal(t, v.Thinning(), p.Thinning)
		next = p.Last + 1
		count["outages"] += len(p.Outages)
		for _, e := range p.Events {
			count[fmt.Sprint(e.Milestones)]++
			if !e.Thinned {
				count["messages"]++
			}
		}
	}
	require.Equal(t, length+1, next)
	require.Equal(t, length/period, count[fmt.Sprint(history.BecameLeader)])
	require.Equal(t, length/period, count[fmt.Sprint(history.Crashed)])
	require.GreaterOrEqual(t, count["outages"], length/period)
	require.InEpsilon(t, length/v.Thinning(), count["messages"], 0.2)
}

func TestForksAppearWhileTheBranchGrows(t *testing.T) {
	t.Parallel()
	run := new(tree).branch(history.Start, event{}, event{}).branch(1, event{})
	v := timeline.View{ByEvent: true}.ForRun(run, 3)
	ends := func() (list []history.EventID) {
		for _, f := range v.Forks() {
			list = append(list, f.To)
		}
		return list
	}
	require.Equal(t, []history.EventID{2}, ends())
	run.branch(3, event{}, event{})
	require.Equal(t, []history.EventID{2}, ends())
	run.branch(4, event{})
	require.Equal(t, []history.EventID{2, 5}, ends())
	run.line = []history.EventID{1, 2}
	require.Equal(t, []history.EventID{3}, ends())
}
