package condition_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/condition"
)

func TestConditionErrorsNameTheWrongToken(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`(safe]`:            `but found "]"`,
		`(safe ")"`:         `but found ")"`,
		`safe and or safe`:  `expected something to test, such as S1.term, leader or safe, but found "or"`,
		`S1.term = =`:       "the value to compare S1.term with is missing",
		`(S1.term = )`:      "the value to compare S1.term with is missing",
		`S1.term = S1.vote`: "S1.term cannot be compared with S1.vote",
		`S1.log = [1)`:      `but found ")"`,
		`S1.log = [1 "]"`:   `but found "]"`,
		`S1.log = ["1"]`:    `but found "1"`,
	} {
		_, err := condition.Parse(text)
		require.ErrorContains(t, err, want, text)
	}
}

func TestConditionsPrintAsTheyAreWritten(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"S1.up != true", "S1.up = S2.up", "S1.value(x) = azAZ09-_", "S1.value(x) = leader", `S1.value(x) = "["`, `S1.value(x) = "a:b"`,
		core.NodeID(core.NodesMax).String() + ".up",
	} {
		require.Equal(t, text, parseCondition(t, text).String())
	}
}

func TestLastNodeIgnoresOtherNumbers(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]core.NodeID{"S1.term = 7": 1, "S1.match(S4) = 7": 4, "S2.vote = S5": 5, "violated(Linearizability) = 0": 0} {
		require.Equal(t, want, parseCondition(t, text).LastNode(), text)
	}
}
