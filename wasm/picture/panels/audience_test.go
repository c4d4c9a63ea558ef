package panels_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

const (
	led = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"

	writeLesson = led + "say S1 leads.\npropose 1 set x 1\nstabilize 1\nsay S1 sends it.\ndeliver 1.7 now\nsay S2 has it.\n" +
		"propose 1 set x 2\nstabilize 1\nsay S1 sends more.\nyou crash 3\nstabilize\nsay S2 is enough.\n"
)

func panelText(m *app.Model, root string) string { return scenetest.TextIn(scene.Draw(m), root) }

// drawnMessages returns the messages on the stage and the arrows in the diagram.
func drawnMessages(m *app.Model) []vdom.Element {
	s := scene.Draw(m)
	arrived := slices.DeleteFunc(scenetest.Drawn(s, "cause."), func(e vdom.Element) bool { return e.Parent != ui.RootOverlay })
	return slices.Concat(arrived, scenetest.WithAttr(s, "data-testid", "message"), scenetest.WithAttr(s, "data-testid", "diagram.arrow"))
}

func TestAClickOnAnyMessageShowsItsFields(t *testing.T) {
	t.Parallel()
	for _, name := range []string{
		"play", "play presented", "play narrow", "play embedded", "play diagram", "play diagram presented",
		"lesson", "lesson presented", "lesson narrow", "lesson diagram",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m, next := pagetest.Opened(t, writeLesson), action.LessonContinue
			if strings.Contains(name, "play") {
				m, next = scenetest.AfterScript(t, led+"propose 1 set x 1\n"), action.Next
			}
			m.Session.ByEvents, m.Appearance.ReducedMotion = false, true
			m.Appearance.Presenting = strings.Contains(name, "presented")
			m.Window.Narrow, m.Window.Embedded = strings.Contains(name, "narrow"), strings.Contains(name, "embedded")
			if strings.Contains(name, "diagram") {
				pagetest.Press(t, m, action.ToggleDiagram)
			}
			arrived := 0
			for range 4 {
				pagetest.Press(t, m, next)
				pagetest.Settle(t, m)
				require.Empty(t, panelText(m, ui.RootInspector), "a step removes the fields")
				for _, e := range drawnMessages(m) {
					require.Equal(t, "0", scenetest.Attr(e, "tabindex"), "the keyboard reaches %s", e.Key)
					pagetest.Act(t, m, action.Deselect, "")
					m.Appearance.Presenting = strings.Contains(name, "presented")
					pagetest.Act(t, m, action.ID(scenetest.Attr(e, "data-act")), scenetest.Attr(e, "data-arg"))
					require.Contains(t, panelText(m, ui.RootInspector), "ID"+scenetest.Attr(e, "data-arg"))
					if _, isInFlight := m.Panels.SelectedMessage(); !isInFlight {
						arrived++
						require.False(t, ui.IsEnabled(m, action.DropMessage))
					}
				}
				if _, isInFlight := m.Panels.SelectedMessage(); isInFlight && m.Panels.Tab == panels.TabInspector {
					pagetest.Press(t, m, action.Deselect) // The tab follows a message for as long as it is in flight.
				}
			}
			require.Positive(t, arrived)
		})
	}
}

func TestAClickOnTheClientsRequestShowsIt(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, led, app.Act{ID: action.TogglePresenting})
	m.Session.ByEvents = false
	pagetest.Press(t, m, action.Propose)
	pagetest.Settle(t, m)
	request, _ := scenetest.RequireTestID(t, m, "caller")
	pagetest.Act(t, m, action.ID(scenetest.Attr(request, "data-act")), "")
	require.Contains(t, panelText(m, ui.RootInspector), "set x 1")
}

func TestRequestsShowTheFieldsOfFigure2(t *testing.T) {
	t.Parallel()
	for commands, want := range map[string]string{
		"propose 1 set x 1\nstabilize 1\n":              "term1leaderIdS1prevLogIndex1prevLogTerm1entriesindex 2leaderCommit1",
		"propose 1 set x 1\nstabilize 1\nstabilize 2 3": "term1successtruematches up to index2",
		"campaign 2\nstabilize 2\n":                     "term2candidateIdS2lastLogIndex1lastLogTerm1",
		"campaign 2\nstabilize 2\nstabilize 1 3\n":      "term2voteGrantedtrue",
	} {
		m := scenetest.AfterScript(t, led+commands, app.Act{ID: action.SelectMessage})
		require.Contains(t, panelText(m, ui.RootInspector), want)
	}
}

func TestAPresentationShowsWhyUntilTheNextStep(t *testing.T) {
	t.Parallel()
	for _, m := range []*app.Model{pagetest.Opened(t, writeLesson), scenetest.AfterScript(t, led+"propose 1 set x 1\n")} {
		m.Appearance.ReducedMotion = true
		pagetest.Press(t, m, action.TogglePresenting)
		for _, closingKey := range []string{"PageDown", "w", "Escape", "PageUp"} {
			require.Empty(t, panelText(m, ui.RootWhy))
			scenetest.RequireTestID(t, m, "ask-why")
			pagetest.Send(t, m, app.Key{Key: "w"})
			pagetest.Act(t, m, action.SelectNode, "2")
			require.NotEmpty(t, panelText(m, ui.RootWhy))
			pagetest.Send(t, m, app.Key{Key: closingKey})
			require.Empty(t, panelText(m, ui.RootWhy), closingKey)
			require.True(t, m.Appearance.Presenting)
		}
	}
}

func TestSelectingANodeKeepsWhyOpen(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, led, app.Act{ID: action.ShowTab, Arg: panels.TabWhy}, app.Act{ID: action.SelectNode, Arg: "3"})
	require.Equal(t, panels.TabWhy, m.Panels.Tab)
	pagetest.Act(t, m, action.SelectEntry, "1")
	pagetest.Press(t, m, action.Crash)
	require.Equal(t, panels.TabWhy, m.Panels.Tab, "only the selection covered it")
}
