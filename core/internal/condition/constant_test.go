package condition_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/condition"
)

func TestConditionsThatCheckNothing(t *testing.T) {
	t.Parallel()
	const fail, hold = "can never fail", "can never hold"
	for _, row := range []struct{ text, claim, why string }{
		{"leader.up = false", hold, "a node that leads is up"},
		{"leader.role = follower", hold, "it is about the node that leads"},
		{"violated >= 0", fail, "nothing is less than 0"},
		{"S1.commit < 0", hold, "nothing is less than 0"},
		{"time < 0ms", hold, "nothing is less than 0"},
		{"safe = safe", fail, "both sides are the same"},
		{"S1.term > S1.term", hold, "both sides are the same"},
	} {
		t.Run(row.text, func(t *testing.T) {
			t.Parallel()
			c := parseCondition(t, row.text)
			require.EqualError(t, c.CheckVaries(), c.String()+" "+row.claim+": "+row.why+"; correct or remove this comparison")
			require.Equal(t, row.claim != hold, c.Holds(quarrel()))
			require.Equal(t, row.claim == fail, c.Holds(condition.Situation{}), "without any node")
		})
	}
	require.ErrorContains(t, parseCondition(t, "S1.up and (leader.up = false or not term < 0)").CheckVaries(), "leader.up")
	require.NoError(t, condition.Condition{}.CheckVaries())
	for _, text := range []string{
		"every.up", "any.role = down", "S1.up", "every.panic = none", "every.log = every.log", "every.role = leader", "S1.commit > 0", "S1.commit <= 0",
		"S1.match(S2) = S1.match(S3)", "up = 0", "leader = S1", "safe", "S1.role = down", "violated(Linearizability) = 0",
	} {
		require.NoError(t, parseCondition(t, text).CheckVaries(), text)
	}
}

// A comparison with a missing value is false, so these conditions check that
// the value exists.
func TestConditionsThatCheckWhetherThereIsAValue(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"leader.up", "leader.role = leader", "leader.role != follower", "S9.term >= 0", "S9.term = S9.term", "S1.match(S2) >= 0", "every.commit >= 0",
	} {
		c := parseCondition(t, text)
		require.NoError(t, c.CheckVaries(), text)
		require.False(t, c.Holds(condition.Situation{}), text)
	}
}

// "not violated >= 0" always fails, so its note must not say that it can never
// fail.
func TestFixedConditionsThatAreDenied(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"not violated >= 0":         "violated >= 0 is always true: nothing is less than 0",
		"not (safe and time < 0ms)": "time < 0ms is always false: nothing is less than 0",
	} {
		require.ErrorContains(t, parseCondition(t, text).CheckVaries(), want, text)
	}
}

func TestLastNode(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]core.NodeID{
		"S4.up and leader = S2":        4,
		"safe or not leader = S9":      9,
		"leader.match(S7) = 12":        7,
		"S1.term < S5.term":            5,
		"every.vote = none and up = 9": 0,
	} {
		require.Equal(t, want, parseCondition(t, text).LastNode(), text)
	}
}

func TestWarningsNeedTheSameSubjectOrTheNumberZero(t *testing.T) {
	t.Parallel()
	for text, warnings := range map[string]int{
		"violated <= violated": 1, "S1.term > S2.term": 0, "S1.match(S2) > S1.match(S3)": 0, "any.term > any.term": 0,
		"any.value(x) = down": 0, "leader.term = 3": 0, "violated >= 1": 0, "S1.term < 1": 0,
	} {
		require.Equal(t, warnings > 0, parseCondition(t, text).CheckVaries() != nil, text)
	}
}

func TestOneConstantComparisonIsAnError(t *testing.T) {
	t.Parallel()
	require.NoError(t, parseCondition(t, "safe or S1.up").CheckVaries())
	require.ErrorContains(t, parseCondition(t, "safe or violated < 0").CheckVaries(), "violated < 0 can never hold")
}
