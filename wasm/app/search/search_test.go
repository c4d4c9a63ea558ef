package search_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/search"
)

// tasks returns the first lines of the tasks.
func tasks(w *browser.StartSearch) []string {
	if w == nil {
		return nil
	}
	list := []string{}
	for _, task := range w.Tasks {
		line, saved, _ := strings.Cut(string(task), "\n")
		list = append(list, line+" of "+saved)
	}
	return list
}

// answered passes an answer to a search that continues after it.
func answered(t *testing.T, m *search.Job, worker int, answer string) []string {
	t.Helper()
	work, found, err := m.Finish(search.Result{Worker: worker, Answer: answer})
	require.NoError(t, err)
	require.Nil(t, found)
	return tasks(work)
}

// The run with the lowest number must win, whichever worker is faster.
func TestLowestRunWins(t *testing.T) {
	t.Parallel()
	var m search.Job
	work := m.Find("leaders = 2", 7, []byte("the run"), 3)
	require.Equal(t, []string{
		"search 0 3 5000 leaders = 2 of the run", "search 1 3 5000 leaders = 2 of the run", "search 2 3 5000 leaders = 2 of the run",
	}, tasks(&work))
	require.Nil(t, answered(t, &m, 0, "21 80"), "the others may find a lower one")
	require.Nil(t, m.Update(search.Progress{Worker: 1, Run: 20}))
	require.Equal(t, []string{"branch 17 90 leaders = 2 of the run"}, answered(t, &m, 2, "17 90"))
}

func TestSearchWaitsForLowerRuns(t *testing.T) {
	t.Parallel()
	var m search.Job
	m.Find("leaders = 2", 7, []byte("the run"), 2)
	require.Nil(t, m.Update(search.Progress{Worker: 1, Run: 4}))
	require.Nil(t, answered(t, &m, 0, "6 80"))
	before := m
	require.Nil(t, m.Update(search.Progress{Worker: 1, Run: 5}))
	require.Equal(t, []string{"branch 6 80 leaders = 2 of the run"}, tasks(m.Update(search.Progress{Worker: 1, Run: 6})))
	require.Equal(t, 6, m.Run)

	m = before // the page undoes messages like this
	require.Equal(t, []string{"branch 5 99 leaders = 2 of the run"}, answered(t, &m, 1, "5 99"))
	work, found, err := m.Finish(search.Result{Answer: "campaign 2\n"})
	require.NoError(t, err)
	require.Equal(t, "campaign 2\n", *found)
	require.Empty(t, tasks(work), "the worker must end")
	require.Equal(t, search.Job{}, m)
}

func TestNothingFound(t *testing.T) {
	t.Parallel()
	var m search.Job
	m.Find("leaders = 2", 7, nil, 2)
	require.Nil(t, m.Update(search.Progress{Worker: 1, Run: search.RunsMax / 2}))
	require.InDelta(t, 0.25, m.Fraction(), 0.001)
	require.Nil(t, answered(t, &m, 0, ""))
	_, found, err := m.Finish(search.Result{Worker: 1})
	require.Nil(t, found)
	require.EqualError(t, err, "leaders = 2: none of 5000 runs that continue from here gets there")
	require.Equal(t, search.Job{}, m)
}

func TestSearchSaysWhatWasNotChecked(t *testing.T) {
	t.Parallel()
	var m search.Job
	m.Find("not safe", 7, []byte("the run"), 3)
	require.Nil(t, answered(t, &m, 0, "gap 12 a check was undecided"))
	require.Nil(t, answered(t, &m, 1, "gap 3 a check was undecided"))
	_, _, err := m.Finish(search.Result{Worker: 2})
	require.EqualError(t, err, "not safe: none of 5000 runs that continue from here gets there; but in 15 of them, a check was undecided")
}

func TestTheLowestOfSeveralFoundRunsWins(t *testing.T) {
	t.Parallel()
	var m search.Job
	m.Find("up = 1", 7, []byte("the run"), 3)
	require.Nil(t, answered(t, &m, 0, "9 80"))
	before := m
	require.Nil(t, answered(t, &m, 2, "11 70"))
	require.InDelta(t, 20.0/15_000, m.Fraction(), 1e-9)
	require.InDelta(t, 9.0/15_000, before.Fraction(), 1e-9, "a rollback restores the progress")
	require.Equal(t, []string{"branch 9 80 up = 1 of the run"}, answered(t, &m, 1, ""))

	work := m.Simplify([]byte("another run"))
	require.Equal(t, []string{"way of another run"}, tasks(&work))
	require.Equal(t, search.Simplifying, m.Phase)
}

func TestSearchIsUndecidedOnlyIfEveryShardIs(t *testing.T) {
	t.Parallel()
	for answer, want := range map[string]string{
		"undecided 2500 there is no S9": "S9.up: undecided, because there is no S9",
		"":                              "S9.up: none of 5000 runs that continue from here gets there; but in 2500 of them, there is no S9",
	} {
		var m search.Job
		m.Find("S9.up", 7, []byte("the run"), 2)
		require.Nil(t, answered(t, &m, 0, "undecided 2500 there is no S9"))
		_, _, err := m.Finish(search.Result{Worker: 1, Answer: answer})
		require.EqualError(t, err, want)
	}
}
