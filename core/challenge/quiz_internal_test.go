package challenge

import (
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/tools/suite"
)

// drawDecks returns the cases of a topic for some seeds, one whole deck for each.
func drawDecks(t *testing.T, topic string, seeds int) []*Case {
	t.Helper()
	var cases []*Case
	for seed := range seeds {
		for round := range decks[topic] {
			c, err := generateCase(uint64(seed), []string{topic}, round)
			require.NoError(t, err)
			cases = append(cases, c)
		}
	}
	return cases
}

func checkCases(t *testing.T, seeds int) {
	for topic, deck := range decks {
		t.Run(topic, func(t *testing.T) {
			t.Parallel()
			cases := drawDecks(t, topic, seeds)
			classes, guesses, situations := map[class]int{}, map[string]int{}, map[string]bool{}
			for _, c := range cases {
				classes[classify(c.Message, &c.Before)]++
				situations[c.Situation] = true
				require.LessOrEqual(t, max(len(c.Before.Log), len(c.After.Log), lastNew(c.Message)), caseLogMax)
				fromEnd := ""
				for _, q := range c.Questions {
					require.True(t, q.ruleAgrees, "%s\n%s %s\n%s", c.Situation, q.Text, q.Why, c.Outcome)
					require.NotContains(t, q.Why+c.Situation+c.Outcome, "%!")
					require.GreaterOrEqual(t, len(slices.Compact(slices.Clone(q.Choices))), 2, q.Choices)
					fromEnd += fmt.Sprint(q.Right - len(q.Choices))
				}
				guesses[AnswerMove(c.rightAnswers())]++
				guesses[fromEnd]++
			}
			for _, class := range deck {
				require.GreaterOrEqual(t, classes[class], seeds*9/10, "class %d", class)
			}
			require.Less(t, slices.Max(slices.Collect(maps.Values(guesses))), len(cases)*4/10, "the best constant answer: %v", guesses)
			require.Greater(t, len(situations), len(cases)*8/10, "cases repeat")
		})
	}
}

// Each reason's rule gives the library's answer, every class occurs, and no constant answer scores well.
func TestCasesFollowTheirRules(t *testing.T) {
	t.Parallel()
	checkCases(t, suite.Size(8, 60))
}

func TestACaseIsPartOfASafeRun(t *testing.T) {
	t.Parallel()
	for topic := range decks {
		for _, c := range drawDecks(t, topic, 1) {
			h, err := history.New(c.Config, func() core.Observer { return check.New() })
			require.NoError(t, err)
			for i, e := range c.Events {
				if i+1 == c.Event {
					m, err := h.Cluster().Message(e.(core.Deliver).Msg)
					require.NoError(t, err)
					require.Equal(t, c.Message.String(), m.Raft.String())
					require.Equal(t, c.Before.State, h.Cluster().Nodes()[m.To()-1].State())
				}
				_, err := h.Do(e)
				require.NoError(t, err)
			}
			require.Equal(t, c.After.State, h.Cluster().Nodes()[c.Message.GetTo()-1].State())
			require.Empty(t, h.Observer().(*check.Checker).Violations())
		}
	}
}

// Results that people have handed in hold only a seed and the places of their choices. If this test fails, they stop counting:
// undo the change, and don't change the test.
func TestSeedsKeepTheirCases(t *testing.T) {
	t.Parallel()
	var lines []string
	for _, topics := range [][]string{{"votes", "appends", "commits"}, {"votes"}, {"appends"}, {"commits"}} {
		for round := range 20 {
			c, err := generateCase(7, topics, round)
			require.NoError(t, err)
			m := c.Message
			line := fmt.Sprintf("event %d: %v %d>%d term %d at %d/%d:", c.Event, m.GetType(), m.GetFrom(), m.GetTo(), m.GetTerm(), m.GetLogTerm(), m.GetIndex())
			for _, q := range c.Questions {
				line += fmt.Sprintf(" %d of %d", q.Right+1, len(q.Choices))
			}
			lines = append(lines, line)
		}
	}
	require.Equal(t, `event 66: MsgVote 1>3 term 4 at 3/1: 1 of 2 2 of 3 2 of 3
event 68: MsgApp 2>3 term 3 at 2/3: 1 of 2 3 of 3 1 of 2
event 94: MsgAppResp 5>4 term 2 at 0/4: 2 of 3 3 of 4 3 of 4
event 89: MsgVote 3>2 term 6 at 4/5: 1 of 2 1 of 2 2 of 2
event 95: MsgApp 3>2 term 2 at 1/3: 1 of 2 1 of 2 2 of 3
event 79: MsgAppResp 2>1 term 2 at 0/4: 1 of 3 1 of 4 2 of 4`, strings.Join(lines[:6], "\n"))
	require.Equal(t, "6f3b5ea4", fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(lines, "\n")))))
}
