package history_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/tools/suite"
)

// A broken driver in bad weather must not break the engine itself: the events that
// happen by themselves stay possible, and a replay gives the same run.
func TestBrokenDriversInHostileWeather(t *testing.T) {
	t.Parallel()
	for _, b := range suite.Sample(core.AllBreaks(), 4) {
		t.Run(b.String(), func(t *testing.T) {
			acted := 0
			suite.CheckCostly(t, func(t *rapid.T) {
				config := anyConfig(t)
				config.Options.Breaks = core.BreaksOf(b)
				if config.Validate() != nil {
					config.Options.AsyncStorageWrites, config.Options.DurableMachine = true, true
				}
				w := find.Usual()
				w.Config = config
				var h *history.History
				require.NoError(t, w.Play(config.Seed, func(r *find.Run) bool {
					if h == nil {
						var err error
						h, err = history.New(r.Cluster.Config(), func() core.Observer { return check.New() })
						require.NoError(t, err)
						h.SetStride(64)
					}
					effects, err := h.Do(r.Event)
					require.NoError(t, err)
					for _, fx := range effects {
						if fx, ok := fx.(core.ContractBroken); ok {
							require.Equal(t, b, fx.Break)
							acted++
						}
					}
					return true
				}))
				trace := string(h.Trace())
				line := h.Line()
				require.NoError(t, h.Seek(line[len(line)/2]))
				require.NoError(t, h.Seek(line[len(line)-1]))
				require.Equal(t, trace, string(h.Trace()))
			})
			t.Logf("%v acted %d times", b, acted)
		})
	}
}

// In this run, a node loses entries that it has applied, and is then told to compact them.
func TestCompactingEntriesThatABrokenDriverLostIsRefused(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Config = core.Defaults()
	w.Config.Seed = 0x155771e
	o := &w.Config.Options
	o.Breaks = core.BreaksOf(core.BreakAcknowledgedBeforeWrite)
	o.AsyncStorageWrites, o.DurableMachine, o.QueueResponses = true, true, false
	o.PreVote, o.CheckQuorum, o.FreshSnapshots, o.StepDownOnRemoval = true, false, true, true
	o.MaxSizePerMsg, o.MaxInflightBytes, o.MaxUncommittedEntriesSize = 40, 80, 400
	require.NoError(t, w.Play(w.Config.Seed, func(*find.Run) bool { return true }))
}
