package pagetest

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/settings"
	"glassraft/web"
)

// StepsMax limits every loop that steps until a condition holds.
const StepsMax = 5_000

// Three is the line of a script that starts a cluster of three nodes.
const Three = "add-nodes 3 voters=(1,2,3)\n"

// CourseLessons holds the built-in lessons, so that they are parsed only once.
var CourseLessons = web.Lessons()

// Page returns a page with a new cluster, without animation.
func Page(t require.TestingT, nodes int) *app.Model {
	m, err := app.New(core.Defaults(), nodes)
	require.NoError(t, err)
	m.Course.Lessons = slices.Clone(CourseLessons)
	m.Appearance.ReducedMotion = true
	return m
}

// ByEvents makes a page step by events instead of stops, so an action triggers no further events.
func ByEvents(m *app.Model) *app.Model {
	m.Session.ByEvents = true
	return m
}

// Press clicks a button. The button must be enabled.
func Press(t require.TestingT, m *app.Model, id action.ID) {
	require.Contains(t, Enabled(m), id)
	require.NoError(t, m.Update(app.Act{ID: id}))
}

// Click runs an action with an argument, as a click on a node or a message does. The action must succeed.
func Click(t require.TestingT, m *app.Model, id action.ID, arg string) {
	require.NoError(t, m.Update(app.Act{ID: id, Arg: arg}))
}

// Enabled returns the actions that are possible.
func Enabled(m *app.Model) []action.ID {
	var ids []action.ID
	for _, a := range m.Dispatcher.All() {
		if a.Enabled() {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// Until steps by events until the predicate holds.
func Until(t require.TestingT, m *app.Model, holds func(*view.Frame) bool) {
	for range StepsMax {
		if holds(m.Session.Frame) {
			return
		}
		Press(t, m, action.NextEvent)
	}
	require.Fail(t, "the condition did not become true", "within %d events", StepsMax)
}

// HasLeader reports whether a node leads.
func HasLeader(f *view.Frame) bool {
	_, ok := f.Leader()
	return ok
}

// HasMessages returns a predicate that holds when at least n messages are in flight.
func HasMessages(n int) func(*view.Frame) bool {
	return func(f *view.Frame) bool { return len(f.Messages) >= n }
}

// Led returns a new page that has run until a leader was elected, and that leader.
func Led(t require.TestingT, nodes int) (*app.Model, *view.Node) {
	m := Page(t, nodes)
	Until(t, m, HasLeader)
	return m, Leader(t, m)
}

// Leader returns the leader. The test fails if there is none.
func Leader(t require.TestingT, m *app.Model) *view.Node {
	n, ok := m.Session.Frame.Leader()
	require.True(t, ok, "there is no leader")
	return n
}

// FrameOf returns the current frame as the JavaScript API reports it, decoded from JSON.
func FrameOf(t testing.TB, m *app.Model) map[string]any {
	t.Helper()
	text, err := m.FrameJSON()
	require.NoError(t, err)
	var frame map[string]any
	require.NoError(t, json.Unmarshal(text, &frame))
	return frame
}

// Act is like Click, but first asserts that the action is enabled.
func Act(t require.TestingT, m *app.Model, id action.ID, arg string) {
	a, ok := m.Dispatcher.ByID(id)
	require.True(t, ok, id)
	require.True(t, a.Enabled(), id)
	require.NoError(t, m.Update(app.Act{ID: id, Arg: arg}))
}

// Send sends a message, which must not be refused.
func Send(t require.TestingT, m *app.Model, msg app.Msg) { require.NoError(t, m.Update(msg)) }

// TypeQuery types a text into the palette.
func TypeQuery(t require.TestingT, m *app.Model, text string) {
	require.NoError(t, m.Update(app.Input{Field: dialog.QueryField, Text: text}))
}

// AnimationFrameMs is roughly the time between two animation frames at 60 Hz.
const AnimationFrameMs = 16

// Animate simulates an animation frame that comes elapsedMs after the previous one.
func Animate(t require.TestingT, m *app.Model, elapsedMs float64) {
	require.NoError(t, m.Update(AnimationFrame(m, elapsedMs)))
}

// AnimationFrame returns the message that Animate sends. Above real time, one frame could cover minutes of the run, so it
// gets a time budget that lasts for a few events.
func AnimationFrame(m *app.Model, elapsedMs float64) app.Animate {
	const realTime, eventsMax = 1000, 40
	if session.Speeds[m.Session.Speed] <= realTime {
		return app.Animate{ElapsedMs: elapsedMs}
	}
	return app.Animate{ElapsedMs: elapsedMs, Late: LateAfter(eventsMax)}
}

// LateAfter returns a time budget that is used up after a number of events.
func LateAfter(events int) func() bool {
	return func() bool {
		events--
		return events <= 0
	}
}

// Settle runs animation frames until nothing on the page is moving.
func Settle(t require.TestingT, m *app.Model) {
	for i := 0; m.Moving(); i++ {
		require.Less(t, i, StepsMax, "the page keeps moving")
		Animate(t, m, AnimationFrameMs)
	}
}

// OwnRun returns the user's run, even while the page shows a preview or a repeat in its place.
func OwnRun(m *app.Model) *history.History {
	saved := *m
	defer func() { *m = saved }()
	m.Session.RestoreRun()
	return m.Session.History()
}

// LastLine returns the current event in the script language.
func LastLine(m *app.Model) string {
	lines := strings.Split(strings.TrimSpace(m.Session.Script()), "\n")
	return lines[len(lines)-1]
}

// MarkedChoice returns the choice of next event that the scheduler would make if the user didn't intervene.
func MarkedChoice(m *app.Model) (session.Choice, bool) {
	i := slices.IndexFunc(m.Session.Choices(), func(c session.Choice) bool { return c.Auto })
	if i < 0 {
		return session.Choice{}, false
	}
	return m.Session.Choices()[i], true
}

// SettingsOf returns the stored settings, or "".
func SettingsOf(m *app.Model) string { return m.Window.Read(settings.Key) }

// NewCluster starts a cluster from the dialog.
func NewCluster(t require.TestingT, m *app.Model, nodes int) {
	Press(t, m, action.NewCluster)
	Act(t, m, action.SetClusterSize, strconv.Itoa(nodes))
	Send(t, m, app.Submit{})
}
