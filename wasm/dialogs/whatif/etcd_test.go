package whatif_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/compare"
	"glassraft/wasm/app"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestPastedScriptsKeepTheTimeoutsOfTheirNodesOnEtcdsSettings(t *testing.T) {
	t.Parallel()
	const start = "glassraft 1\nadd-nodes 3 voters=(1,2,3) election-tick="
	m := after(t)
	fill(t, m, setup.FieldEtcd, "true", whatif.FieldScriptA, start+"8000\n", whatif.FieldScriptB, start+"200\n")
	pagetest.Send(t, m, app.Submit{})
	require.Contains(t, m.WhatIf.Problem.Text, "etcd won’t start")

	pagetest.Send(t, m, app.Input{Field: whatif.FieldScriptB, Text: start + "3000\n"})
	pagetest.Send(t, m, app.Submit{})
	for side, want := range []int{8000, 3000} {
		o := compare.StartingConfig(m.WhatIf.Question.Scripts[side]).Options
		require.Equal(t, []any{want, true}, []any{o.ElectionTick, o.PreVote})
	}
}

func TestAQuestionAboutARunOf17HasTodaysBlockingWrites(t *testing.T) {
	t.Parallel()
	for _, outage := range whatif.Outages[:2] {
		m := pagetest.Page(t, 3)
		require.NoError(t, m.Session.Load("glassraft 1\nconfig "+core.EarlySaves+"\n"+pagetest.Three))
		fill(t, m, whatif.FieldOutage, outage.Name)
		require.Contains(t, m.WhatIf.Values[whatif.FieldScriptA], "blocking-writes=true")
	}
}

func TestThePageNamesEtcdsSettingsAndWhatDiffersFromThem(t *testing.T) {
	t.Parallel()
	for config, want := range map[string]string{
		"etcd":               "^etcd’s Raft settings$",
		"etcd prevote=false": "^etcd’s Raft settings, but PreVote off$",
		"prevote=true":       "^PreVote on$",

		"etcd async-storage-writes=true": "^PreVote on, CheckQuorum on",
	} {
		m := scenetest.AfterScript(t, "glassraft 1\nconfig "+config+"\n"+pagetest.Three)
		require.Regexp(t, want, scenetest.TextsOf(scene.Draw(m), "cluster-options")[0])
	}
}
