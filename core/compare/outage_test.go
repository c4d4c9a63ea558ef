package compare_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
)

func TestIdleClientsDoNotLengthenAnOutage(t *testing.T) {
	t.Parallel()
	const idle = led + "add-clients 1 think-us=5000000\nrun for 6s\n"
	outage := row(between(t, idle+"crash $leader\nrun for 6s\n", idle+"shut-down $leader\nrun for 6s\n"), "write_outage_ms")
	require.Less(t, outage.Mean[compare.B].Amount, 150.0)
	require.False(t, outage.Mean[compare.A].IsCutOff)
}

func TestStoppingTheClientsHidesNoOutage(t *testing.T) {
	t.Parallel()
	c := ask(t, busy+"crash $leader\nrun for 1s\nclients stop\nrun for 500ms\n", slow, few)
	require.Equal(t, compare.Higher, row(c, "write_outage_ms").Verdict)

	c = ask(t, busy+"clients stop\nrun for 500ms\ncrash $leader\n", slow, few)
	require.Equal(t, compare.Unmeasured, row(c, "write_outage_ms").Verdict, "nobody saw that outage")
}

func TestSlowReadsAtAFollowerAreInTheHeadline(t *testing.T) {
	t.Parallel()
	const readers = onEtcd + led + "add-clients 8 reads=100%\n"
	c := between(t, readers+"run for 1s\n", readers+"link 1 2 latency-min-us=200000 latency-max-us=200000\nrun for 1s\n")
	require.Contains(t, c.Headline(), "the time of the slowest read rises")
}

func TestTheHeadlineNamesFailedRequestsBeforeLeaderChanges(t *testing.T) {
	t.Parallel()
	const once = led + "add-clients 5 attempts=1\nrun for 300ms\n"
	c := between(t, once+"run for 1s\n", once+"rolling-restart 300ms\n")
	require.Contains(t, c.Headline(), "the number of failed requests rises from 0")
}
