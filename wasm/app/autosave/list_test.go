package autosave_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/apptest"
)

// stored returns a saved run whose value has exactly the given size.
func stored(t *testing.T, id string, r autosave.Record, size int) autosave.Entry {
	r.Version = 1
	value, err := json.Marshal(r)
	require.NoError(t, err)
	return autosave.Entry{ID: id, Value: fmt.Sprintf("%-*s", size, value)}
}

// requests empties the window's queue, and describes the requests to the storage.
func requests(page *apptest.Page) string {
	var list []string
	for _, request := range page.Window.TakeRequests() {
		switch r := request.(type) {
		case browser.LockRun:
			list = append(list, "lock "+r.ID)
		case browser.ListRuns:
			list = append(list, "list")
		case browser.StoreRun:
			list = append(list, "store "+r.ID)
		case browser.DeleteRun:
			list = append(list, "delete "+r.ID)
		}
	}
	return strings.Join(list, ", ")
}

func TestTheListHasTheReadableRunsNewestFirst(t *testing.T) {
	t.Parallel()
	_, m := started(t)
	entries := []autosave.Entry{
		stored(t, "b", autosave.Record{Written: 1}, 0),
		stored(t, m.ID(), autosave.Record{Written: 1}, 0),
		{ID: "future", Value: `{"version":2}`},
		stored(t, "a", autosave.Record{Written: 2, Title: "Mine", Event: 3, Total: 4, Lesson: "lesson1.1.0.", Untouched: true}, 0),
	}
	entries[0].Open, entries[1].Open = true, true
	m.Start(entries)
	require.EqualExportedValues(t, []autosave.Summary{
		{ID: "a", Written: 2, Title: "Mine", Event: 3, Total: 4, Lesson: "lesson1.1.0.", Untouched: true},
		{ID: "b", Written: 1, Open: true},
		{ID: m.ID(), Written: 1, Current: true},
	}, m.Runs())
	require.Equal(t, m.Runs()[:1], m.OwnLessons())
}

func TestRunsAndOwnLessonsHaveSeparateLimits(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	entries := []autosave.Entry{stored(t, m.ID(), autosave.Record{}, 0), stored(t, "untouched", autosave.Record{Written: 99, Untouched: true}, 0)}
	for i := range 25 {
		entries = append(entries, stored(t, fmt.Sprint("lesson", i), autosave.Record{Written: int64(i), Title: fmt.Sprint(i), Lesson: "lesson1.1.0."}, 0))
	}
	for i := range 8 {
		entries = append(entries, stored(t, fmt.Sprint("run", i), autosave.Record{Written: int64(50 + i), Title: "7"}, 0))
	}
	m.Start(entries)
	m.OnListed(entries)
	require.Equal(t, "list", requests(page), "opening the page deletes nothing")
	m.OnListed(entries)
	require.Empty(t, requests(page), "nor does a run that nobody has touched")
	page.Run(t, "crash 1")
	m.OnListed(entries)
	require.Equal(t, "delete untouched, delete run0, delete lesson0", requests(page))
	require.Len(t, m.Runs(), 1+7+24)
	require.Zero(t, page.Notices.Warning)
}

func TestRunsAreDeletedOnlyIfThatMakesEnoughRoom(t *testing.T) {
	t.Parallel()
	for missing, want := range map[int][]string{0: {"delete old, store tab-1", "delete new, store tab-1", ""}, 1: {""}} {
		page, m := started(t)
		m.SetTitle(strings.Repeat("a", 1000))
		page.Run(t, "crash 1")
		m.Save()
		size := len(apptest.Requests[browser.StoreRun](page)[0].Value)
		own, old := stored(t, m.ID(), autosave.Record{}, size-500-missing), stored(t, "old", autosave.Record{Written: 1, Untouched: true}, 200)
		entries := []autosave.Entry{own, stored(t, "new", autosave.Record{Written: 2}, 300), old}
		for i, want := range want {
			m.OnStored(m.ID(), autosave.ProblemFull)
			require.Equal(t, "list", requests(page))
			m.OnListed(entries[:len(entries)-i])
			require.Equal(t, want, requests(page))
			require.Equal(t, i > 0, page.Notices.Warning.Text != "", "nobody misses an untouched run")
		}
		require.False(t, m.CanSave())
		m.StartRun()
		require.True(t, m.CanSave(), "the next run may fit")
	}
}

func TestAFullStorageFirstLosesTheRunsOverTheLimit(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	m.OnStored(m.ID(), autosave.ProblemFull)
	page.Run(t, "crash 1")
	m.Save()
	require.Equal(t, "list", requests(page), "nothing is written until there is room")
	var entries []autosave.Entry
	for i := range 9 {
		entries = append(entries, entry(t, fmt.Sprint(i), int64(i), 0))
	}
	m.OnListed(entries)
	require.Equal(t, "delete 0, delete 1, lock tab-1, list, store tab-1", requests(page))
}

func TestTheCurrentRunCannotBeDeleted(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	for _, id := range []string{"", m.ID()} {
		require.ErrorIs(t, page.Do(t, m.Actions(), action.DeleteSavedRun, id), action.ErrGone)
	}
	require.Empty(t, requests(page))
}

func TestAgesAreRoundedDown(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	for age, want := range map[time.Duration]string{
		time.Minute - time.Millisecond: "just now", time.Minute: "1 minute ago", 59 * time.Minute: "59 minutes ago",
		time.Hour: "1 hour ago", 23 * time.Hour: "23 hours ago", 24 * time.Hour: "1 day ago", 71 * time.Hour: "2 days ago",
	} {
		require.Equal(t, want, m.FormatAge(page.NowMs-age.Milliseconds()))
	}
}

func TestASuccessfulWriteForgetsTheFreedRoom(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	page.Run(t, "crash 1")
	m.Save()
	m.OnStored(m.ID(), autosave.ProblemFull)
	m.OnListed([]autosave.Entry{entry(t, "large", 1, 5000)})
	m.OnStored(m.ID(), autosave.ProblemNone)
	m.OnStored(m.ID(), autosave.ProblemFull)
	m.OnListed([]autosave.Entry{entry(t, "tiny", 1, 0)})
	require.False(t, m.CanSave())
	require.NotContains(t, requests(page), "delete tiny")
}
