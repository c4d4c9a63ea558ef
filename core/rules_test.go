package core_test

import (
	"flag"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/core/script"
)

var ruleSeeds = flag.Uint64("rule-seeds", 2, "the number of random runs without each rule")

func TestRulesText(t *testing.T) {
	t.Parallel()
	all := core.RulesOf(core.AllRules()...)
	for _, s := range []core.Rules{0, core.RulesOf(core.RuleOneChange), all} {
		back, err := core.ParseRules(s.String())
		require.NoError(t, err)
		require.Equal(t, s, back)
	}
	for _, text := range []string{"", "one-vote,", "none,one-vote", "vote-not-persisted"} {
		_, err := core.ParseRules(text)
		require.ErrorIs(t, err, core.ErrMalformed, text)
	}
	o := core.Defaults().Options
	require.ErrorContains(t, o.SetOption("without", "two-votes"), "one-vote, vote-log-check")
	o.Without = all + 1
	require.ErrorIs(t, o.Validate(), core.ErrConfig)
}

func FuzzParseRules(f *testing.F) {
	f.Add("one-change,one-vote")
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := core.ParseRules(text); err == nil {
			back, err := core.ParseRules(s.String())
			require.NoError(t, err)
			require.Equal(t, s, back)
		}
	})
}

// Each script expects the violation of what its rule protects, and safety after again.
func TestEachRuleProtectsWhatItSays(t *testing.T) {
	t.Parallel()
	for _, r := range core.AllRules() {
		text := coretest.RuleScript(t, ".", r)
		require.Contains(t, text, "\nexpect violated("+r.Protects()+") > 0\nexpect mistakes > 0\nagain\nexpect safe and mistakes = 0\n", r)
		require.True(t, slices.ContainsFunc(check.Properties(), func(p check.Property) bool { return p.String() == r.Protects() }), r)
		f, err := script.Parse(text)
		require.NoError(t, err)
		require.Equal(t, core.RulesOf(r), f.Config.Options.Without)
		result, err := script.Run(f)
		require.NoError(t, err)
		require.Empty(t, result.Differences, r)
	}
}

func TestRulesOfSingleNodes(t *testing.T) {
	t.Parallel()
	// S3 alone lacks the rule, until it restarts with it.
	const text = `glassraft 1
add-nodes 2 voters=(1,2,3)
add-nodes 1 without=one-vote
campaign 1
campaign 2
process-ready 1 2
deliver-msgs 1 2 3
expect mistakes = 1 and S3.vote = S2 and S1.vote = S1
crash 1
crash 3
restart 3 without=none
restart 1 without=majority-vote
campaign 1
process-ready 1
expect mistakes = 2 and S1.role = leader
`
	f, err := script.Parse(text + "again\nexpect mistakes = 0 and S1.role = candidate\n")
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	require.Empty(t, r.Run().Differences)
	require.Equal(t, core.RulesOf(core.RuleOneVote, core.RuleMajorityVote), r.History().Cluster().RestoredRules())
}

func TestASwitchThatChangesNothingGetsANote(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"config without=read-majority read-only=lease-based checkquorum=true": "without=read-majority changes nothing",
		"config without=one-change disable-conf-change-validation=true":       "without=one-change changes nothing",
		"config without=last-term-first,vote-log-check":                       "without=last-term-first changes nothing",
	} {
		f, err := script.Parse("glassraft 1\n" + text + "\n")
		require.NoError(t, err)
		require.Len(t, f.Notes(), 1, text)
		require.Contains(t, f.Notes()[0].Text, want)
	}
}

// Each event also happens in a copy of the cluster that has every rule. The node's raft ends up different there exactly if the
// event reports an ignored rule.
func TestARuleIsReportedExactlyWhenItChangesADecision(t *testing.T) {
	t.Parallel()
	for _, r := range core.AllRules() {
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			var c *core.Cluster
			reports := 0
			for seed := range *ruleSeeds {
				start := func(config core.Config) *core.Cluster { c = coretest.New(t, config).C; return c }
				coretest.RunWithout(t, ".", r, seed, 300, start, func(e core.Event) {
					id := core.NodeOf(e)
					if d, ok := e.(core.Deliver); ok {
						if i := slices.IndexFunc(c.InFlight(), func(m *core.Message) bool { return m.ID == d.Msg }); i >= 0 {
							id = c.InFlight()[i].To()
						}
					}
					with, err := c.Clone()
					require.NoError(t, err)
					effects, err := c.Do(e)
					if err != nil || id == 0 || int(id) > len(c.Nodes()) {
						return
					}
					with.SwitchRulesOn()
					_, err = with.Do(e)
					require.NoError(t, err)
					reported, n, other := effects.First(core.KindRuleIgnored) != nil, c.Nodes()[id-1], with.Nodes()[id-1]
					if n.Up() || other.Up() {
						require.Equal(t, reported, n.RaftHash() != other.RaftHash(), "seed %d, event %d: %v", seed, c.Events(), e)
					}
					if reported {
						reports++
					}
				})
			}
			require.Positive(t, reports)
		})
	}
}

func TestARefusedEventRestoresNoRule(t *testing.T) {
	t.Parallel()
	c, err := core.NewCluster(core.BaseConfig())
	require.NoError(t, err)
	do := func(line string) error {
		e, err := script.ParseLine(line)
		require.NoError(t, err)
		_, err = c.Do(e)
		return err
	}
	require.NoError(t, do("mend"))
	require.Error(t, do(`add-nodes 1 voters=(1) index=2 content="nonsense" without=one-vote`))
	require.NoError(t, do("add-nodes 1 voters=(1)"))
	require.ErrorIs(t, do("restart 1 without=majority-vote"), core.ErrNodeUp)
	require.Zero(t, c.RestoredRules())
}
