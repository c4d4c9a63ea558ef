package coretest

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// RuleScript returns the script that shows the harm of switching off a rule. dir is the path of package core.
func RuleScript(t require.TestingT, dir string, r core.Rule) string {
	text, err := os.ReadFile(filepath.Join(dir, "testdata", "rules", r.String()+".txt"))
	require.NoError(t, err)
	return string(text)
}

// RunWithout plays a random run in which the rule r is switched off. With seed 0, the run begins with the events of the
// rule's script, so that the rule is sure to matter. Other seeds vary the options, and every fourth seed switches off
// all rules. start must create the cluster, and do must apply an event to it and tolerate that the cluster may refuse.
func RunWithout(
	t require.TestingT, dir string, r core.Rule, seed uint64, steps int,
	start func(core.Config) *core.Cluster, do func(core.Event),
) {
	text, _, _ := strings.Cut(RuleScript(t, dir, r), "\nagain\n")
	f, err := script.Parse(text)
	require.NoError(t, err)
	config, events := f.Config, []core.Event{core.AddNodes{Count: 5, Voters: IDs(3 + int(seed%3))}}
	if seed == 0 {
		runner, err := script.NewRunner(f)
		require.NoError(t, err)
		require.Empty(t, runner.Run().Differences)
		events = runner.History().Events()
	} else {
		o := &config.Options
		config.Seed, o.AsyncStorageWrites, o.PreVote, o.CheckQuorum = seed, seed%2 == 1, seed%3 == 2, seed%5 == 3
		if seed%4 == 0 {
			o.Without = core.RulesOf(core.AllRules()...)
		}
	}
	c := start(config)
	for _, e := range events {
		do(e)
	}
	do(core.AddClients{Count: 1, Options: core.DefaultClient()})
	rough := schedule.Weather{Hostility: schedule.Rough, Seed: seed + 1, Until: core.TimeMax}
	scheduler := schedule.Options{CompactAfter: 8, Weather: rough}
	for step := range uint64(steps) {
		e, ok := scheduler.Next(c)
		if !ok || step/100%2 == 1 {
			e, ok = schedule.Chaos(c, core.Draw(seed, uint64(r), step, 0), 8)
		}
		if ok {
			do(e)
		}
	}
}
