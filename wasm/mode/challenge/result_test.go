package challenge_test

import (
	"testing"

	"github.com/stretchr/testify/require"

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
