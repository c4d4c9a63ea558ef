package pagetest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
)

// withStorage returns a window with a storage that takes the settings and the progress.
func withStorage(w browser.Window) browser.Window {
	stored := map[string]string{}
	w.Stored = func(key string) string { return stored[key] }
	w.Store = func(key, value string) bool {
		stored[key] = value
		return true
	}
	return w
}

// StartedWith returns a page that has started with the given saved settings and URL fragment. It autosaves its runs.
func StartedWith(t *testing.T, settings, fragment string) *app.Model {
	t.Helper()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons = slices.Clone(CourseLessons)
	m.Appearance.ReducedMotion = true
	require.NoError(t, m.Update(app.Start{
		Window: withStorage(browser.Window{Address: "https://example.org/", TabID: "t", Clock: func() int64 { return 1 }}),
		Visit:  navigation.Visit{Settings: settings, Fragment: fragment, ReducedMotion: true},
	}))
	return m
}

// Scripted returns a page at the end of a script. text must omit the script's version line.
func Scripted(t testing.TB, text string) *app.Model {
	m := Page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\n"+text))
	return m
}

// Leading returns a page on which S1 leads three nodes, and a write is committed.
func Leading(t testing.TB) *app.Model {
	return Scripted(t, Three+"campaign 1\nstabilize log-level=none\npropose 1 set x 1\nstabilize log-level=none\n")
}

// Started returns a page that has received app.Start, as it would in a browser.
func Started(t *testing.T) *app.Model {
	t.Helper()
	m := Page(t, 3)
	require.NoError(t, m.Update(app.Start{Window: withStorage(browser.Window{TabID: "a", Clock: func() int64 { return 0 }})}))
	return m
}

// QuizLesson is a short lesson with a question.
const QuizLesson = `glassraft 1
title A quiz
level basic
see all of it
section First
add-nodes 1 voters=(1)
say One node.
  It waits for
  its timeout.
see this part
section Second
ask Who leads?
  - S2
  + S1
run until leader = S1
say S1 leads.
expect leader = S1
section Third
say The end.
expect leader = none
crash 1
`

// Animated is like Page with three nodes, but with animation.
func Animated(t testing.TB) *app.Model {
	t.Helper()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons = slices.Clone(CourseLessons)
	return m
}

// Opened returns a page on which a script was opened as a file.
func Opened(t require.TestingT, text string) *app.Model {
	m := Page(t, 3)
	require.NoError(t, m.Update(app.FileOpened{Name: "a file", Content: []byte(text)}))
	require.True(t, m.Lessons.IsOpen())
	return m
}

// RandomRun returns a page with a run of many kinds of events, and a random seed.
func RandomRun(t *rapid.T) *app.Model {
	config := core.Defaults()
	config.Seed = rapid.Uint64().Draw(t, "seed")
	config.Options.AsyncStorageWrites = rapid.Bool().Draw(t, "async")
	m, err := app.New(config, rapid.IntRange(1, 4).Draw(t, "nodes"))
	require.NoError(t, err)
	m.Appearance.ReducedMotion = true
	lines := []string{"run until leader != none within 400ms", "run for 30ms", "run for 5ms", "propose 1 set x 1", "campaign 1", "crash 1", "restart 1", "snapshot 1", "cut 1 2", "heal"}
	for range rapid.IntRange(2, 6).Draw(t, "lines") {
		_ = m.Do(rapid.SampledFrom(lines).Draw(t, "line")) // some commands are not possible
	}
	if m.Do("crash 1") != nil { // The last event must be a milestone (see core/history).
		require.NoError(t, m.Do("restart 1"))
	}
	return m
}
