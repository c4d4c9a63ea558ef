package logview_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/recording"
	"glassraft/core/view"
	"glassraft/wasm/mode/logview"
)

func TestAnswersThatHoldNothing(t *testing.T) {
	t.Parallel()
	for _, bytes := range [][]byte{nil, []byte("x"), recording.Encode(nil)} {
		_, err := logview.Decode(bytes)
		require.ErrorIs(t, err, recording.ErrDamaged)
	}
}

// A vote for nobody is not an unknown vote.
func TestUnknownValuesAreMarked(t *testing.T) {
	t.Parallel()
	mark := history.Mark{Node: 1, Up: true, Nodes: 2}
	r := &recording.Recording{Names: []string{"a", "b"}, Moments: []recording.Moment{
		{Mark: mark, State: recording.State{Up: true}},
		{Mark: mark, State: recording.State{Up: true, KnowsVote: true}},
		{Mark: mark, State: recording.State{Up: true, KnowsVote: true, Vote: 2}},
	}}
	m, err := logview.Decode(recording.Encode([]*recording.Account{{Recording: r}}))
	require.NoError(t, err)
	vote := func(event int) string {
		f := m.Frame(event)
		for _, fact := range logview.Facts(f, &f.Nodes[0]) {
			if fact.Name == "vote" {
				return fact.Value
			}
		}
		return "missing"
	}
	require.Equal(t, []string{"?", "nobody", "b"}, []string{vote(1), vote(2), vote(3)})
	changes := logview.Changes(m.Frame(1), m.Frame(2))
	require.Len(t, changes, 1)
	require.Equal(t, "?", changes[0].Before)
	require.Equal(t, "nobody", changes[0].After)
}

func lines(numbers ...int) (list []recording.Line) {
	for _, n := range numbers {
		list = append(list, recording.Line{File: fmt.Sprint("file", n), Number: n})
	}
	return list
}

// account returns an account of two nodes. Its event i cites lines(i).
func account(report recording.Report, clocks ...string) *recording.Account {
	r := &recording.Recording{Names: []string{"a", "b"}}
	for i, clock := range clocks {
		r.Moments = append(r.Moments, recording.Moment{At: core.Time(10 * (i + 1)), Clock: clock, Lines: lines(i + 1), Mark: history.Mark{Node: 1}})
	}
	return &recording.Account{Recording: r, Report: report}
}

func decoded(t *testing.T, accounts ...*recording.Account) *logview.Reports {
	m, err := logview.Decode(recording.Encode(accounts))
	require.NoError(t, err)
	return &m
}

func TestFactsDescribeANode(t *testing.T) {
	t.Parallel()
	f := &view.Frame{Nodes: []view.Node{{ID: 1, Name: "a"}, {ID: 2, Name: "b"}, {ID: 3, Name: "c"}}}
	for want, n := range map[string]view.Node{
		"is frozen|candidate|4|a|b|1 of 2 needed|0/0 or later|7|does not finish a write|a, b; learners: c": {
			Up: true, Paused: true, DiskHangs: true, Role: "candidate", Term: 4, Vote: 1, Leader: 2, Commit: 7, Unknown: &view.Unknown{},
			Campaign: &view.Campaign{Granted: []core.NodeID{1}, Needed: 2}, Membership: view.Membership{Voters: []core.NodeID{1, 2}, Learners: []core.NodeID{3}},
		},
		"is down|?|0|?|nobody|none needed|?|0|as usual|?": {Unknown: &view.Unknown{Role: true, Vote: true, Log: true, Standing: true}},
		"runs|?|?|nobody|?|none needed|?|?|as usual|":     {Up: true, Unknown: &view.Unknown{Role: true, Term: true, Leader: true, Log: true, Commit: true}},
	} {
		var values []string
		for _, fact := range logview.Facts(f, &n) {
			values = append(values, fact.Value)
		}
		require.Equal(t, want, strings.Join(values, "|"))
	}
}

func TestPassagesLeadToTheirEvents(t *testing.T) {
	t.Parallel()
	report := recording.Report{
		{Kind: recording.Summary, Lines: lines(9)},
		{Kind: recording.Section}, {Kind: recording.Sentence, Lines: lines(1)},
		{Kind: recording.Incident}, {Kind: recording.Sentence}, {Kind: recording.Sentence, Lines: lines(3)},
		{Kind: recording.Incident}, {Kind: recording.Sentence, Lines: lines(2)},
		{Kind: recording.Incident}, {Kind: recording.Note, Lines: lines(4)},
		{Kind: recording.Incident},
	}
	m := decoded(t, account(report, "", "", "", ""))
	var events []int
	for i := range report {
		events = append(events, m.EventOf(i+1))
	}
	require.Equal(t, []int{0, 0, 1, 3, 3, 3, 2, 2, 0, 4, 0}, events)
	require.Equal(t, 2, m.MainIncident())

	report[0].Lines = lines(3)
	require.Equal(t, 3, decoded(t, account(report, "", "", "", "")).MainIncident(), "the one in the summary")
}

func TestStepsInLogsStopAtMilestonesAndEnds(t *testing.T) {
	t.Parallel()
	a := account(nil, "", "", "", "", "")
	a.Recording.Moments[2].Mark.Milestones = history.TermChanged
	m := decoded(t, a)
	for _, row := range []struct{ from, by, event, milestone int }{{0, 1, 1, 3}, {3, 1, 4, 5}, {5, 1, 5, 5}, {5, -1, 4, 3}, {3, -1, 2, 0}, {0, -1, 0, 0}} {
		require.Equal(t, []int{row.event, row.milestone}, []int{m.Step(row.from, row.by, false), m.Step(row.from, row.by, true)}, "%+v", row)
	}
}

func TestTheClusterThatHasChangedIsChosen(t *testing.T) {
	t.Parallel()
	a, b, other := account(nil, "18 Dec 16:08:01"), account(nil, "", ""), account(nil, "")
	other.Recording.Moments[0].Lines = lines(7)
	before := decoded(t, a, b)
	require.Equal(t, []string{"18 Dec 16:08", "Cluster 2", "16:08:01"}, []string{before.Label(1), before.Label(2), before.TimeOfDay(1)})
	require.Equal(t, []bool{false, false, true}, []bool{before.Choose(0), before.Choose(3), before.Choose(2)})
	for name, row := range map[string]struct {
		accounts []*recording.Account
		want     int
	}{
		"none":        {[]*recording.Account{a, b}, 2},
		"one is gone": {[]*recording.Account{a}, 1},
		"more events": {[]*recording.Account{a, b, account(nil, "", "", "")}, 3},
		"other lines": {[]*recording.Account{other, b}, 1},
	} {
		m := decoded(t, row.accounts...)
		m.ChooseChangedCluster(before)
		require.Equal(t, row.want, m.Cluster(), name)
	}
}

func TestTheTimelineShowsTheMomentsAsOneBranch(t *testing.T) {
	t.Parallel()
	a := account(nil, "", "", "")
	track := decoded(t, a).Track()
	require.Equal(t, []history.EventID{1, 2, 3}, track.Line())
	require.Equal(t, history.Mark{Node: 1, Nodes: 1 << 1}, track.Mark(3))
	require.Equal(t, []core.Time{0, 20}, []core.Time{track.Time(history.Start), track.Time(2)})
	require.Equal(t, [][]history.EventID{{3}, nil}, [][]history.EventID{track.Children(2), track.Children(3)})
	require.Equal(t, []history.EventID{1, 3}, []history.EventID{track.Parent(2), track.End(1)})
}
