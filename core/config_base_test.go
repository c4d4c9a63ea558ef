package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// Scripts, links and saved runs omit settings that have these values. If this test fails,
// existing ones open as different runs. To give new runs other values, change Defaults
// and DefaultClient.
func TestWhatTextLeavesOutNeverChanges(t *testing.T) {
	t.Parallel()
	require.Equal(t, core.Config{
		Seed: 1, TickInterval: 1000,
		Link: core.Link{LatencyMin: 10_000, LatencyMax: 20_000},
		Disk: core.Disk{WriteMin: 1000, WriteMax: 5000, ApplyMin: 1000, ApplyMax: 2000},
		Options: core.Options{
			ElectionTick: 150, ElectionTickTop: 299, HeartbeatTick: 50,
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, ReportSnapshots: true,
		},
	}, core.BaseConfig())
	require.Equal(t, core.ClientOptions{Think: 100_000, Timeout: 500_000, Attempts: 20, Keys: 3, Reads: 400}, core.BaseClient())
	require.Equal(t, " seed=1", core.BaseConfig().String())
	require.Empty(t, core.BaseClient().String())
}
