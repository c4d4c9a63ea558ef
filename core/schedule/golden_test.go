package schedule_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// The files in testdata hold the exact choices of the schedule, on which every script with a seed depends.
// The commands are:
//
//	new      makes a cluster with the default configuration, and does the events in the input
//	do       does the events in the input
//	next     does the next n events, and prints them; only=(crash,restart) leaves out other verbs
//	enabled  prints the events that could happen next
//	chaos    prints all events that Chaos may draw, apart from the settings of links
func TestExactChoices(t *testing.T) {
	t.Parallel()
	datadriven.Walk(t, "testdata/choices", func(t *testing.T, path string) {
		var c *core.Cluster
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var b strings.Builder
			switch d.Cmd {
			case "new":
				c = newCluster(t, 0)
				fallthrough
			case "do":
				for _, line := range strings.Split(d.Input, "\n") {
					e, err := script.ParseLine(line)
					require.NoError(t, err)
					do(t, c, e)
				}
			case "next":
				return nextEvents(t, c, d)
			case "enabled":
				for _, choice := range schedule.Enabled(c) {
					require.Equal(t, max(choice.Due, c.Now()), schedule.Due(c, choice.Event))
					fmt.Fprintln(&b, choice.Due, choice.Event)
				}
				fmt.Fprintln(&b, "next visible:", schedule.NextVisible(c))
			case "chaos":
				return chaosEvents(c)
			default:
				t.Fatalf("unknown command %s", d.Cmd)
			}
			return b.String()
		})
	})
}

func nextEvents(t *testing.T, c *core.Cluster, d *datadriven.TestData) string {
	var (
		o                        schedule.Options
		n, untilMs, compactAfter int
		only                     []string
		hostility                = "calm"
		err                      error
		b                        strings.Builder
	)
	d.ScanArgs(t, "n", &n)
	d.MaybeScanArgs(t, "hostility", &hostility)
	d.MaybeScanArgs(t, "seed", &o.Weather.Seed)
	d.MaybeScanArgs(t, "until-ms", &untilMs)
	d.MaybeScanArgs(t, "compact-after", &compactAfter)
	d.MaybeScanArgs(t, "only", &only)
	o.Weather.Until, o.CompactAfter = core.Time(untilMs)*core.Millisecond, core.Index(compactAfter)
	o.Weather.Hostility, err = schedule.ParseHostility(hostility)
	require.NoError(t, err)
	for range n {
		e, ok := o.Next(c)
		if !ok {
			return b.String() + "nothing happens any more\n"
		}
		verb, _, _ := strings.Cut(fmt.Sprint(e), " ")
		if verb != "wait" && only == nil || slices.Contains(only, verb) {
			fmt.Fprintln(&b, schedule.Due(c, e), e)
		}
		do(t, c, e)
	}
	return b.String()
}

func chaosEvents(c *core.Cluster) string {
	drawn := map[string]bool{}
	for random := range uint64(1500) {
		e, _ := schedule.Chaos(c, random, 1)
		if e.Kind() != core.KindSetLink {
			drawn[fmt.Sprintln(e)] = true
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(drawn)), "")
}
