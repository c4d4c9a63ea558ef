package script

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
)

func TestLoaderStopsAtItsLimits(t *testing.T) {
	t.Parallel()
	const enough = 1_000_000
	for _, row := range []struct {
		name, lines, want string
		loader            loader
	}{
		{"work", "tick 1 count=100\ntick 1\n", "it takes more than 50 events and ticks", loader{workMax: 50, replayMax: enough, eventsMax: enough}},
		{"events", strings.Repeat("tick 1\n", 5), "more than 3 events in so short a file", loader{workMax: enough, replayMax: enough, eventsMax: 3}},
		{"moves", "tick 1 count=9\nat 1\ntick 1 count=8\nat 1\ntick 1 count=7\n", "it takes more than", loader{workMax: enough, replayMax: 0, eventsMax: enough}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			row.loader.costMax = enough
			_, err := row.loader.load("config seed=1\nadd-nodes 1 voters=(1)\n" + row.lines)
			require.ErrorIs(t, err, ErrCostly)
			require.ErrorContains(t, err, row.want)
		})
	}
}

func TestCostlyRunsAreRefusedInBothVersions(t *testing.T) {
	t.Parallel()
	const (
		costMax = 2_000_000
		three   = "add-nodes 3 voters=(1,2,3)\n"
		ready   = "process-ready 1\nprocess-ready 1\n"
		leader  = "add-nodes 1 voters=(1)\ncampaign 1\nprocess-ready 1\n" + ready
	)
	large := leader + "propose 1 set x " + strings.Repeat("y", 60_000) + "\n" + ready
	var branches strings.Builder
	for i := range 500 {
		fmt.Fprintf(&branches, "at 1\nwait until-us=%d\n", i+1)
	}
	for name, lines := range map[string]string{
		"unsent messages":     three + strings.Repeat("campaign 1\n", 500),
		"messages in flight":  three + strings.Repeat("campaign 1\nprocess-ready 1\n", 1000),
		"wiped disks":         three + "crash 1\n" + strings.Repeat("wipe-disk 1\n", 200),
		"a log applied again": large + strings.Repeat("crash 1\nrestart 1\nprocess-ready 1\n", 50),
		"snapshots taken":     large + strings.Repeat("propose 1 set y 1\n"+ready+"snapshot 1\n", 50),
		"snapshots restored":  large + "snapshot 1\n" + strings.Repeat("crash 1\nrestart 1\n", 50),
		"reads":               large + strings.Repeat("read 1 x\nprocess-ready 1\n", 50),
		"appends":             large + strings.Repeat("propose 1 append x y\n"+ready, 300),
		"branches":            three + branches.String(),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			load := func(text string, costMax int64) (*history.History, error) {
				l := loader{workMax: loadWorkMax, replayMax: loadWorkMax, eventsMax: history.EventsMax, costMax: costMax}
				return l.load(text)
			}
			version1 := "config seed=1\n" + lines
			h, err := load(version1, loadCostBase)
			require.NoError(t, err)
			version2, _, err := unpack(Save(h))
			require.NoError(t, err)
			for _, text := range []string{version1, version2} {
				_, err := load(text, costMax)
				require.ErrorIs(t, err, ErrCostly)
				require.NotErrorIs(t, err, ErrDamaged)
				require.ErrorContains(t, err, "above 2 million units")
			}
		})
	}
}

func TestOrdinaryRunOfAMillionEventsOpens(t *testing.T) {
	suite.LongOnly(t, "it takes a minute")
	t.Parallel()
	made := roughRun(t, history.EventsMax)
	t.Logf("size: %d million units", made.Size()/1_000_000)
	require.Less(t, made.Size(), int64(history.Budget))
	h, err := Load(Save(made), nil)
	require.NoError(t, err)
	require.Equal(t, history.EventsMax, h.Len())
}

// This estimates what TestOrdinaryRunOfAMillionEventsOpens needs from the beginning of its run.
func TestLimitsLeaveRoomForAMillionEvents(t *testing.T) {
	t.Parallel()
	const (
		events = 5000
		scale  = history.EventsMax / events
		// An event of the whole run costs four to five times as much, because each restart applies a longer log.
		costGrowth = 5
	)
	h := roughRun(t, events)
	work, cost := scale*h.Work(), scale*costGrowth*h.ReplayCost()
	size := scale * len(Save(h))
	require.Less(t, size, SaveBytesMax)
	require.Less(t, history.EventsMax, loadEventsBase+loadEventsPerByte*size)
	require.Less(t, work, min(loadWorkMax, loadWorkBase+loadWorkPerByte*size))
	require.Less(t, cost, costLimit(make([]byte, size)))
}

// roughRun returns a run of five nodes and three clients in rough weather.
func roughRun(t *testing.T, events int) *history.History {
	t.Helper()
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	for _, line := range []string{"add-nodes 5 voters=(1,2,3,4,5)", "add-clients 3 operations=1000000"} {
		e, err := ParseLine(line)
		require.NoError(t, err)
		_, err = h.Do(e)
		require.NoError(t, err)
	}
	rough := schedule.Options{Weather: schedule.Weather{Hostility: schedule.Rough, Seed: 1, Until: core.TimeMax}}
	for h.Len() < events {
		e, _ := rough.Next(h.Cluster())
		_, err := h.Do(e)
		require.NoError(t, err)
	}
	return h
}
