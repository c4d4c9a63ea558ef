package paper_test

import (
	"flag"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// without are the rules that are switched off in every world: go test ./core/paper -without one-vote.
var without core.Rules

func init() {
	flag.Func("without", "rules of Raft to switch off, separated by commas", func(text string) error {
		var o core.Options
		err := o.SetOption("without", text)
		without = o.Without
		return err
	})
}

// claimsByRule names the tests that are about each rule. Two tests look as if they belonged here:
//   - TestFollowerRefusesEntriesAfterAGap: a follower refuses a gap even without the consistency check.
//   - TestPlaysOfFigure8AreTheFigure compares two scripts with the logs of the figure, in which the leader can't know that a
//     majority has the old entry.
var claimsByRule = map[core.Rule][]string{
	core.RuleOneVote: {
		"TestVoteGoesToTheFirstWhoAsks",
		"TestAtMostOneLeaderPerTerm",
		"TestSplitVoteElectsNobody",
		"TestTermAndVoteAreOnDiskBeforeTheVoteIsSent",
	},
	core.RuleVoteLogCheck: {
		"TestLaterTermOfTheLastEntryWins",
		"TestLongerLogOfTheSameTermWins",
		"TestCommittedEntryIsInTheLogOfEveryLaterLeader",
		"TestPreVoteNeedsAnUpToDateLog",
		"TestFigure7OnlyAnUpToDateLogCanWin",
		"TestFigure8EntryOfAnEarlierTermIsCommittedTogetherWithOneOfTheCurrentTerm",
	},
	core.RuleLastTermFirst: {
		"TestLaterTermOfTheLastEntryWins",
		"TestFigure7OnlyAnUpToDateLogCanWin",
	},
	core.RuleOwnTermCommit: {
		"TestEntryOfAnEarlierTermIsOnlyCommittedIndirectly",
		"TestFigure8EntryOfAnEarlierTermOnAMajorityIsOverwritten",
		"TestFigure8EntryOfAnEarlierTermIsCommittedTogetherWithOneOfTheCurrentTerm",
		"TestFigure8LeaderCountsThreeCopiesAndDoesNotCommit",
	},
	core.RuleConsistencyCheck: {
		"TestConflictingEntriesAreOverwritten",
		"TestFigure7LeaderMakesEveryLogEqualToItsOwn",
		"TestPlayOfFigure7IsTheFigure",
	},
	core.RuleConflictOnlyCut: {
		"TestLateRequestDeletesNothing",
	},
	core.RuleCommitWithinMatch: {
		"TestHeartbeatCarriesNoEntriesAndNoConsistencyCheck",
	},
	core.RuleReadMajority: {
		"TestReadNeedsAMajorityAndNoEntry",
		"TestOneRoundOfHeartbeatsConfirmsSeveralReads",
		"TestDeposedLeaderAnswersNoRead",
	},
	core.RuleReadAfterCommit: {
		"TestNewLeaderAnswersReadsAfterItsFirstEntryIsCommitted",
	},
	core.RuleOneChange: {
		"TestSecondChangeIsRefusedWhileTheFirstIsUnderWay",
		"TestNewLeaderRefusesAChangeUntilItHasAppliedItsLog",
	},
	core.RuleMajorityVote: {
		"TestCandidateLeadsWithTheVotesOfAMajority",
		"TestAtMostOneLeaderPerTerm",
		"TestSplitVoteElectsNobody",
		"TestJointElectionNeedsBothMajorities",
	},
}

// A test of a rule that passes without the rule tests something else. A failure can't be observed from inside, so this runs
// the test program again.
func TestClaimsFailWithoutTheirRule(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "js" || without != 0 {
		t.Skip("needs another process, and every rule on")
	}
	for _, r := range core.AllRules() {
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			claims := claimsByRule[r]
			require.NotEmpty(t, claims, "no test is about this rule")
			output, err := exec.CommandContext(t.Context(), os.Args[0], "-without", r.String(), "-test.run", "^("+strings.Join(claims, "|")+")$").CombinedOutput()
			require.Error(t, err)
			for _, claim := range claims {
				require.True(t, strings.Contains(string(output), "--- FAIL: "+claim+" ("), "%s passes without %v, or does not exist", claim, r)
			}
			require.NotContains(t, string(output), "\npanic: ", "a test must fail by its own assertions")
		})
	}
}
