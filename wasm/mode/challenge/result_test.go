package challenge_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
	game "glassraft/wasm/mode/challenge"
)

func TestHomeworkWithoutANameIsHandedInOnlyAfterAWarning(t *testing.T) {
	t.Parallel()
	handsIn := func(m *app.Model, id action.ID) bool {
		pagetest.Press(t, m, id)
		for _, request := range m.Window.TakeRequests() {
			switch request.(type) {
			case browser.Copy, browser.Download:
				return true
			}
		}
		return false
	}
	for _, id := range []action.ID{action.CopyResult, action.SaveResult} {
		for name, isEnough := range map[string]bool{"": false, "  ": false, "Kim": true} {
			m := solvedWithADetour(t)
			pagetest.Send(t, m, app.Input{Field: game.PlayerField, Text: name})
			require.Equal(t, isEnough, handsIn(m, id), "%s as %q", id, name)
			require.Equal(t, !isEnough, m.Challenges.Mode().HandingIn, "the warning opens the field for the name")
			require.True(t, handsIn(m, id), "%s again as %q", id, name)
		}
	}
}

func TestASolutionIsHandedInAfterStartingAgain(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Send(app.FileOpened{Name: "homework.txt", Content: []byte(pagetest.TwoLeaders(t))})
	play := func(moves ...string) {
		for _, move := range moves {
			x.Act(action.MakeMove, move)
		}
	}
	requireHandedIn := func(moves []string) {
		t.Helper()
		x.Send(app.Input{Field: game.PlayerField, Text: "Kim"})
		x.Act(action.SaveResult)
		c, err := challenge.Parse(string(x.Files[len(x.Files)-1].Bytes))
		require.NoError(t, err)
		require.Equal(t, moves, c.Result.Lines)
	}
	first := solvedWithADetour(t).Challenges.Attempt().Texts()
	play(first...)
	x.Act(action.RestartChallenge)
	requireHandedIn(first)
	play("campaign 3")
	requireHandedIn(first)
	x = x.Reload()
	requireHandedIn(first)

	second := []string{"campaign 3", "campaign 1", "deliver 1>2", "deliver 3>2", "deliver 2>1", "deliver 2>3"}
	play(second[1:]...)
	requireHandedIn(second)
}
