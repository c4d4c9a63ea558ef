package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/search"
)

// serve does the searches that the page asks for, one after the other.
func serve(t *testing.T, m *app.Model) {
	t.Helper()
	for m.Search.Phase != search.Idle {
		var work browser.StartSearch
		for _, e := range m.Window.TakeRequests() {
			if asked, is := e.(browser.StartSearch); is {
				work = asked
			}
		}
		require.NotEmpty(t, work.Tasks)
		for i, task := range work.Tasks {
			answer, err := runSearchTask(task, func(run int) { require.NoError(t, m.Update(app.SearchProgress{Worker: i, Run: run})) })
			require.NoError(t, err)
			require.NoError(t, m.Update(app.SearchResult{Worker: i, Answer: string(answer)}))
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
	from, trace := m.Session.Frame.Event, m.Trace()
	require.NoError(t, m.Do("run for 100ms"))
	length := m.Session.Total()
	require.NoError(t, m.Seek(from))
	require.NoError(t, m.Update(app.Act{ID: action.Find, Arg: "leaders = 2"}))
	serve(t, m)
	require.Empty(t, m.Notices.Error)
	require.NoError(t, m.Do("expect leaders = 2"))
	require.LessOrEqual(t, m.Session.Frame.Event, from+12)
	require.Contains(t, m.Notices.Current.Text, "Found: leaders = 2.")

	require.NoError(t, m.Update(app.Act(m.Notices.Current.Buttons[0].Act)))
	require.Equal(t, from+1, m.Session.Frame.Event)
	require.NoError(t, m.Seek(from))
	require.Equal(t, trace, m.Trace())
	require.Less(t, m.Session.Total(), length)

	require.NoError(t, m.Update(app.Act{ID: action.Find, Arg: "leaders = 1"}))
	serve(t, m)
	require.Equal(t, from, m.Session.Frame.Event)
	require.Equal(t, "This holds here already: leaders = 1.", m.Notices.Current.Text)
}

func TestPageFindsTheShortestWay(t *testing.T) {
	t.Parallel()
	m := page(t)
	require.NoError(t, m.Do("run for 2s"))
	require.NoError(t, m.Do("crash leader"))
	require.NoError(t, m.Do("run until leader != none"))
	before, leader := m.Session.Frame.Event, m.Session.Explanation.Sentence
	require.NoError(t, m.Update(app.Act{ID: action.FindShortest}))
	serve(t, m)
	require.Less(t, m.Session.Frame.Event, 10)
	require.Contains(t, leader, "leader")
	require.Contains(t, m.Notices.Current.Text, "The same happens here after only")

	require.NoError(t, m.Update(app.Act{ID: action.FindShortest}))
	serve(t, m)
	require.Equal(t, "No shorter way leads here.", m.Notices.Current.Text)
	require.NoError(t, m.Update(app.Act{ID: action.GoToEvent, Arg: "1"}))
	require.Greater(t, before, m.Session.Total())
}

func TestFindRunSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	saved := string(page(t).Autosave.Bytes())
	for _, row := range []struct{ name, input, want string }{
		{"an unknown task", "dance 1\n" + saved, `unknown task "dance"`},
		{"a number is missing", "search 0 leaders = 2\n" + saved, `expected 3 numbers and a condition, but found "0 leaders = 2"`},
		{"no condition", "search 0 1 2\n" + saved, `expected 3 numbers and a condition, but found "0 1 2"`},
		{"no such shard", "search 3 2 5000 leaders = 2\n" + saved, "there is no shard 3/2; the shards are 0/2 to 1/2"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			_, err := runSearchTask([]byte(row.input), func(int) {})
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
	answer, err := runSearchTask([]byte("search 0 1 2 not safe\n"+string(m.Autosave.Bytes())), func(int) {})
	require.NoError(t, err)
	require.Regexp(t, `^gap 2 Linearizability .* not checked`, string(answer))

	m, err = app.New(core.Defaults(), 3)
	require.NoError(t, err)
	answer, err = runSearchTask([]byte("search 0 1 2 not safe\n"+string(m.Autosave.Bytes())), func(int) {})
	require.NoError(t, err)
	require.Equal(t, "gap 2 single steps were not checked: check-steps is off", string(answer))

	config = core.Defaults()
	config.Options.ReportSnapshots = false
	m, err = app.New(config, 3)
	require.NoError(t, err)
	answer, err = runSearchTask([]byte("search 0 1 2 not recovers\n"+string(m.Autosave.Bytes())), func(int) {})
	require.NoError(t, err)
	require.Regexp(t, `^undecided 2 .*recovers can't be checked`, string(answer))
	answer, err = runSearchTask([]byte("search 0 1 2 recovery = stuck\n"+string(m.Autosave.Bytes())), func(int) {})
	require.NoError(t, err)
	require.Equal(t, "gap 2 recovery was slow, or not promised", string(answer))
}

func TestASearchThatFindsNothingReportsOnlyItsProgress(t *testing.T) {
	t.Parallel()
	for machine, condition := range map[core.Machine]string{core.Defaults().Machine: "not safe", core.MachineAppender: "up = 2"} {
		config := core.Defaults()
		config.Machine, config.CheckSteps = machine, true
		m, err := app.New(config, 1)
		require.NoError(t, err)
		done := 0
		answer, err := runSearchTask([]byte("search 0 1 2 "+condition+"\n"+string(m.Autosave.Bytes())), func(run int) { done = run })
		require.NoError(t, err)
		require.Empty(t, answer, condition)
		require.Equal(t, 2, done, condition)
	}
}

// Shrinking a run twice as long can take a browser a minute.
func TestThePagesRunsStayShort(t *testing.T) {
	t.Parallel()
	h := page(t).Session.History()
	w := worldAfter(h)
	for seed := range uint64(20) {
		events := 0
		require.NoError(t, w.Play(seed+1, func(r *find.Run) bool { events = r.Cluster.Events(); return true }))
		require.LessOrEqual(t, events, len(h.Events())+w.Events, "run %d", seed+1)
	}
}

func TestAPanicIsTheFindingOfASearchForAnyViolation(t *testing.T) {
	t.Parallel()
	m := page(t)
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose-conf-change 1 r1\n"))
	var job search.Job
	tasks := job.Find("not safe", m.Session.History().At(), script.Save(m.Session.History()), 2).Tasks
	var next *browser.StartSearch
	for i, task := range tasks {
		fewRuns := strings.Replace(string(task), fmt.Sprint(search.RunsMax), "4", 1)
		answer, err := runSearchTask([]byte(fewRuns), func(int) {})
		require.NoError(t, err)
		require.Nil(t, next, "another worker may still find a violation")
		next, _, err = job.Finish(search.Result{Worker: i, Answer: string(answer)})
		require.NoError(t, err)
	}
	require.Equal(t, "not safe or any.panic != none", job.Condition)
	events, err := runSearchTask(next.Tasks[0], nil)
	require.NoError(t, err)
	require.NoError(t, m.Session.Load(m.Session.Script()+string(events)+script.ExpectPanic))
}

func TestASearchThatProvesNothingIsUndecided(t *testing.T) {
	t.Parallel()
	answer, err := runSearchTask([]byte("search 0 1 2 S9.term > 5\n"+string(page(t).Autosave.Bytes())), func(int) {})
	require.NoError(t, err)
	require.Regexp(t, `^undecided 2 no run could be judged: there is no S9`, string(answer))
}

// The page can't say that no run gets there if a known bug has left some of them stuck.
func TestPageFindsARunThatAKnownBugLeavesStuck(t *testing.T) {
	suite.FullOnly(t, "searches for a rare run")
	t.Parallel()
	m, err := app.New(core.Defaults(), 2)
	require.NoError(t, err)
	answer, err := runSearchTask([]byte("search 0 1 300 not recovers\n"+string(m.Autosave.Bytes())), func(int) {})
	require.NoError(t, err)
	require.Regexp(t, `^\d+ \d+$`, string(answer))
	events, err := runSearchTask([]byte("branch "+string(answer)+" not recovers\n"+string(m.Autosave.Bytes())), nil)
	require.NoError(t, err)
	require.NoError(t, m.Session.Load(m.Session.Script()+string(events)+"expect not recovers\n"))
}
