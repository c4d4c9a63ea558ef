package check_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
)

// answers lets the checker observe the operations with numbers from <= i < to, and their
// answers.
func answers(t *testing.T, checker *check.Checker, c *core.Cluster, from, to int, request string, result core.Result) {
	t.Helper()
	for i := from; i < to; i++ {
		checker.Observe(c, core.Tick{}, core.Effects{sends(1, uint32(i), request), ends(1, uint32(i), result)})
	}
}

// A refused write never took effect, so no older answer may show it.
func TestARefusalContradictsAnOlderAnswer(t *testing.T) {
	t.Parallel()
	checker := observed(t, told(sends(1, 1, "set x 5"), reads(2, 1, "x"), ends(2, 1, is("5")))...)
	require.Empty(t, checker.Violations())
	checker.Observe(coretest.New(t, core.Defaults()).C, core.Tick{}, core.Effects{ends(1, 1, refused)})
	require.Len(t, checker.Violations(), 1)
}

func TestTheReasonSaysWhetherTheSearchGaveUp(t *testing.T) {
	t.Parallel()
	type effects = []core.Effect
	const (
		unexplained = "c99's read of x returned zz, but the committed writes to x don’t explain that"
		gaveUp      = ". That certainly contradicts the log, but the search for another order that explains it gave up."
	)
	var long, doubts effects
	for i := range uint32(300) {
		long = append(long, sends(1, i+1, "set x 5"), ends(1, i+1, ok))
		doubts = append(doubts, sends(1, i+1, "append x a"), ends(1, i+1, inDoubt))
	}
	wrongRead := effects{reads(99, 1, "x"), ends(99, 1, is("zz"))}
	reordered := entangled(20, "abcdefghijklmnopqrts")
	readOfLog := effects{reads(98, 1, "x"), ends(98, 1, is("abcdefghijklmnopqrst"))}
	for name, row := range map[string]struct {
		effects effects
		reason  string
	}{
		"it tries all orders":      {entangled(3, "zz"), unexplained + ": it could only return abc."},
		"it tries all guesses":     {slices.Concat(doubts[:4], wrongRead), unexplained + ": it could only return not found."},
		"too many orders":          {entangled(20, "zz"), unexplained + gaveUp},
		"too many writes in doubt": {slices.Concat(doubts, wrongRead), unexplained + gaveUp},
		"a long history":           {slices.Concat(long, wrongRead), unexplained + ": it could only return 5."},
		"an earlier answer needed another order": {
			slices.Concat(reordered, readOfLog),
			"c98's read of x doesn’t fit the earlier answers. " +
				"This contradicts the log: c99's read of x returned abcdefghijklmnopqrts, but the committed writes to x don’t explain that.",
		},
		"an earlier answer needed another order, and too many writes are in doubt": {
			slices.Concat(reordered, doubts[2:], readOfLog),
			"c98's read of x doesn’t fit the earlier answers, and the search for an order that explains them all gave up. " +
				"This certainly contradicts the log: c99's read of x returned abcdefghijklmnopqrts, but the committed writes to x don’t explain that.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			found := observed(t, told(row.effects...)...).Violations()
			require.Len(t, found, 1)
			require.Equal(t, row.reason, found[0].Reason)
		})
	}
}

func TestJudgeListsViolationsInTheOrderOfTheirEvents(t *testing.T) {
	t.Parallel()
	var events []int
	for _, v := range observed(t, told(reads(1, 1, "x"), reads(2, 1, "y"), ends(2, 1, is("b")), ends(1, 1, is("a")))...).Violations() {
		events = append(events, v.Event)
	}
	require.Equal(t, []int{4, 5}, events)
}

func TestJudgeDecidesAHistoryThatGrowsBeyondItsSteps(t *testing.T) {
	t.Parallel()
	checker, cluster := check.New(), coretest.New(t, core.Defaults()).C
	const batch = 1000
	for from := 1; from <= check.StepsMax+batch; from += batch {
		answers(t, checker, cluster, from, from+batch, "set x 5", ok)
		require.Empty(t, checker.Violations())
	}
}

// In each history, many reads come between the first requests and the last news of them.
func TestJudgeRecallsOldRequests(t *testing.T) {
	t.Parallel()
	type effects = []core.Effect
	seen := effects{sends(1, 1, "append x 1"), reads(2, 1, "x"), ends(2, 1, is("1"))}
	doubted := effects{sends(1, 1, "@u/1 append x 1"), ends(1, 1, inDoubt)}
	answered := effects{sends(1, 1, "@u/1 append x 1"), ends(1, 1, ok)}
	retry := effects{sends(1, 2, "@u/1 append x 1"), ends(1, 2, ok)}
	slowRead := append(effects{reads(2, 2, "x")}, answered...)
	reading := func(value string) effects { return effects{reads(2, 2, "x"), ends(2, 2, is(value))} }
	for name, row := range map[string]struct {
		first      effects
		between    core.Result
		last       effects
		violations int
	}{
		"a seen write is answered":   {seen, is("1"), append(effects{ends(1, 1, ok)}, reading("1")...), 0},
		"a seen write is refused":    {seen, is("1"), effects{ends(1, 1, refused)}, 1},
		"a seen write fails":         {seen, is("1"), effects{ends(1, 1, failed)}, 1},
		"a write in doubt shows":     {doubted, absent, reading("1"), 0},
		"a write is lost":            {answered, is("1"), effects{reads(2, 2, "x"), ends(2, 2, absent)}, 1},
		"a retry has no effect":      {answered, is("1"), slices.Concat(retry, reading("1")), 0},
		"a retry takes effect again": {answered, is("1"), slices.Concat(retry, reading("11")), 1},
		"an old read returns":        {slowRead, is("1"), effects{ends(2, 2, absent)}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			checker, cluster := observed(t, told(row.first...)...), coretest.New(t, core.Defaults()).C
			for i := range 50 {
				answers(t, checker, cluster, 100+i, 101+i, "get x", row.between)
				require.Empty(t, checker.Violations())
			}
			for _, fx := range row.last {
				checker.Observe(cluster, core.Tick{}, core.Effects{fx})
			}
			require.Len(t, checker.Violations(), row.violations)
		})
	}
}

func TestViolationsIncludesAWrongAnswerAtOnce(t *testing.T) {
	t.Parallel()
	checker, cluster := observed(t), coretest.New(t, core.Defaults()).C
	const last = 2600
	for i := 1; i < last; i++ {
		answers(t, checker, cluster, i, i+1, "set y 5", ok)
		require.Empty(t, checker.Violations())
	}
	answers(t, checker, cluster, last, last+1, "get y", is("9"))
	require.Len(t, checker.Violations(), 1)
	require.Equal(t, check.Linearizability, checker.Violations()[0].Property)

	answers(t, checker, cluster, last+1, last+2, "get z", is("9"))
	require.Len(t, checker.Violations(), 2)
}
