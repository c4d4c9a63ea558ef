package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/core/view"
)

// The language itself is tested in core/internal/condition.

func parseCondition(t require.TestingT, text string) script.Condition {
	c, err := script.ParseCondition(text)
	require.NoError(t, err)
	return c
}

func TestConditionSeesEachFieldOfASituation(t *testing.T) {
	t.Parallel()
	frame := &view.Frame{Event: 7}
	violations := []check.Violation{{Property: check.LogMatching}}
	for _, row := range []struct {
		name, text string
		situation  script.Situation
	}{
		{"Frame", "events = 7", script.Situation{Frame: frame}},
		{"Look", "events = 7", script.Situation{Look: func() *view.Frame { return frame }}},
		{"Violations", "violated = 1", script.Situation{Violations: violations}},
	} {
		c := parseCondition(t, row.text)
		require.True(t, c.Holds(row.situation), row.name)
		require.False(t, c.Holds(script.Situation{}), row.name)
	}
}

func TestConditionDescribesItself(t *testing.T) {
	t.Parallel()
	c := parseCondition(t, "S4.up  and not (violated(Election Safety) < 0)")
	require.True(t, c.Stated())
	require.False(t, script.Condition{}.Stated())
	require.Equal(t, "S4.up and not violated(Election Safety) < 0", c.String())
	require.Contains(t, c.Explain(script.Situation{}), "there is no S4")
	require.Equal(t, []script.Required{
		{Comparison: "S4.up"},
		{Comparison: "violated(Election Safety) < 0", Denied: true},
	}, c.Required())
	require.Equal(t, core.NodeID(4), c.LastNode())
	require.True(t, c.Mentions("term", "up"))
	require.False(t, c.Mentions("term"))
	require.True(t, c.AboutSafety())
	require.False(t, c.AboutSteps())
	require.True(t, parseCondition(t, "violated > 0").AboutSteps())
	require.ErrorContains(t, c.CheckVaries(), "violated(Election Safety) < 0 is always false: nothing is less than 0")
}
