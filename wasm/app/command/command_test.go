package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/command"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/stage"
)

func commands(t *testing.T) (*apptest.Page, *command.Model) {
	page := apptest.New(t)
	page.Run(t, "campaign 1", "stabilize")
	return page, new(command.New(page.Session, page.Panels, &stage.Model{}, page.Notices))
}

func lastEvent(page *apptest.Page) string {
	h := page.Session.History()
	return h.Event(h.At()).String()
}

func TestProposeGoesToTheSelectedNodeOrElseTheLeader(t *testing.T) {
	t.Parallel()
	page, m := commands(t)
	m.SetRequest("set y 2")
	require.NoError(t, page.Do(t, m.Actions(), action.Propose, ""))
	require.Equal(t, "propose 1 set y 2", lastEvent(page))
	page.Panels.Select(panels.Selection{Node: 3})
	require.NoError(t, page.Do(t, m.Actions(), action.Propose, ""))
	require.Equal(t, "propose 3 set y 2", lastEvent(page))
	page.Run(t, "crash 3")
	require.NoError(t, page.Do(t, m.Actions(), action.Propose, ""))
	require.Equal(t, "propose 1 set y 2", lastEvent(page))
}

func TestAnInvalidRequestIsAboutItsField(t *testing.T) {
	t.Parallel()
	page, m := commands(t)
	m.SetRequest("nonsense")
	var about core.ArgumentError
	require.ErrorAs(t, page.Do(t, m.Actions(), action.Propose, ""), &about)
	require.Equal(t, command.RequestField, about.Argument)
}

func TestIsolatingANodeKeepsEarlierCuts(t *testing.T) {
	t.Parallel()
	page, m := commands(t)
	page.Run(t, "cut 2 3")
	require.NoError(t, page.Do(t, m.Actions(), action.Isolate, ""))
	require.Len(t, page.Session.Frame.Links, 5, "four links of the leader, and the one from S2 to S3")
}
