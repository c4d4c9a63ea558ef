package schedule_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
)

const second = 1000 * core.Millisecond

// stalls are the ways in which a node stops working without crashing.
var stalls = map[string]struct {
	options func(*core.Config)
	fault   core.Event
}{
	"paused":                {func(*core.Config) {}, core.Pause{Node: 3}},
	"paused, asynchronous":  {func(c *core.Config) { c.Options.AsyncStorageWrites = true }, core.Pause{Node: 3}},
	"hung":                  {func(*core.Config) {}, core.SetDisk{Node: 3}},
	"hung, blocking":        {func(c *core.Config) { c.Options.BlockingWrites = true }, core.SetDisk{Node: 3}},
	"hung, asynchronous":    {func(c *core.Config) { c.Options.AsyncStorageWrites = true }, core.SetDisk{Node: 3}},
	"hung leader, blocking": {func(c *core.Config) { c.Options.BlockingWrites = true }, core.SetDisk{Node: 1}},
}

func TestAStalledNodeNeverStopsTheOthers(t *testing.T) {
	t.Parallel()
	for name, stall := range stalls {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCluster(t, 3, stall.options, func(c *core.Config) { c.Options.HeartbeatTick = 2 })
			pass := func(span core.Time) {
				_, err := schedule.Options{}.RunFor(c, doing(c), span, 1_000_000)
				require.NoError(t, err)
			}
			do(t, c, core.Campaign{Node: 1})
			pass(second)
			do(t, c, stall.fault)
			do(t, c, core.Propose{Node: 1, Request: "set x 1"})
			pass(12 * second) // The heartbeats would fill half the network.

			leader := c.Leader(nil)
			term, commit := leader.State().Term, leader.State().Commit
			do(t, c, core.Propose{Node: leader.ID(), Request: "set x 2"})
			pass(second)
			require.Equal(t, commit+1, leader.State().Commit)
			require.Equal(t, term, c.Nodes()[1].State().Term)
			require.Less(t, len(c.InFlight()), schedule.BacklogMax+50, "each event would take longer and longer")
			writes, _ := c.Nodes()[2].Pending()
			require.LessOrEqual(t, len(writes), schedule.BacklogMax)
		})
	}
}

func TestAFrozenNodeGetsItsOldestMessagesAndCatchesUp(t *testing.T) {
	t.Parallel()
	w := coretest.New(t, core.Defaults())
	w.AddVoters(3)
	pass := func(span core.Time) {
		_, err := schedule.Options{}.RunFor(w.C, func(e core.Event) error { w.Do(e); return nil }, span, eventsMax)
		require.NoError(t, err)
	}
	w.Do(core.Campaign{Node: 1})
	pass(second)
	w.Do(core.Pause{Node: 3})
	pass(second)
	oldest := w.C.InFlight()[0]
	pass(12 * second)
	w.Do(core.Propose{Node: 1, Request: "set x 1"})
	pass(second)

	losses := coretest.Of[core.MessageLost](w.Effects)
	require.NotEmpty(t, losses)
	for _, lost := range losses {
		require.Equal(t, core.LostBacklogFull, lost.Reason)
		require.EqualValues(t, 3, lost.Message.To())
	}
	_, err := w.C.Do(core.Deliver{Msg: oldest.ID})
	require.ErrorContains(t, err, "the message must wait")

	w.Do(core.Resume{Node: 3})
	pass(second)
	require.Equal(t, w.C.Nodes()[0].Applied(), w.C.Nodes()[2].Applied())
}

// BenchmarkTenTimesAsLongWithAStalledNode reports how many times as much a run of 60 s costs as one of 6 s.
func BenchmarkTenTimesAsLongWithAStalledNode(b *testing.B) {
	for name, stall := range stalls {
		for _, clients := range []int{0, 3, 20} {
			cost := func(span core.Time) time.Duration {
				config := core.Defaults()
				stall.options(&config)
				h, err := history.New(config, func() core.Observer { return check.New() })
				require.NoError(b, err)
				record := func(e core.Event) error { _, err := h.Do(e); return err }
				pass := func(span core.Time) {
					_, err := schedule.Options{}.RunFor(h.Cluster(), record, span, history.EventsMax)
					require.NoError(b, err)
				}
				require.NoError(b, record(core.AddNodes{Count: 3, Voters: coretest.IDs(3)}))
				require.NoError(b, record(core.Campaign{Node: 1}))
				pass(second)
				require.NoError(b, record(stall.fault))
				require.NoError(b, record(core.Propose{Node: 1, Request: "set x 1"}))
				if clients > 0 {
					require.NoError(b, record(core.AddClients{Count: clients, Options: core.DefaultClient()}))
				}
				start := time.Now()
				pass(span)
				return time.Since(start)
			}
			b.Run(fmt.Sprintf("%s, %d clients", name, clients), func(b *testing.B) {
				var short, long time.Duration
				for b.Loop() {
					short, long = short+cost(6*second), long+cost(60*second)
				}
				b.ReportMetric(float64(long)/float64(short), "ratio")
			})
		}
	}
}
