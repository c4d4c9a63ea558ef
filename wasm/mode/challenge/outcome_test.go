package challenge_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

func outcomes(m *app.Model) (list []string) {
	for _, step := range m.Challenges.Mode().Steps()[1:] {
		list = append(list, step.Outcome)
	}
	return list
}

func TestEachMoveSaysWhatItDid(t *testing.T) {
	t.Parallel()
	for name, rows := range map[string][][2]string{
		"majority-and-gone": {
			{"deliver 1>2", "S2 appends x=5"},
			{"deliver 2>1", "S1 doesn’t commit index 2"},
			{"deliver 1>2", "S2 appends an entry from term 3"},
			{"campaign 3", "S3 asks for votes in term 4"},
			{"stabilize", "S1 answers “ok”; S1 and S2 refuse to vote for S3"},
		},
		"just-enough-votes": {
			{"campaign 1", "S1 asks for votes in term 1"},
			{"deliver 1>2", "S2 votes for S1"},
			{"deliver 2>1", "S1 hasn’t won term 1 yet"},
			{"deliver 1>3", "S3 votes for S1"},
			{"deliver 3>1", "S1 wins term 1"},
		},
		"double-order": {
			{"propose 2 append cart tea", "S2 forwards the request to S1"},
			{"duplicate 2>1", "The message is on its way twice"},
		},
		"empty-promise": {
			{"propose 1 set x 5", "S1 appends x=5"},
			{"deliver 1>2", "S2 appends x=5"},
			{"crash 2", "S2 is down; S2 loses x=5"},
		},
	} {
		var moves, want []string
		for _, row := range rows {
			moves, want = append(moves, row[0]), append(want, row[1])
		}
		m := inChallenge(t, name, moves...)
		require.Equal(t, want, outcomes(m), name)
		require.NoError(t, m.Load(m.Challenges.Attempt().Result("Kim")))
		require.Equal(t, want, outcomes(m), "%s, as a result", name)
	}
}

func TestNoMoveOfASolutionIsSaidToChangeNothing(t *testing.T) {
	t.Parallel()
	for _, c := range suite.Sample(web.Challenges(), 6) {
		m := pagetest.Page(t, 3)
		require.NoError(t, m.Load(c.Text))
		if s := m.Challenges.Mode(); s.Challenge.Quiz == nil && !s.Challenge.IsImpossible() {
			pagetest.MakeMoves(t, m, s.Challenge.Solution...)
			require.NotContains(t, outcomes(m), "Nothing changes", c.Name)
			require.NotContains(t, outcomes(m), "", c.Name)
		}
	}
}
