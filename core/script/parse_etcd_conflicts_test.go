package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestEtcdsSettingsGiveWayToTheOtherEndOfARange(t *testing.T) {
	t.Parallel()
	const three = "\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	for text, want := range map[string]string{
		three + "crash 3\nrestart 3 election-tick=3000":             "election-tick=3000 election-tick-top=5999\n",
		three + "crash $leader\nrestart $leader election-tick=3000": "election-tick=3000 election-tick-top=5999\n",
		three + "with election-tick=3000":                           "election-tick=3000 election-tick-top=5999\n",
		three + "with election-tick=3000 election-tick-top=3100":    "election-tick=3000 election-tick-top=3100\n",
		three + "link latency-max-us=300":                           "link latency-min-us=300 latency-max-us=300\n",
		" latency-max-us=300":                                       "latency-min-us=300 latency-max-us=300",
		" latency-max-us=300\nconfig latency-min-us=100":            "latency-min-us=100 latency-max-us=300",
		" latency-min-us=30000":                                     "latency-min-us=30000 latency-max-us=30000",
	} {
		t.Run(text, func(t *testing.T) {
			f, err := script.Parse("glassraft 1\nconfig etcd" + text + "\n")
			require.NoError(t, err)
			r, err := script.NewRunner(f)
			require.NoError(t, err)
			for o, more := r.Step(); more; o, more = r.Step() {
				require.NoError(t, o.Err)
			}
			require.Contains(t, f.String(), want)
		})
	}
}
