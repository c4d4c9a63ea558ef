package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestAScriptsOwnSettingsOverrideEtcds(t *testing.T) {
	t.Parallel()
	const local, three = "latency-min-us=500 latency-max-us=2000", "add-nodes 3 voters=(1,2,3)"
	for text, want := range map[string]string{
		"config etcd":                                         local + " election-tick=1000 election-tick-top=1999 heartbeat-tick=100 prevote=true",
		"config election-tick=500 etcd":                       "election-tick=500 election-tick-top=999 ",
		"config etcd\nconfig election-tick=5000":              "election-tick=5000 election-tick-top=9999 ",
		"config election-tick-top=1100\nconfig etcd":          "election-tick=1000 election-tick-top=1100 ",
		"config prevote=false etcd":                           "heartbeat-tick=100 checkquorum=true",
		"config etcd latency-max-us=9000":                     "latency-min-us=500 latency-max-us=9000 ",
		"config etcd latency-min-us=15000":                    "seed=1 latency-min-us=15000 election-tick",
		"config etcd\n" + three:                               three + "\n",
		"config etcd\n" + three + " election-tick=3000":       three + " election-tick=3000 election-tick-top=5999\n",
		"config etcd\n" + three + " prevote=false":            three + " prevote=false\n",
		"config etcd\n" + three + "\nlink loss=5%":            "link " + local + " loss=5%\n",
		"config etcd\n" + three + "\nlink $leader 2 loss=5%":  "link $leader 2 loss=5% " + local + "\n",
		"config etcd\n" + three + "\nlink latency-min-us=100": "link latency-min-us=100 latency-max-us=2000\n",
	} {
		f, err := script.Parse("glassraft 1\n" + text + "\n")
		require.NoError(t, err, text)
		require.Contains(t, f.Config.String()+"\n"+f.String(), want, text)
		again, err := script.Parse(f.String())
		require.NoError(t, err, text)
		require.Equal(t, f.String(), again.String(), text)
		require.Equal(t, f.Config, again.Config, text)
	}
}

func TestTimeoutsWithWhichEtcdWontStartAreRefused(t *testing.T) {
	t.Parallel()
	const three = "\nadd-nodes 3 voters=(1,2,3)"
	for text, isRefused := range map[string]bool{
		" election-tick=500":                                  false,
		" election-tick=499":                                  true,
		" heartbeat-tick=201":                                 true,
		" election-tick=50000":                                false,
		" election-tick=50001":                                true,
		" tick-us=100000 heartbeat-tick=1 election-tick=500":  false,
		" tick-us=100000 heartbeat-tick=1 election-tick=501":  true,
		" election-tick=200 etcd-limits=false":                false,
		three + " election-tick=200":                          true,
		three + "\nwith heartbeat-tick=500":                   true,
		three + "\ncrash 1\nrestart 1 heartbeat-tick=500":     true,
		three + "\ncrash 1\nrestart 1 election-tick-top=1200": false,
	} {
		f, err := script.Parse("glassraft 1\nconfig etcd" + text + "\n")
		if err == nil {
			var r *script.Runner
			r, err = script.NewRunner(f)
			require.NoError(t, err, text)
			for o, more := r.Step(); more && err == nil; o, more = r.Step() {
				err = o.Err
			}
		}
		if isRefused {
			require.ErrorContains(t, err, "etcd won’t start", text)
		} else {
			require.NoError(t, err, text)
		}
	}
}
