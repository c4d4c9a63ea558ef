package timeline_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/picture/timeline"
)

// tree is a run whose events are given directly. An event's ID is its index, and events[0] stands for the start.
type tree struct {
	events []event
	line   []history.EventID
}

type event struct {
	parent history.EventID
	at     core.Time
	do     core.Event
	mark   history.Mark
	silent bool
}

// branch adds events after a place, and makes them the current branch.
func (r *tree) branch(after history.EventID, events ...event) *tree {
	if r.events == nil {
		r.events = []event{{}}
	}
	r.line = r.line[:slices.Index(r.line, after)+1]
	for _, e := range events {
		e.parent, after = after, history.EventID(len(r.events))
		r.events, r.line = append(r.events, e), append(r.line, after)
	}
	return r
}

func (r *tree) Line() []history.EventID                   { return r.line }
func (r *tree) Len() int                                  { return len(r.events) - 1 }
func (r *tree) Event(id history.EventID) core.Event       { return r.events[id].do }
func (r *tree) Mark(id history.EventID) history.Mark      { return r.events[id].mark }
func (r *tree) Time(id history.EventID) core.Time         { return r.events[id].at }
func (r *tree) Silent(id history.EventID) bool            { return r.events[id].silent }
func (r *tree) Parent(id history.EventID) history.EventID { return r.events[id].parent }

func (r *tree) Children(id history.EventID) (children []history.EventID) {
	for i, e := range r.events[1:] {
		if e.parent == id {
			children = append(children, history.EventID(i+1))
		}
	}
	return children
}

func (r *tree) End(id history.EventID) history.EventID {
	if children := r.Children(id); children != nil {
		return r.End(children[0])
	}
	return id
}

// viewOf returns the timeline of a run with one branch.
func viewOf(byEvent bool, events ...event) timeline.View {
	return timeline.View{ByEvent: byEvent}.ForRun(new(tree).branch(history.Start, events...))
}

func TestEventsAreSpacedEvenlyIfMostHappenAtOnce(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		atOnce, later int
		want          bool
	}{{1, 0, false}, {2, 0, true}, {20, 1, false}, {21, 1, true}, {21, 20, true}, {21, 21, false}} {
		v := viewOf(false, append(make([]event, row.atOnce), slices.Repeat([]event{{at: 1}}, row.later)...)...)
		v.ChooseAxis()
		require.Equal(t, row.want, v.ByEvent, "%+v", row)
	}
}

func TestAForkNamesTheFirstNotableEventOfItsBranch(t *testing.T) {
	t.Parallel()
	routine := func(node core.NodeID, role core.Role, milestones history.Milestones) event {
		return event{do: core.Tick{Node: node}, mark: history.Mark{Kind: core.KindTick, Node: node, Role: role, Milestones: milestones}}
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
			v := timeline.View{ByEvent: true}.ForRun(run)
			branch := timeline.Branch{Event: row.want.do, Mark: row.want.mark, Events: len(row.other), End: history.EventID(index + len(row.other))}
			if i := slices.Index(row.other, row.want); i >= 0 {
				branch.ID = history.EventID(index + 1 + i)
			}
			require.Equal(t, []timeline.Fork{{At: float64(index), Index: index, To: history.EventID(index + 1), Branch: branch}}, v.Forks(), name)
		}
	}
}

func TestAForkFollowsItsBranchAsThatGrows(t *testing.T) {
	t.Parallel()
	run := new(tree).branch(history.Start, event{}).branch(history.Start, event{})
	v := timeline.View{}.ForRun(run)
	require.Equal(t, 1, v.Forks()[0].Events)
	run.events = append(run.events, event{parent: 1})
	require.Equal(t, 2, v.Forks()[0].Events)
}

func TestForksAppearWhileTheBranchGrows(t *testing.T) {
	t.Parallel()
	run := new(tree).branch(history.Start, event{}, event{}).branch(1, event{})
	v := timeline.View{ByEvent: true}.ForRun(run)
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
