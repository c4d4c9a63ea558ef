package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/search"
)

// serve does the searches that the page asks for, one after the other.
func serve(t *testing.T, m *app.Model) {
	t.Helper()
	for m.Search.Step != search.Idle {
		var work search.Work
		for _, e := range m.Errands() {
			if asked, is := e.(search.Work); is {
				work = asked
			}
		}
		require.NotEmpty(t, work.Tasks)
		for i, task := range work.Tasks {
			answer, err := findRun(task, func(run int) { require.NoError(t, m.Update(search.Told{Worker: i, Run: run})) })
			require.NoError(t, err)
			require.NoError(t, m.Update(search.Answered{Worker: i, Answer: string(answer)}))
		}
	}
}

func page(t *testing.T) *app.Model {
	t.Helper()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	return m
}

// What a search finds must open as a branch of the run, which stays as it is.
func TestPageFindsABranch(t *testing.T) {
	t.Parallel()
	m := page(t)
	require.NoError(t, m.Do("run until leader != none"))
	from, trace := m.Frame.Event, m.Trace()
	require.NoError(t, m.Do("run for 100ms"))
	length := m.Total()
	require.NoError(t, m.Seek(from))
	require.NoError(t, m.Update(app.Act{ID: "find", Arg: "leaders = 2"}))
	serve(t, m)
	require.Empty(t, m.Error)
	require.NoError(t, m.Do("expect leaders = 2"))
	require.LessOrEqual(t, m.Frame.Event, from+12)
	require.Contains(t, m.Banner.Text, "Found: leaders = 2.")

	require.NoError(t, m.Update(m.Banner.Buttons[0].Act))
	require.Equal(t, from+1, m.Frame.Event)
	require.NoError(t, m.Seek(from))
	require.Equal(t, trace, m.Trace())
	require.Less(t, m.Total(), length)

	require.NoError(t, m.Update(app.Act{ID: "find", Arg: "leaders = 1"}))
	serve(t, m)
	require.Equal(t, from, m.Frame.Event)
	require.Equal(t, "This holds here already: leaders = 1.", m.Banner.Text)
}

func TestPageFindsTheShortestWay(t *testing.T) {
	t.Parallel()
	m := page(t)
	require.NoError(t, m.Do("run for 2s"))
	require.NoError(t, m.Do("crash leader"))
	require.NoError(t, m.Do("run until leader != none"))
	before, leader := m.Frame.Event, m.Why.Sentence
	require.NoError(t, m.Update(app.Act{ID: "way"}))
	serve(t, m)
	require.Less(t, m.Frame.Event, 10)
	require.Contains(t, leader, "leader")
	require.Contains(t, m.Banner.Text, "The same happens here after only")

	require.NoError(t, m.Update(app.Act{ID: "way"}))
	serve(t, m)
	require.Equal(t, "No shorter way leads here.", m.Banner.Text)
	require.NoError(t, m.Update(app.Act{ID: "go-to", Arg: "1"}))
	require.Greater(t, before, m.Total())
}

func TestFindRunSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	saved := string(page(t).Saved())
	for _, row := range []struct{ name, input, want string }{
		{"an unknown task", "dance 1\n" + saved, `unknown task "dance"`},
		{"a number is missing", "search 0 leaders = 2\n" + saved, `"0 leaders = 2" (legal: 3 numbers and a condition)`},
		{"no such shard", "search 3 2 5000 leaders = 2\n" + saved, "no such shard: 3/2 (legal: 0/2 to 1/2)"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			_, err := findRun([]byte(row.input), func(int) {})
			require.EqualError(t, err, row.want)
		})
	}
}

func TestSearchAnswersWithItsGap(t *testing.T) {
	t.Parallel()
	config := core.Defaults()
	config.Machine = core.MachineAppender
	m, err := app.New(config, 3)
	require.NoError(t, err)
	answer, err := findRun([]byte("search 0 1 2 not safe\n"+string(m.Saved())), func(int) {})
	require.NoError(t, err)
	require.Regexp(t, `^gap 2 Linearizability .* not checked`, string(answer))
}
