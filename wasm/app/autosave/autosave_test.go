package autosave_test

import (
	"encoding/json"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/session"
)

func started(t *testing.T) (*apptest.Page, *autosave.Model) {
	page := apptest.New(t)
	m := autosave.New(page.Session, page.Window, page.Notices, page.Dialogs)
	m.StartRun()
	m.MarkUntouched()
	return page, &m
}

// entry returns a saved run that the user has worked on.
func entry(t *testing.T, id string, writtenMs int64, size int) autosave.Entry {
	value, err := json.Marshal(autosave.Record{Version: 1, Written: writtenMs, Run: make([]byte, size)})
	require.NoError(t, err)
	return autosave.Entry{ID: id, Value: string(value)}
}

func TestAChangedRunIsWrittenOnce(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	_, dirty := m.DueIn()
	require.False(t, dirty)
	page.Run(t, "crash 1")
	page.NowMs += 500
	ms, dirty := m.DueIn()
	require.True(t, dirty)
	require.EqualValues(t, 1500, ms)

	m.Flush()
	m.Flush()
	writes := apptest.Requests[browser.StoreRun](page)
	require.Len(t, writes, 1)
	record, err := autosave.Entry{Value: writes[0].Value}.Read()
	require.NoError(t, err)
	h, err := script.Load(record.Run, nil)
	require.NoError(t, err)
	require.Equal(t, page.Session.History().Trace(), h.Trace())
}

func TestARunThatOnlyPlayedByItselfIsDeletedAtItsEnd(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	from := m.State()
	require.NoError(t, page.Session.Forward(session.StepEvent, 5))
	m.RecordUnattendedPlay(from)
	m.Flush()
	require.Empty(t, m.SaveIfTouched())
	m.EndRun()
	require.Equal(t, []browser.DeleteRun{{ID: m.ID()}}, apptest.Requests[browser.DeleteRun](page))
}

func TestAFullStorageCostsTheOldestRun(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	page.Run(t, "crash 1")
	m.Save()
	m.OnStored(m.ID(), autosave.ProblemFull)
	page.Window.TakeRequests()
	open := entry(t, "open", 1, 5000)
	open.Open = true
	m.OnListed([]autosave.Entry{entry(t, "new", 3, 5000), entry(t, "old", 2, 5000), open})
	requests := page.Window.TakeRequests()
	require.Len(t, requests, 2)
	require.Equal(t, browser.DeleteRun{ID: "old"}, requests[0])
	require.IsType(t, browser.StoreRun{}, requests[1])
	require.Contains(t, page.Notices.Banner.Text, "deleted your oldest one")
}

func TestADeniedStorageIsReportedOnce(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	m.OnStored(m.ID(), autosave.ProblemDenied)
	m.WarnIfUnsaved()
	require.Empty(t, page.Notices.Banner.Text, "there is nothing to lose yet")
	page.Run(t, "crash 1")
	m.WarnIfUnsaved()
	require.Contains(t, page.Notices.Banner.Text, "doesn't let the page save")
	page.Notices.Dismiss()
	m.WarnIfUnsaved()
	require.Empty(t, page.Notices.Banner.Text)
	require.False(t, m.CanSave())
}

func TestTheOldestDraftsOfALessonAreDeletedFirst(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	var drafts []autosave.Entry
	for i := range 9 { // the latest one, and one more than there is room for next to the current run
		value, err := json.Marshal(autosave.Record{Version: 1, Written: int64(i), Title: "Mine", Lesson: "lesson1.1.0."})
		require.NoError(t, err)
		drafts = append(drafts, autosave.Entry{ID: strconv.Itoa(i), Value: string(value)})
	}
	m.OnListed(drafts)
	require.Equal(t, []browser.DeleteRun{{ID: "0"}}, apptest.Requests[browser.DeleteRun](page))
}
