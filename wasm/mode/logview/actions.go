package logview

import (
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
)

// Actions returns the actions on logs.
func (m *Model) Actions() []action.Action {
	return []action.Action{
		{
			ID: action.OpenLogs, Label: "Read etcd logs", Help: "Find out from its logs what happened in a real etcd cluster",
			Do: action.Simple(func() { m.dialogs.Open(dialog.Logs) }),
		},
		{
			ID: action.ReopenLogs, Label: "Back to the report", Help: "Show the logs again that you have opened",
			Enabled: func() bool { return !m.IsOpen() && m.Clusters() > 0 },
			Do:      action.NoArg(m.reopen),
		},
		{
			ID: action.CloseLogs, Label: "Close the logs", Help: "Go back to the simulated cluster",
			Enabled: m.IsOpen,
			Do:      action.NoArg(m.Close),
		},
		{
			ID: action.CopyReport, Label: "Copy the report", Help: "Copy the report without the names of members, hosts and files",
			Enabled: m.IsOpen,
			Do:      action.Simple(func() { m.window.Send(browser.Copy{Text: m.Text(true, m.window.Address)}) }),
		},
		{
			ID: action.CopyNamedReport, Label: "Copy with names", Help: "Copy the report with the names of members, hosts and files",
			Enabled: m.IsOpen,
			Do:      action.Simple(func() { m.window.Send(browser.Copy{Text: m.Text(false, m.window.Address)}) }),
		},
		{
			ID: action.ShowEvidence, Help: "Show the lines that prove this, and the moment in the timeline",
			Enabled: m.IsOpen,
			Do:      m.toggleEvidence,
		},
		{
			ID: action.SimulateElection, Help: "Repeat this election with the real library",
			Enabled: m.IsOpen,
			Do:      m.simulateElection,
		},
		{
			ID: action.ReadMore, Help: "Open this in a new tab",
			Enabled: m.IsOpen,
			Do:      m.readMore,
		},
		{
			ID: action.ShowCluster, Help: "Show this cluster",
			Enabled: m.IsOpen,
			Do:      action.IntArg(m.chooseCluster),
		},
	}
}
