package words_test

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// logs collects what the page says around the logs of a real cluster. The report itself stays in English.
func (g *gatherer) logs() {
	m := g.page()
	g.act(m, action.OpenLogs, "")
	g.look(m)
	for _, folder := range []string{"healthy-start", "member-replaced", "leader-paused", "leader-killed"} {
		names, err := filepath.Glob(filepath.Join("../../../core/logs/testdata", folder, "*.gz"))
		require.NoError(g.t, err)
		var sources []logs.Source
		for _, name := range names {
			content, err := os.ReadFile(name)
			require.NoError(g.t, err)
			sources = append(sources, logs.Source{Name: name, Open: func() (io.Reader, error) { return bytes.NewReader(content), nil }})
		}
		accounts, err := logs.Accounts(sources)
		require.NoError(g.t, err)
		for i := range accounts[0].Recording.Names { // The members of a real cluster can have any names, so no translation can contain them.
			accounts[0].Recording.Names[i] = core.NodeID(i + 1).String()
		}
		require.NoError(g.t, m.Update(app.ReadingLogs{Files: len(names)}))
		g.look(m)
		require.NoError(g.t, m.Update(app.LogsRead{Answer: recording.Encode(slices.Repeat(accounts, 3))}))
		g.look(m)
		for event := range m.Session.Total() {
			require.NoError(g.t, m.Seek(event))
			g.act(m, action.SelectNode, "2")
			g.look(m)
		}
	}
	for i := range m.LogView.Report() {
		g.act(m, action.ShowEvidence, strconv.Itoa(i+1))
		g.look(m)
	}
	g.act(m, action.Crash, "")
	g.look(m)
	for _, done := range []bool{true, false} {
		require.NoError(g.t, m.Update(app.Copied{Done: done}))
		g.look(m)
	}
	playable := slices.IndexFunc(m.LogView.Report(), func(p recording.Passage) bool { return p.Script != "" })
	g.act(m, action.SimulateElection, strconv.Itoa(playable+1))
	g.look(m)
	g.act(m, action.OpenLogs, "")
	g.look(m)
}
