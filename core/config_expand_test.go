package core_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestExpandSettings(t *testing.T) {
	t.Parallel()
	for list, want := range map[string]string{
		"":                  "",
		"loss=5% nonsense":  "loss=5% nonsense",
		"election-tick=290": "election-tick=290 election-tick-top=579",
		"election-tick=9 loss=5% election-tick=10": "election-tick=9 loss=5% election-tick=10 election-tick-top=19",
		"election-tick-top=300 election-tick=290":  "election-tick-top=300 election-tick=290",
		"election-tick=400000":                     "election-tick=400000 election-tick-top=600000",

		// An error must be about the setting that the user typed.
		"election-tick=0":      "election-tick=0",
		"election-tick=soon":   "election-tick=soon",
		"election-tick=600001": "election-tick=600001",
	} {
		require.Equal(t, want, strings.Join(core.ExpandSettings(strings.Fields(list)), " "))
	}
}

func TestOtherSettingsOverrideEtcds(t *testing.T) {
	t.Parallel()
	const local, rest = " seed=1 latency-min-us=500 latency-max-us=2000 ", " checkquorum=true inflight=512 blocking-writes=true initial-election-tick-advance=true etcd-limits=true"
	for list, want := range map[string]string{
		"etcd":                        "election-tick=1000 election-tick-top=1999 heartbeat-tick=100 prevote=true",
		"etcd election-tick=500":      "election-tick=500 election-tick-top=999 heartbeat-tick=100 prevote=true",
		"prevote=false etcd":          "election-tick=1000 election-tick-top=1999 heartbeat-tick=100",
		"election-tick-top=1100 etcd": "election-tick=1000 election-tick-top=1100 heartbeat-tick=100 prevote=true",
	} {
		c := core.BaseConfig()
		c.Options.AsyncStorageWrites = true
		for _, setting := range core.ExpandSettings(strings.Fields(list)) {
			name, value, _ := strings.Cut(setting, "=")
			require.NoError(t, c.SetOption(name, value))
		}
		require.Equal(t, local+want+rest, c.String(), list)
	}
}
