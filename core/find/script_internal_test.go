package find

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestDeliveriesAreBatchedOnlyIfNoneIsLeftBehind(t *testing.T) {
	c := runOf(t, twoCampaigns...).Cluster
	first, second := c.InFlight()[1].ID, c.InFlight()[3].ID // both go to S3
	now := func(id core.MsgID) core.Event { return core.Deliver{Msg: id, Now: true} }
	for name, row := range map[string]struct {
		events []core.Event
		line   string
		count  int
	}{
		"both delivered": {[]core.Event{now(first), now(second), core.Ready{Node: 3}}, "deliver-msgs 3", 2},
		"both dropped":   {[]core.Event{core.Drop{Msg: first}, core.Drop{Msg: second}}, "deliver-msgs drop=(3)", 2},
		"only one":       {events: []core.Event{now(first)}},
		"out of order":   {events: []core.Event{now(second), now(first)}},
		"one of each":    {events: []core.Event{now(first), core.Drop{Msg: second}}},
	} {
		t.Run(name, func(t *testing.T) {
			line, count := batchDeliveries(c, row.events)
			require.Equal(t, row.line, line)
			require.Equal(t, row.count, count)
		})
	}
}
