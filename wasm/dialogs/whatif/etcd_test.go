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

		"etcd async-storage-writes=true":     "^PreVote on, CheckQuorum on",
		"etcd etcd-limits=false":             "^etcd’s Raft settings$",
		"etcd-limits=true heartbeat-tick=10": "^Heartbeat every 10 ms$",
	} {
		m := scenetest.AfterScript(t, "glassraft 1\nconfig "+config+"\n"+pagetest.Three)
		require.Regexp(t, want, scenetest.TextsOf(scene.Draw(m), "cluster-options")[0])
	}
}

func TestTheUsersSettingsWinOverEtcdsWithoutEtcdsLimits(t *testing.T) {
	t.Parallel()
	m := after(t)
	fill(t, m, whatif.FieldScriptA, "glassraft 1\nconfig etcd-limits=false prevote=false\n"+pagetest.Three,
		setup.FieldEtcd, "true", whatif.FieldHeartbeat, "400")
	pagetest.Send(t, m, app.Submit{})
	require.Empty(t, m.WhatIf.Problem.Text)
	for side, heartbeat := range []int{100, 400} {
		o := compare.StartingConfig(m.WhatIf.Question.Scripts[side]).Options
		require.Equal(t, []any{heartbeat, false, false, true}, []any{o.HeartbeatTick, o.PreVote, o.EtcdLimits, o.CheckQuorum})
	}
}

func TestMoreOptionsCanLiftEtcdsLimits(t *testing.T) {
	t.Parallel()
	m := after(t)
	fill(t, m, setup.FieldEtcd, "true", whatif.FieldHeartbeat, "400", setup.FieldMore, "etcd-limits=false")
	pagetest.Send(t, m, app.Submit{})
	require.Empty(t, m.WhatIf.Problem.Text)
	require.Equal(t, 400, m.WhatIf.Question.Scripts[compare.B].Config.Options.HeartbeatTick)
}

func TestARunKeepsItsChangesOnlyIfItStartedFromEtcdsSettings(t *testing.T) {
	t.Parallel()
	for config, hasPreVote := range map[string]bool{
		"etcd prevote=false":                   false,
		"etcd prevote=false etcd-limits=false": false,
		"etcd-limits=true heartbeat-tick=10":   true,
	} {
		m := pagetest.Page(t, 3)
		require.NoError(t, m.Session.Load("glassraft 1\nconfig "+config+"\n"+pagetest.Three))
		fill(t, m, whatif.FieldOutage, whatif.Outages[1].Name, setup.FieldEtcd, "true", setup.FieldNodes, "5")
		pagetest.Send(t, m, app.Submit{})
		for _, f := range m.WhatIf.Question.Scripts {
			require.Equal(t, hasPreVote, f.Config.Options.PreVote, config)
		}
	}
}
