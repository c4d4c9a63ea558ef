package compare_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
	"glassraft/core/script"
)

func parseOnEtcd(t *testing.T, text string) *script.File {
	f, err := compare.OnEtcd(parse(t, text))
	require.NoError(t, err)
	return f
}

func TestEtcdsSettingsAreOnlyAStartingPoint(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"config election-tick=5000 election-tick-top=9999\n" + led:                 "election-tick=5000 election-tick-top=9999 heartbeat-tick=100 prevote=true",
		"config heartbeat-tick=50 prevote=false\n" + led:                           "election-tick-top=1999 checkquorum=true",
		"add-nodes 1 voters=(1) election-tick=8000 election-tick-top=8100\n":       "(1) election-tick=8000 election-tick-top=8100\n",
		led + "link latency-min-us=10000 latency-max-us=20000 loss=1%\n":           "link loss=1% latency-min-us=10000 latency-max-us=20000\n",
		parseOnEtcd(t, "config prevote=false\n"+led).String()[len("glassraft 1"):]: "heartbeat-tick=100 checkquorum=true",
	} {
		f := parseOnEtcd(t, text)
		require.Contains(t, f.Config.String()+"\n"+f.String(), want, text)
	}
}

func TestTheOtherSideCannotHaveTimeoutsThatEtcdRefuses(t *testing.T) {
	t.Parallel()
	for _, changes := range []string{"election-tick=200", "heartbeat-tick=500", "election-tick=60000"} {
		_, err := compare.With(parseOnEtcd(t, led), changes)
		require.ErrorContains(t, err, "etcd won’t start", changes)
	}
}

func TestTheAnswerSaysIfBothSidesAreTheSame(t *testing.T) {
	t.Parallel()
	const same = "Both sides are the same"
	require.Contains(t, strings.Join(between(t, busy, "# A comment.\nconfig seed=5\n"+busy).Warnings(), "\n"), same)
	require.NotContains(t, strings.Join(between(t, busy, busy+"crash 2\n").Warnings(), "\n"), same)
	require.NotContains(t, strings.Join(between(t, busy, tuned+busy).Warnings(), "\n"), same)
}

func TestSlowDisksTurnOnBlockingWrites(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		run, with  string
		isTurnedOn bool
	}{
		{busy + "disk 1 1%\n", "prevote=true", true},
		{busy + "disk $leader 1%\n", "prevote=true", true},
		{busy + "hostility cruel for=200ms\n", "prevote=true", true},
		{busy, "write-max-us=90000", true},
		{strings.Replace(busy, ")", ") inflight=9", 1), "write-max-us=90000", true},
		{busy, "prevote=true", false},
		{busy + "disk $leader hang\ndisk $leader 100%\n", "prevote=true", false},
		{busy + "disk 1 1%\n", "blocking-writes=true", false},
		{busy + "disk 1 1%\n", "blocking-writes=false", false},
		{busy + "disk 1 1%\n", "async-storage-writes=true", false},
		{"config blocking-writes=false\n" + busy + "disk 1 1%\n", "prevote=true", false},
		{"config async-storage-writes=false\n" + busy + "disk 1 1%\n", "prevote=true", false},
		{busy + "crash 1\nrestart 1 blocking-writes=true\ndisk 1 1%\n", "prevote=true", false},
	} {
		c := ask(t, test.run, test.with, compare.Options{Repeats: 2})
		require.Equal(t, test.isTurnedOn, strings.Contains(strings.Join(c.Warnings(), "\n"), "both sides run with blocking-writes=true"), test)
		if !strings.Contains(test.with, "blocking-writes=true") {
			// The page stores each side as text, and opens a repeat as text.
			b, err := script.Parse(c.Script(1, compare.B))
			require.NoError(t, err)
			again, err := compare.Run(b, b, compare.Options{Repeats: 1})
			require.NoError(t, err)
			require.Equal(t, test.isTurnedOn, compare.StartingConfig(again.Scripts[compare.B]).Options.BlockingWrites, test)
		}
		require.Equal(t, test.isTurnedOn, compare.StartingConfig(c.Scripts[compare.A]).Options.BlockingWrites, test)
	}
}

func TestAMajorityOfSlowDisksIsNotHarmless(t *testing.T) {
	t.Parallel()
	c := between(t, busy+"run for 2s\n", busy+"disk 1 1%\ndisk 2 1%\nrun for 2s\n")
	require.Equal(t, compare.Higher, row(c, "write_outage_ms").Verdict)
}

func TestOnEtcdsSettingsSlowDisksCoverOnlyTheLog(t *testing.T) {
	t.Parallel()
	for text, isSaid := range map[string]bool{
		"config etcd\n" + busy + "disk $leader 10%\n":                           true,
		"config etcd write-max-us=90000\n" + busy:                               true,
		"config etcd etcd-limits=false write-max-us=90000\n" + busy:             true,
		"config etcd-limits=true heartbeat-tick=10 write-max-us=90000\n" + busy: false,
		"config etcd\n" + busy:                                                  false,
		"config blocking-writes=true\n" + busy + "disk $leader 10%\n":           false,
	} {
		warnings := ask(t, text, "nodes=5", compare.Options{Repeats: 2}).Warnings()
		require.Equal(t, isSaid, strings.Contains(strings.Join(warnings, "\n"), "also waits for its database"), text)
	}
}

func TestEtcdsLimitsAloneAreNotEtcdsSettings(t *testing.T) {
	t.Parallel()
	require.Equal(t, 1000, parseOnEtcd(t, "config etcd-limits=true heartbeat-tick=10\n"+led).Config.Options.ElectionTick)
}

func TestAScriptOnEtcdsSettingsIsTheSameWhenReadBack(t *testing.T) {
	t.Parallel()
	const version = "glassraft 1\n"
	for text, changes := range map[string]string{
		version + "config etcd-limits=false prevote=false\n" + led:       "heartbeat-tick=400",
		version + "config blocking-writes=false\n" + led:                 "election-tick=500 election-tick-top=1999",
		version + led + "link loss=1%\n":                                 "latency-min-us=10000 latency-max-us=20000",
		version + led + "link latency-min-us=100 latency-max-us=20000\n": "write-max-us=90000 loss=1%",

		version + "add-nodes 1 voters=(1) election-tick=600 election-tick-top=1999 prevote=false\n": "checkquorum=false",
		"add-nodes 1 voters=(1) index=2 prevote=false\n":                                            "inflight=3",
	} {
		f, err := script.Parse(text)
		require.NoError(t, err, text)
		f, err = compare.OnEtcd(f)
		require.NoError(t, err, text)
		f, err = compare.With(f, changes)
		require.NoError(t, err, text)
		again, err := script.Parse(f.String())
		require.NoError(t, err, text)
		again, err = compare.OnEtcd(again)
		require.NoError(t, err, text)
		require.Equal(t, f.Config, again.Config, text)
		for i, c := range f.Commands {
			if do, is := c.Action.(script.Do); is {
				require.Equal(t, do.Event, again.Commands[i].Action.(script.Do).Event, text)
			}
		}
	}
}
