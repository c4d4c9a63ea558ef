package app_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/session"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
	"glassraft/web"
)

// stepsMax limits every loop that steps until a condition holds.
const stepsMax = 5_000

// three is the line of a script that starts a cluster of three nodes.
const three = "add-nodes 3 voters=(1,2,3)\n"

// courseLessons is parsed only once.
var courseLessons = web.Lessons()

// sample returns all rows, or with -short every sixth.
func sample[T any](rows []T) []T {
	if !testing.Short() {
		return rows
	}
	var some []T
	for chunk := range slices.Chunk(rows, 6) {
		some = append(some, chunk[0])
	}
	return some
}

// page returns a page with a new cluster, without animation.
func page(t require.TestingT, nodes int) *app.Model {
	m, err := app.New(core.Defaults(), nodes)
	require.NoError(t, err)
	m.Course.Lessons = slices.Clone(courseLessons)
	m.Appearance.ReducedMotion = true
	return m
}

// press clicks a button. The button must be enabled.
func press(t require.TestingT, m *app.Model, id action.ID) {
	require.Contains(t, enabled(m), id)
	require.NoError(t, m.Update(app.Act{ID: id}))
}

// click clicks something with an argument.
func click(t require.TestingT, m *app.Model, id action.ID, arg string) {
	require.NoError(t, m.Update(app.Act{ID: id, Arg: arg}))
}

// enabled returns the actions that are possible.
func enabled(m *app.Model) []action.ID {
	var ids []action.ID
	for _, a := range m.Dispatcher.All() {
		if a.Enabled() {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// until presses Next until the predicate holds.
func until(t require.TestingT, m *app.Model, holds func(*view.Frame) bool) {
	for range stepsMax {
		if holds(m.Session.Frame) {
			return
		}
		press(t, m, action.Next)
	}
	require.Fail(t, "the condition did not become true", "within %d events", stepsMax)
}

func hasLeader(f *view.Frame) bool { _, ok := f.Leader(); return ok }

func hasMessages(n int) func(*view.Frame) bool {
	return func(f *view.Frame) bool { return len(f.Messages) >= n }
}

// led returns a page with a leader, and the leader.
func led(t require.TestingT, nodes int) (*app.Model, *view.Node) {
	m := page(t, nodes)
	until(t, m, hasLeader)
	return m, leader(t, m)
}

// leader returns the leader. The test fails if there is none.
func leader(t require.TestingT, m *app.Model) *view.Node {
	n, ok := m.Session.Frame.Leader()
	require.True(t, ok, "there is no leader")
	return n
}

// visibleState is all that the user can see of a page, for tests in which nothing may change.
type visibleState struct {
	Frame, Before *view.Frame
	Why           view.Explanation
	WhyAt         int
	Pace          session.Pace
	Choices       []session.Choice
	Cursor        int
	Weather       schedule.Options
	Total         int
	Trace         string

	Tab, Menu, Request string
	Selection          panels.Selection
	LastIndex          core.Index
	Sizes              map[string]stage.Size
	Appearance         string
	Stage              stage.Plan
	Zoom               stage.Zoom
	Line               *[2]stage.Point
	Error, Output      string
	Dialog             dialog.Dialog
}

func seen(m *app.Model) visibleState {
	s, p, a := &m.Session, &m.Panels, &m.Appearance
	v := visibleState{
		Frame: s.Frame, Before: s.Before, Why: s.Explanation, WhyAt: s.ExplainedEvent,
		Pace:    session.Pace{Playing: s.Playing, Speed: s.Speed, Step: s.Step, Clock: s.Clock},
		Choices: s.Choices(), Cursor: s.Cursor(), Weather: s.Weather(), Total: s.Total(), Trace: m.Trace(),
		Tab: p.Tab, Menu: m.Dialogs.Menu, Request: m.Commands.Request, Selection: p.Selection, LastIndex: p.LastIndex, Sizes: p.Sizes,
		Appearance: fmt.Sprint(a.Theme, a.HighContrast, a.ReducedMotion, a.Presenting, a.BlackScreen, a.TallPanel),
		Stage:      *m.Stage.Plan(), Zoom: m.Stage.Zoom, Line: m.Stage.Line, Error: m.Notices.Error, Output: m.Notices.Output,
	}
	if d := m.Dialogs.Current; d != nil {
		v.Dialog = *d
		v.Dialog.Action, v.Dialog.Values = action.Action{ID: d.Action.ID}, maps.Clone(d.Values)
	}
	return v
}

// frameOf decodes the frame of the API.
func frameOf(t testing.TB, m *app.Model) map[string]any {
	t.Helper()
	text, err := m.FrameJSON()
	require.NoError(t, err)
	var frame map[string]any
	require.NoError(t, json.Unmarshal(text, &frame))
	return frame
}
