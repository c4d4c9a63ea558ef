package challenge_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
)

// rowsOf returns each row's letter and moves.
func rowsOf(m *app.Model) (rows []string) {
	for _, row := range m.Challenges.Mode().Rows {
		var texts []string
		for _, move := range row.Moves {
			texts = append(texts, move.Text)
		}
		rows = append(rows, strings.TrimSpace(m.Challenges.Mode().Letter(row)+" "+strings.Join(texts, ", ")))
	}
	return rows
}

func TestEveryMoveHasARow(t *testing.T) {
	t.Parallel()
	m := inChallenge(t, "counting-copies", "deliver 1>2", "deliver 2>1")
	require.Equal(t, []string{"A deliver 1>2, drop 1>2", "B campaign 3"}, rowsOf(m))

	m = inChallenge(t, "anyone-will-do", "propose 1 set x 5", "partition 3")
	require.Equal(t, []string{"stabilize", "A partition 1", "partition 2, campaign 2", "B campaign 3", "heal"}, rowsOf(m))
}

func TestALetterMakesItsMoveAndHasNoOtherUse(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Load("glassraft 1\nchallenge Wait.\nadd-nodes 5 voters=(1,2,3,4,5)\nreach Never | term = 99\nallow campaign any\nallow deliver any\n"))
	pagetest.MakeMoves(t, m, "campaign 1", "campaign 1", "campaign 2", "campaign 3", "campaign 4", "campaign 5")
	require.Equal(t, "campaign 5", rowsOf(m)[28], "the letters have run out")
	s := m.Challenges.Mode()
	for _, m.Appearance.Presenting = range []bool{true, false} {
		for _, row := range s.Rows {
			key := strings.ToLower(s.Letter(row))
			if key == "" {
				continue
			}
			require.Equal(t, action.Invocation{ID: action.MakeMove, Arg: row.Moves[0].Text}, m.Dispatcher.ActionFor(key))
			for _, a := range m.Dispatcher.All() {
				if a.Key == key || a.AltKey == key {
					require.True(t, a.ID == action.BlackScreen || !s.Offers(&a), "%s has a use with some selection", key)
					require.NotContains(t, pagetest.Enabled(m), a.ID, key)
				}
			}
		}
	}
	second := s.Rows[1].Moves[0].Text
	pagetest.Send(t, m, app.Key{Key: "b"})
	require.Equal(t, second, m.Challenges.Attempt().Last.Text)
}

func TestAClickOnARowOnlyOpensIt(t *testing.T) {
	t.Parallel()
	m := pagetest.InChallenge(t, "campaign 1")
	v := m.Session.Frame.Messages[0]
	pagetest.Send(t, m, app.PointAt{Name: v.Name, Hovers: true})
	pagetest.Click(t, m, action.ChooseRow, v.Name)
	require.Equal(t, 1, m.Challenges.Attempt().Count)
	require.Equal(t, v.ID, m.Panels.Selection.Message)
	pagetest.Click(t, m, action.ChooseRow, v.Name)
	require.Zero(t, m.Panels.Selection)
}

func TestAMoveThatIsNotPossibleSaysWhy(t *testing.T) {
	t.Parallel()
	const start = "glassraft 1\nchallenge Wait.\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 1\nprocess-ready 1\n" +
		"reach Never | term = 99\nallow propose 1 set y 1\n"
	for name, row := range map[string]struct {
		allowed string
		moves   []string
		node    core.NodeID // 0 is the first message, which goes to S2
		want    string
	}{
		"no allowance":     {"campaign 3", nil, 2, "This challenge has no move for S2."},
		"all is possible":  {"campaign 3\nallow restart 3", nil, 3, ""},
		"used once":        {"once campaign (2,3)", []string{"campaign 3"}, 2, "“Time out” is used up: the challenge allows it only once."},
		"used twice":       {"2 times campaign 3", []string{"campaign 3", "campaign 3"}, 3, "“Time out” is used up: the challenge allows it 2 times."},
		"another line":     {"once campaign 3\nallow campaign any", []string{"campaign 3"}, 3, ""},
		"a leader":         {"campaign any", nil, 1, "“Time out” isn’t possible: S1 leads already."},
		"a follower":       {"read leader x", nil, 2, "“Read x” isn’t possible: S2 is not a leader."},
		"down":             {"campaign any\nallow once crash 3\nallow crash 2", []string{"crash 2"}, 2, "“Time out” isn’t possible: S2 is down. “Crash” isn’t possible: S2 is down."},
		"up":               {"restart 2", nil, 2, "“Restart” isn’t possible: S2 has not crashed."},
		"cut off":          {"partition any", []string{"partition 2"}, 2, "S2 is cut off already."},
		"another message":  {"deliver 1>3", nil, 0, "This challenge has no move for this message."},
		"only all at once": {"stabilize", nil, 0, "Here, messages travel together."},
		"a used drop":      {"once drop any", []string{"drop 1>3"}, 0, "“Drop” is used up: the challenge allows it only once."},
		"a paused node":    {"deliver any\nallow pause 2", []string{"pause 2"}, 0, "“Deliver” isn’t possible: S2 is frozen."},
		"a dead end":       {"campaign 3\nbudget 1", []string{"campaign 3"}, 3, "This is a dead end. Undo a move first."},
	} {
		m := pagetest.Page(t, 3)
		require.NoError(t, m.Load(start+"allow "+row.allowed+"\n"), name)
		pagetest.MakeMoves(t, m, row.moves...)
		piece := panels.Selection{Node: row.node}
		if row.node == 0 {
			piece.Message = m.Session.Frame.Messages[0].ID
		}
		require.Equal(t, row.want, strings.Join(m.Challenges.Obstacles(piece), " "), name)
	}
}
