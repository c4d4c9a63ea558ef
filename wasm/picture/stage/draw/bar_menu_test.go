package draw_test

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// clickable returns the actions of the elements whose keys have a prefix, unless they are grey.
func clickable(m *app.Model, prefix string) (ids []string) {
	for _, e := range scenetest.Drawn(scene.Draw(m), prefix) {
		id := cmp.Or(scenetest.Attr(e, "data-match"), scenetest.Attr(e, "data-act"))
		if id != "" && scenetest.Attr(e, "aria-disabled") == "" {
			ids = append(ids, id)
		}
	}
	return ids
}

func TestEachActionCanBeReachedWithoutAKeyboard(t *testing.T) {
	t.Parallel()
	for _, moment := range pagetest.Moments {
		m := moment.Arrange(t)
		pagetest.Send(t, m, app.Narrow(true))
		reached := clickable(m, "")
		for _, tap := range []app.Act{
			{ID: action.ToggleMenu, Arg: action.MainMenu},
			{ID: action.ToggleMenu, Arg: action.BarMenu},
			{ID: action.OpenPalette},
		} {
			pagetest.Send(t, m, tap)
			reached = append(reached, clickable(m, "")...)
		}
		for _, a := range m.Dispatcher.All() {
			if a.Label != "" && a.Enabled() {
				require.Contains(t, reached, string(a.ID), moment.Name)
			}
		}
	}
}

func TestARightClickOffersAllActionsOfItsNode(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.SelectNode, Arg: "2"}, app.Act{ID: action.Play})
	pagetest.Send(t, m, app.RightClick{Node: 3})
	require.False(t, m.Moving(), "the run waits, so that the items stay in place")
	items := clickable(m, "menu.bar")
	require.Contains(t, items, string(action.Crash))
	pagetest.Press(t, m, action.Crash)
	require.False(t, m.Session.Frame.Nodes[2].Up)
	require.Empty(t, m.Dialogs.Menu)
}

func TestAPhonesMenuHasTheButtonsThatItsFooterLacks(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.ToggleMenu, Arg: action.BarMenu})
	wide := clickable(m, "menu.bar")
	pagetest.Send(t, m, app.Narrow(true))
	for _, id := range []action.ID{action.Read, action.Snapshot, action.SetView, action.NewCluster} {
		require.Contains(t, clickable(m, "menu.bar"), string(id))
		require.NotContains(t, wide, string(id))
	}
}

// The footer has no room for the speed on a phone, whether it is upright or sideways, or has a panel open.
func TestTheMenuOffersTheSpeed(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.ToggleMenu, Arg: action.BarMenu})
	for _, isNarrow := range []bool{false, true} {
		pagetest.Send(t, m, app.Narrow(isNarrow))
		require.Contains(t, clickable(m, "menu.bar"), string(action.SetSpeed))
	}
}
