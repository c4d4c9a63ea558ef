package playback_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/tools/suite"
	"glassraft/wasm/mode/lesson/playback"
)

// shownMs is the time between two pictures, as in a browser.
const shownMs = 1000.0 / 60

// newRun returns a run with n voters.
func newRun(t require.TestingT, n int) *history.History {
	h, err := history.New(core.Defaults(), func() core.Observer { return check.New() })
	require.NoError(t, err)
	voters := make([]core.NodeID, n)
	for i := range voters {
		voters[i] = core.NodeID(i + 1)
	}
	_, err = h.Do(core.AddNodes{Count: n, Voters: voters})
	require.NoError(t, err)
	return h
}

// until runs the cluster until the predicate holds.
func until(t require.TestingT, h *history.History, holds func(*core.Cluster) bool) {
	const eventsMax = 2000
	_, err := schedule.Options{}.Run(h.Cluster(), func(e core.Event) error { _, err := h.Do(e); return err }, holds, eventsMax)
	require.NoError(t, err)
	require.True(t, holds(h.Cluster()))
}

func leads(c *core.Cluster) bool {
	for _, n := range c.Nodes() {
		if n.IsLeader() {
			return true
		}
	}
	return false
}

// moment is what a playback shows at one time.
type moment struct {
	event history.EventID
	clock core.Time
	ms    float64
}

// watch returns all that a playback shows.
func watch(f playback.Model) (seen []moment) {
	for ms := 0.0; !f.Ended(); ms += shownMs {
		seen = append(seen, moment{f.Event(), f.Clock(), ms})
		f.Advance(shownMs)
	}
	return seen
}

func TestAnElectionCanBeFollowed(t *testing.T) {
	t.Parallel()
	h := newRun(t, 3)
	from := h.At()
	until(t, h, leads)
	f := playback.New(h, from, h.At())
	require.True(t, f.Active())
	require.True(t, h.Mark(f.Highlight()).IsTurningPoint())

	flying := map[core.MsgID]float64{}
	here := h.At()
	for _, m := range watch(f) {
		require.NoError(t, h.Seek(m.event))
		for _, message := range view.Capture(h.Cluster()).Messages {
			if message.Type == "MsgVote" && !f.Unimportant(message.ID) {
				flying[message.ID] = flying[message.ID] + shownMs
			}
		}
	}
	require.NoError(t, h.Seek(here))
	require.NotEmpty(t, flying)
	for id, ms := range flying {
		require.Greater(t, ms, 500.0, "%v flies by too fast to be seen", id)
	}
	require.Less(t, f.TotalMs(), 5000.0)
}

// Heartbeats are important only if no other messages arrive.
func TestHeartbeatsStepBack(t *testing.T) {
	t.Parallel()
	h := newRun(t, 3)
	until(t, h, leads)
	until(t, h, func(c *core.Cluster) bool { return len(c.InFlight()) == 0 })
	faint := func(from history.EventID) (faint, clear int) {
		f := playback.New(h, from, h.At())
		for id := h.At(); id != from; id = h.Parent(id) {
			mark := h.Mark(id)
			if mark.Kind != core.KindDeliver || mark.From() == mark.To {
				continue
			}
			if f.Unimportant(mark.Message) {
				faint++
			} else {
				clear++
			}
		}
		return faint, clear
	}
	from, end := h.At(), h.Cluster().Now()+60*core.Millisecond
	until(t, h, func(c *core.Cluster) bool { return c.Now() >= end })
	_, clear := faint(from)
	require.Positive(t, clear, "heartbeats are clear if nothing else arrives")
	for _, n := range h.Cluster().Nodes() {
		if n.IsLeader() {
			_, err := h.Do(core.Propose{Node: n.ID(), Request: "set x 1"})
			require.NoError(t, err)
		}
	}
	end += 100 * core.Millisecond
	until(t, h, func(c *core.Cluster) bool { return c.Now() >= end })
	passed, _ := faint(from)
	require.Positive(t, passed)
}

func TestNoPlaybackLeadsBackOrElsewhere(t *testing.T) {
	t.Parallel()
	h := newRun(t, 3)
	from := h.At()
	until(t, h, leads)
	to := h.At()
	there, back, nowhere := playback.New(h, from, to), playback.New(h, to, from), playback.New(h, to, to)
	require.True(t, there.Active())
	require.False(t, back.Active())
	require.False(t, nowhere.Active())
}

// Any playback shows the events in their order, never goes back in time, and takes a few seconds at most.
func TestAnyPlaybackGoesForward(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		h := newRun(t, rapid.IntRange(1, 5).Draw(t, "nodes"))
		for _, choice := range rapid.SliceOfN(rapid.Uint64(), 60, 60).Draw(t, "choices") {
			e, ok := schedule.Chaos(h.Cluster(), choice, 20)
			require.True(t, ok)
			_, err := h.Do(e)
			require.NoError(t, err)
		}
		from := history.EventID(rapid.IntRange(1, h.Len()-1).Draw(t, "from"))
		f := playback.New(h, from, h.At())
		require.True(t, f.Active())
		require.Less(t, f.TotalMs(), 5000.0)
		before := moment{event: from, clock: h.Time(from)}
		for _, m := range watch(f) {
			require.GreaterOrEqual(t, h.Depth(m.event), h.Depth(before.event))
			require.GreaterOrEqual(t, m.clock, before.clock)
			require.GreaterOrEqual(t, m.clock, h.Time(m.event))
			before = m
		}
		require.Equal(t, h.At(), before.event)
		require.Equal(t, h.Time(h.At()), before.clock)
	})
}

func TestAPlaybackWithItsRestsTakesAtMostEightSeconds(t *testing.T) {
	t.Parallel()
	h := newRun(t, 5)
	from := h.At()
	until(t, h, func(c *core.Cluster) bool { return c.Now() > 1000*core.Millisecond })
	var stops []history.EventID
	for event := h.Parent(h.At()); len(stops) < 8; event = h.Parent(event) {
		stops = append(stops, event)
		p := playback.New(h, from, h.At())
		p.RestAt(stops)
		totalMs, restedMs := 0.0, map[history.EventID]float64{}
		for ; !p.Ended(); p.Advance(shownMs) {
			totalMs += shownMs
			if p.IsResting() {
				restedMs[p.Event()] += shownMs
			}
		}
		require.LessOrEqual(t, totalMs, 8000.0, "%d stops", len(stops))
		for _, stop := range stops {
			require.Greater(t, restedMs[stop], 300.0, "no stop is skipped")
		}
	}
}
