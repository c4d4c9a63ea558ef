package condition_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/condition"
	"glassraft/core/schedule"
	"glassraft/core/view"
)

// A subject that reads a part of the frame without declaring it would see stale values in a search.
func TestConditionsReadOnlyTheirParts(t *testing.T) {
	t.Parallel()
	texts := []string{`any.copies("append y a") > 0`, "any.votes > 0", "any.match(S2) > 0", "any.next(S2) > 0", "any.inflight(S2) > 0",
		"any.progress(S2) = probe", "any.transferee = none", "any.joint", "any.standing = voter", "any.snapshot > 0"}
	for _, s := range condition.Subjects() {
		texts = append(texts, s.Example)
	}
	conditions, frames := make([]condition.Condition, len(texts)), make([]view.Frame, len(texts))
	for i, text := range texts {
		var err error
		conditions[i], err = condition.Parse(text)
		require.NoError(t, err)
	}
	config := core.Defaults()
	config.Options.AsyncStorageWrites = true
	c, err := core.NewCluster(config)
	require.NoError(t, err)
	var next core.Event = core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}}
	for event := range uint64(600) {
		_, err := c.Do(next)
		require.NoError(t, err)
		whole := condition.Situation{Frame: view.Capture(c)}
		for i, each := range conditions {
			frames[i].Refresh(c, each.Reads())
			if want, got := each.Explain(whole), each.Explain(condition.Situation{Frame: &frames[i]}); got != want {
				t.Fatalf("%v after %v: %s, want %s", each, next, got, want)
			}
		}
		next, _ = schedule.Chaos(c, event, 8)
	}
}
