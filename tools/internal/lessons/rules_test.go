package lessons_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app/reference"
)

// lessonsByRule names the lessons that teach each rule of Raft.
var lessonsByRule = map[core.Rule][]string{
	core.RuleOneVote:           {"first-election", "split-vote", "five-properties", "vote-not-on-disk"},
	core.RuleVoteLogCheck:      {"three-copies", "who-may-lead", "leader-completeness", "figure-8-committed", "five-properties", "quiz"},
	core.RuleLastTermFirst:     {"who-may-lead"},
	core.RuleOwnTermCommit:     {"figure-8-overwritten", "figure-8-committed", "quiz"},
	core.RuleConsistencyCheck:  {"log-repair", "figure-7", "five-properties"},
	core.RuleConflictOnlyCut:   {"late-append"},
	core.RuleCommitWithinMatch: {"log-repair", "five-properties"},
	core.RuleReadMajority:      {"read-index", "quiz"},
	core.RuleReadAfterCommit:   {"too-new-to-read"},
	core.RuleOneChange:         {"one-at-a-time"},
	core.RuleMajorityVote:      {"first-election", "split-vote", "two-copies", "three-copies"},
}

// A lesson that still holds without its rule doesn't show what the rule does.
func TestLessonsFailWithoutTheirRule(t *testing.T) {
	suite.FullOnly(t, "plays a lesson again for each rule")
	t.Parallel()
	for _, rule := range core.AllRules() {
		require.NotEmpty(t, lessonsByRule[rule], "no lesson teaches %v", rule)
		for _, name := range lessonsByRule[rule] {
			t.Run(name+" without "+rule.String(), func(t *testing.T) {
				t.Parallel()
				r := runnerWithout(t, lessonText(t, name), rule)
				for {
					o, more := r.Step()
					require.True(t, more, "the lesson holds to its end")
					if o.Differs {
						require.Positive(t, r.History().Observer().(*check.Checker).Mistakes(), "line %d fails for another reason", o.Command.Line)
						return
					}
				}
			})
		}
	}
}

func TestFigure2LinksEachRuleToALessonThatNeedsIt(t *testing.T) {
	t.Parallel()
	linked := core.Rules(0)
	for _, section := range reference.Sections() {
		for _, item := range section.Items {
			for _, rule := range core.AllRules() {
				if slices.Contains(item.Switches, rule.String()) {
					require.Contains(t, lessonsByRule[rule], item.Lesson, "%s without %v", item.ID, rule)
					linked |= core.RulesOf(rule)
				}
			}
		}
	}
	require.Equal(t, core.RulesOf(core.AllRules()...), linked)
}

// runnerWithout returns a runner for a script in which every node lacks a rule.
func runnerWithout(t *testing.T, text string, rule core.Rule) *script.Runner {
	t.Helper()
	f, err := script.Parse(text)
	require.NoError(t, err)
	f.Config.Options.Without = core.RulesOf(rule)
	for _, c := range f.Commands {
		do, _ := c.Action.(script.Do)
		if add, _ := do.Event.(core.AddNodes); add.Options != nil { // such nodes ignore the config line
			add.Options.Without = core.RulesOf(rule)
		}
	}
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	r.Mute()
	return r
}
