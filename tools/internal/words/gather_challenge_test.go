package words_test

import (
	"strings"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/web"
)

// wordlessChallenge has no words of its own, since a challenge's texts are not among the page's.
const wordlessChallenge = `glassraft 1
config seed=1 without=one-vote
title …
challenge …
level basic
add-nodes 3 voters=(1,2,3)
reach … | S1.role = leader and S3.role = leader and commit = 0
keep … | S2.up
allow campaign (1,3)
allow deliver any
allow drop any
allow once crash 2
allow stabilize
budget 7
hint …
hint …
impossible
  - …
  - ……
solution
  campaign 1
  campaign 3
  deliver 1>2
  deliver 3>2
  deliver 2>1
  deliver 2>3
`

// challengeScreen collects what the page says around a challenge: while it is played, after each way to end it, and in a result.
func (g *gatherer) challengeScreen() {
	m := g.page()
	m.Course.Challenges = []web.Challenge{{Name: "a", Number: 1, Title: "…", Text: wordlessChallenge}, {Name: "b"}}
	do := func(acts ...string) {
		for _, act := range acts {
			id, arg, _ := strings.Cut(act, " ")
			require.NoError(g.t, m.Update(app.Act{ID: action.ID(id), Arg: arg}), act)
			g.look(m)
			for _, v := range m.Session.Frame.Messages {
				require.NoError(g.t, m.Update(app.PointAt{Name: v.Name}))
				g.look(m)
			}
		}
	}
	do("open-challenge a", "help", "close", "select 1", "select 2", "move campaign 1", "hand-in", "hand-in", "challenge-hint", "move-list", "move-list",
		"impossible", "impossible-reason 1", "impossible-check", "impossible", "move crash 2", "move-undo", "share", "close",
		"move campaign 3", "move drop 1>3", "move deliver 1>2", "move deliver 3>2", "move deliver 2>1", "move drop 2>3", "move-undo", "move deliver 2>3",
		"replay-best", "move-to 6", "replay-end", "replay-rules", "move-to 1", "move-to 5", "move-to 7", "replay-end")
	result := m.Challenges.Attempt().Result("")
	do("move-to 2", "move deliver 1>2", "move deliver 3>2", "move deliver 2>1", "move deliver 2>3", "free-play")
	for _, change := range [][2]string{{}, {"budget 7", "budget 8"}, {"title …", "title ……"}, {"  deliver 2>3\n", ""}} {
		require.NoError(g.t, m.Load(strings.Replace(result, change[0], change[1], 1)))
		do("select 1", "move-undo", "share", "close")
	}
	require.NoError(g.t, m.Load(strings.Replace(wordlessChallenge, "- ……", "+ ……", 1)))
	do("move impossible 2", "share")
}
