package command_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func submitFaults(t *testing.T, m *app.Model, field, value string) {
	pagetest.Press(t, m, action.SetFaults)
	pagetest.Send(t, m, app.Input{Field: field, Text: value})
	pagetest.Send(t, m, app.Submit{})
}

func TestOnlyTheCheckOfRecoveryEndsDistance(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	pagetest.Click(t, m, action.MoveFar, "3")
	for _, line := range []string{"cut 1 2", "heal", "link loss=1%", "hostility cruel for=1s", "run for 2s", "add-nodes 1"} {
		require.NoError(t, m.Do(line))
		require.True(t, m.Session.Frame.Nodes[2].Far, line)
	}
	require.False(t, m.Session.Frame.Nodes[3].Far)
	require.NoError(t, m.Do("quiet all"))
	require.False(t, m.Session.Frame.Nodes[2].Far)
}

func TestFarNodesAndTheDialogsClientsAreSaved(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Act(action.MoveFar, "2")
	submitFaults(t, x.Model, "count", "3")
	require.NoError(t, x.Do("run for 3s"))
	var values []string
	for client := range core.ClientID(3) {
		operations := x.Session.Checks().Operations(client + 1)
		require.False(t, operations[len(operations)-1].Read, "a client begins with a write")
		for _, o := range operations {
			require.Regexp(t, `^(x|@c\d/\d+ set x 1\d\d)$`, o.Request)
			if _, value, isWrite := strings.Cut(o.Request, "set x "); isWrite {
				require.NotContains(t, values, value)
				values = append(values, value)
			}
		}
	}
	require.Equal(t, "101", slices.Min(values))

	file, scripted := pagetest.Page(t, 3), pagetest.Page(t, 3)
	pagetest.Send(t, file, app.FileOpened{Name: "run.graft", Content: x.Autosave.Bytes()})
	require.NoError(t, scripted.Load(x.Session.Script()))
	linked := pagetest.StartedWith(t, "", script.RunLink(script.SaveShort(x.Session.History())))
	for _, m := range []*app.Model{file, scripted, linked, x.Reload().Model} {
		require.Equal(t, x.TraceHash(), m.TraceHash())
		require.True(t, m.Session.Frame.Nodes[1].Far)
	}
}

func TestAStaleReadIsCaughtWithTheDialogsClients(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "config checkquorum=true read-only=lease-based\n"+pagetest.Three+"campaign 1\nstabilize\n")
	submitFaults(t, m, "count", "3")
	for _, line := range []string{"run for 300ms", "clock 1 1%", "partition 1", "run for 3s", "read 1 x", "run for 10ms"} {
		require.NoError(t, m.Do(line))
	}
	_, isCaught := m.Session.Checks().FirstViolation(check.Linearizability)
	require.True(t, isCaught)
}

func TestRoughFaultsBeginWithinHalfASecond(t *testing.T) {
	t.Parallel()
	for _, nodes := range []int{1, 3, 5} {
		for _, wait := range []string{"1ms", "730ms", "3100ms"} {
			m := pagetest.Page(t, nodes)
			require.NoError(t, m.Do("run for "+wait))
			submitFaults(t, m, "level", "rough")
			require.NoError(t, m.Do("run for 500ms"))
			require.Regexp(t, `(?m)^(crash|partition) `, m.Session.Script(), "%d nodes after %s", nodes, wait)
			pagetest.Press(t, m, action.RunToScript)
			require.NotRegexp(t, `(?m)^(crash|partition) `, m.Editor.Text, "a draft finds the seed again")
		}
	}
}

func TestARequestsTimeIncludesAnAttemptThatNoNodeTook(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "add-nodes 1 voters=(1)\ncampaign 1\nstabilize\npause 1\nadd-clients 1 operations=1 reads=100%\nrun for 300ms\nresume 1\nrun for 1s\n")
	status, _ := m.Session.Checks().StatusOf(m.Session.Checks().Newest(1)[0])
	took, _ := m.Session.Took(status)
	require.Equal(t, core.BaseClient().Timeout+20*core.Millisecond, took, "the timeout, and the pause before the retry")
}
