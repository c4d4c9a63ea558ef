package condition_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/check"
	"glassraft/core/internal/condition"
	"glassraft/core/internal/meanings"
	"glassraft/core/recovery"
)

// doubtful returns a situation with a node that is down, a stale read, and a recovery that isn't promised.
func doubtful(release meanings.Release) condition.Situation {
	s := quarrel()
	s.Meanings, s.Past = release, check.New()
	s.Violations = []check.Violation{{Property: check.Linearizability}}
	s.Recovery = func() recovery.Verdict {
		return recovery.Verdict{Outcome: recovery.NotPromised, Reason: "a node panics"}
	}
	return s
}

func TestNeitherAnUncheckedConditionNorItsNegationHolds(t *testing.T) {
	t.Parallel()
	const holds, fails, unchecked = "holds", "fails", "unchecked"
	for text, want := range map[string]string{
		"recovers":                  unchecked,
		"recovers = false":          unchecked,
		"S1.up = recovers":          unchecked,
		"violated(Determinism) = 0": unchecked,
		"recovers and S1.up":        unchecked,
		"recovers or S4.up":         unchecked,
		"recovers or not recovers":  unchecked,
		"recovers or S1.up":         holds,
		"recovery = not-promised":   holds,
		"recovers and S4.up":        fails,
		"S4.applied = 3":            fails, // The value is known not to exist.
	} {
		c, negation, s := parseCondition(t, text), parseCondition(t, "not ("+text+")"), doubtful(meanings.Today)
		require.Equal(t, want == holds, c.Holds(s), text)
		require.Equal(t, want == fails, negation.Holds(s), text)
		_, err := negation.Check(s)
		require.Equal(t, want == unchecked, err != nil, text)
		if err != nil {
			require.Equal(t, err.Error(), c.Explain(s))
		}
	}
}

func TestEarlierReleasesKeepTheirMeanings(t *testing.T) {
	t.Parallel()
	for text, holdsToday := range map[string]bool{
		"recovers": false, "violated(Determinism) = 0": false, "violated = 0": false, "violated = 1": true,
		"every.up": false, "any.up = false": true, "any.role = down": true, "every.role != down": false,
	} {
		c := parseCondition(t, text)
		require.Equal(t, holdsToday, c.Holds(doubtful(meanings.Today)), text)
		require.Equal(t, !holdsToday, c.Holds(doubtful(meanings.V17)), text)
		require.Equal(t, !holdsToday, c.Holds(doubtful(meanings.V16)), text)
	}
}

func TestOnlyAssertingARecoveryNeedsItsWholeOutcome(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"recovers": true, "not recovers = false": true, "recovery = stuck": true, "safe and not (S1.up and not recovers)": true,
		"not recovers": false, "recovers = false": false, "not (safe and recovers)": false, "safe": false,
	} {
		require.Equal(t, want, parseCondition(t, text).NeedsWholeOutcome(), text)
	}
}
