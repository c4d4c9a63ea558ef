package logview_test

import (
	"bytes"
	"io"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/logview"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/timeline"
)

// withLogs returns a page that shows the log of one member over a run with a selected node.
func withLogs(t *testing.T) (*apptest.Page, *logview.Model) {
	page := apptest.New(t)
	page.Run(t, "campaign 1", "stabilize")
	page.Panels.Select(panels.Selection{Node: 2})
	line := timeline.New(page.Session, page.Dialogs, page.Notices)
	line.Reset()
	m := logview.New(page.Session, page.Panels, &line, page.Dialogs, page.Notices, page.Window, logview.Hooks{
		BeforeOpen: func() error { return nil },
		OpenScript: func(string, string) error { return nil },
	})
	log, err := os.ReadFile("../../../core/logs/testdata/leader-killed/etcd-1.log.gz")
	require.NoError(t, err)
	accounts, err := logs.Accounts([]logs.Source{{Name: "etcd-1.log", Open: func() (io.Reader, error) { return bytes.NewReader(log), nil }}})
	require.NoError(t, err)
	require.NoError(t, m.Open(recording.Encode(accounts), ""))
	return page, &m
}

func TestTheSessionStepsThroughLogsButCannotChangeThem(t *testing.T) {
	t.Parallel()
	page, m := withLogs(t)
	s := page.Session
	require.True(t, s.InMode(session.ModeLogs))
	require.Equal(t, m.Total(), s.Total())
	require.NoError(t, s.SeekIndex(2))
	require.NoError(t, s.Backward(session.StepEvent, 1))
	require.Equal(t, "etcd-1 starts for the first time.", s.Explanation.Sentence)
	require.ErrorIs(t, s.Execute(script.Do{Event: core.Crash{Node: 1}}), session.ErrRecorded)
	require.Empty(t, s.Choices())
}

func TestClosingLogsBringsTheRunBack(t *testing.T) {
	t.Parallel()
	page, m := withLogs(t)
	require.Zero(t, page.Panels.Selection)
	require.NoError(t, page.Do(t, m.Actions(), action.CloseLogs, ""))
	require.True(t, page.Session.InMode(session.ModeFreePlay))
	require.Equal(t, panels.Selection{Node: 2}, page.Panels.Selection)
	require.Equal(t, panels.TabInspector, page.Panels.Tab)
	_, elected := page.Session.Frame.Leader()
	require.True(t, elected)

	require.NoError(t, page.Do(t, m.Actions(), action.ReopenLogs, ""))
	require.Equal(t, "etcd-1", page.Session.Frame.Nodes[0].Name)
}
