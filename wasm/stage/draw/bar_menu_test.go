package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// clickable returns the actions of the elements whose keys have a prefix, and the names of the submenus among them.
func clickable(m *app.Model, prefix string) (ids, submenus []string) {
	for _, e := range scenetest.Drawn(scene.Draw(m), prefix) {
		switch id := scenetest.Attr(e, "data-act"); action.ID(id) {
		case "":
		case action.ToggleSubmenu:
			submenus = append(submenus, scenetest.Attr(e, "data-arg"))
		default:
			ids = append(ids, id)
		}
	}
	return ids, submenus
}

func TestTheMouseReachesEveryUsualActionFromTheBar(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"": `propose read propose-key add-clients campaign transfer partition isolate cut link hostility crash crash-torn power-cut
			pause add-node add-learner demote remove snapshot disk-hang clock timeout align split-vote palette`,
		"crash 2\ncut 1 3\n":                                        "heal restart restart-all wipe",
		"snapshot 2\ndisk 2 hang\npause 2\n":                        "compact disk-work resume",
		"propose-conf-change 1 l2\nstabilize\n":                     "promote",
		"propose-conf-change 1 l3 transition=explicit\nstabilize\n": "leave-joint",
	} {
		for _, screen := range []app.Msg{app.Narrow(false), app.Narrow(true), app.Act{ID: action.TogglePresenting}} {
			m := scenetest.AfterScript(t, scenetest.LedCluster+script, app.Act{ID: action.SelectNode, Arg: "2"})
			pagetest.Send(t, m, screen)
			pagetest.Click(t, m, action.ToggleMenu, action.BarMenu)
			inMenu, submenus := clickable(m, "menu.bar")
			for _, name := range submenus {
				pagetest.Click(t, m, action.ToggleSubmenu, name)
				items, _ := clickable(m, "menu.bar")
				inMenu = append(inMenu, items...)
			}
			inBar, _ := clickable(m, "button.context.")
			require.Subset(t, append(inMenu, inBar...), pagetest.Words(want), script)
			for _, id := range inBar {
				require.NotContains(t, inMenu, id, "the menu repeats nothing")
			}
		}
	}
}

func TestARightClickOffersAllActionsOfItsNode(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.SelectNode, Arg: "2"}, app.Act{ID: action.Play})
	pagetest.Send(t, m, app.RightClick{Node: 3})
	require.False(t, m.Moving(), "the run waits, so that the items stay in place")
	items, _ := clickable(m, "menu.bar")
	require.Contains(t, items, string(action.Crash))
	pagetest.Press(t, m, action.Crash)
	require.False(t, m.Session.Frame.Nodes[2].Up)
	require.Empty(t, m.Dialogs.Menu)
}
