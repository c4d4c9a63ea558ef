package recording_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/recording"
)

// small returns an account with everything that an account can have.
func small() *recording.Account {
	line := recording.Line{File: "a.log", Number: 3}
	state := recording.State{
		Up: true, KnowsRole: true, Role: core.Candidate, Term: 7, KnowsVote: true, Vote: 2, Last: core.LogID{Term: 6, Index: 1000},
		Granted: 1 << 2, Refused: 1 << 1, Needed: 2, Voters: 6, Learners: 0, Why: "x",
	}
	mark := history.Mark{Node: 2, Term: 7, Role: core.Candidate, Up: true, Nodes: 1 << 2, Milestones: history.RoleChanged | history.TermChanged}
	return &recording.Account{
		Recording: &recording.Recording{
			Names: []string{"a", "b"},
			Moments: []recording.Moment{
				{At: 5, Clock: "10:00:00", Sentence: "b stands.", Lines: []recording.Line{line}, Mark: mark, State: state},
				{At: 9, Clock: "10:00:01", Sentence: "b stands.", Mark: mark, State: state},
			},
			Requests: []recording.Request{{From: 2, To: 1, Pre: true, Term: 7, Last: 1000, Sent: 0, Arrived: 2}},
		},
		Report: recording.Report{
			{Kind: recording.Summary, Text: "b stands.", When: "10:00:00", Title: "B stands", Status: recording.Risk},
			{Kind: recording.Point, Text: "Look.", Guess: true, Lines: []recording.Line{line}, Link: "l", Lesson: "m", Script: "s"},
		},
		Basis: "1 log",
		Chart: recording.Chart{From: -5, To: 9, Rows: []string{"b"}, Shapes: []recording.Shape{
			{Kind: recording.Leadership, From: -5, To: 9, Term: 7, Title: "b leads", Labels: []string{"leads"}}, {Kind: recording.Tick, Row: 1},
		}},
		Text:      "b stands.",
		Anonymous: "S2 stands.",
		Quotes:    []recording.Quote{{Line: line, Text: "became candidate"}},
	}
}

func TestDecodeReturnsWhatEncodeWrote(t *testing.T) {
	t.Parallel()
	want := []*recording.Account{small(), small()}
	got, err := recording.Decode(recording.Encode(want))
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestDecodeRefusesWhatDoesNotExist(t *testing.T) {
	t.Parallel()
	for name, damage := range map[string]func(*recording.Recording){
		"a moment of an unknown node":     func(r *recording.Recording) { r.Moments[1].Mark.Node = 3 },
		"a moment of no node":             func(r *recording.Recording) { r.Moments[1].Mark.Node = 0 },
		"a vote for an unknown node":      func(r *recording.Recording) { r.Moments[0].State.Vote = 3 },
		"an unknown role":                 func(r *recording.Recording) { r.Moments[0].State.Role = 9 },
		"a request to an unknown node":    func(r *recording.Recording) { r.Requests[0].To = 3 },
		"a request from the future":       func(r *recording.Recording) { r.Requests[0].Sent = 2 },
		"a request that arrives too late": func(r *recording.Recording) { r.Requests[0].Arrived = 3 },
		"too many nodes":                  func(r *recording.Recording) { r.Names = make([]string, core.NodesMax+1) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := small()
			damage(a.Recording)
			_, err := recording.Decode(recording.Encode([]*recording.Account{a}))
			require.ErrorIs(t, err, recording.ErrDamaged)
		})
	}
}

func TestDecodeRefusesChartsThatCannotBeDrawn(t *testing.T) {
	t.Parallel()
	for name, damage := range map[string]func(*recording.Chart){
		"an unknown row":  func(c *recording.Chart) { c.Shapes[0].Row = 2 },
		"an unknown kind": func(c *recording.Chart) { c.Shapes[0].Kind = recording.Tick + 1 },
		"no time":         func(c *recording.Chart) { c.To = c.From },
	} {
		a := small()
		damage(&a.Chart)
		_, err := recording.Decode(recording.Encode([]*recording.Account{a}))
		require.ErrorIs(t, err, recording.ErrDamaged, name)
	}
}

// Whatever the bytes are, a page can show what Decode returns.
func FuzzDecode(f *testing.F) {
	f.Add(recording.Encode(nil))
	f.Add(recording.Encode([]*recording.Account{small()}))
	f.Fuzz(func(t *testing.T, bytes []byte) {
		accounts, err := recording.Decode(bytes)
		if err != nil {
			require.ErrorIs(t, err, recording.ErrDamaged)
			return
		}
		for _, a := range accounts {
			for i := -1; i < len(a.Recording.Moments); i++ {
				a.Recording.Frame(i)
			}
			_ = a.Report.String()
		}
		again, err := recording.Decode(recording.Encode(accounts))
		require.NoError(t, err)
		require.Equal(t, recording.Encode(accounts), recording.Encode(again))
	})
}

func TestMomentOfLines(t *testing.T) {
	t.Parallel()
	r := small().Recording
	r.Moments[1].Lines = []recording.Line{{File: "b.log", Number: 7}}
	for _, row := range []struct {
		name  string
		lines []recording.Line
		want  int
	}{
		{"its line", []recording.Line{{File: "a.log", Number: 3}}, 0},
		{"a later line", []recording.Line{{File: "a.log", Number: 8}}, 0},
		{"a later line, and that of another moment", []recording.Line{{File: "a.log", Number: 8}, {File: "b.log", Number: 7}}, 1},
		{"an earlier line", []recording.Line{{File: "a.log", Number: 2}}, -1},
		{"another file", []recording.Line{{File: "c.log", Number: 3}}, -1},
		{"no line", nil, -1},
	} {
		require.Equal(t, row.want, r.MomentOf(row.lines), row.name)
	}
}
