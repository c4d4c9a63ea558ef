package session_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration/stop"
)

func TestSpeedsHaveNamesAndLimits(t *testing.T) {
	t.Parallel()
	var labels []string
	for _, o := range session.SpeedOptions() {
		labels = append(labels, o.Value+": "+o.Label)
	}
	require.Equal(t, []string{"0: 1 event a second", "1: 1/200 speed", "2: 1/100 speed", "3: 1/50 speed", "4: 1/20 speed",
		"5: 1/10 speed", "6: 1/4 speed", "7: real time", "8: 10× real time", "9: as fast as possible"}, labels)
	page := apptest.New(t)
	for speed, exists := range map[string]bool{"-1": false, "0": true, "9": true, "10": false} {
		require.Equal(t, exists, page.Do(t, page.Session.PaceActions(), action.SetSpeed, speed) == nil, speed)
	}
}

func TestOnlyAQuietClusterAtALowSpeedIsFastForwarded(t *testing.T) {
	t.Parallel()
	heartbeats := view.Frame{Messages: []view.Message{{Type: "MsgHeartbeat"}, {Type: "MsgHeartbeatResp"}}, Nodes: []view.Node{{}}}
	for name, row := range map[string]struct {
		frame view.Frame
		speed int
		want  bool
	}{
		"heartbeats":         {heartbeats, 250, true},
		"in real time":       {heartbeats, 1000, false},
		"one event a second": {heartbeats, 0, false},
		"another message":    {view.Frame{Messages: []view.Message{{Type: "MsgHeartbeat"}, {Type: "MsgApp"}}}, 250, false},
		"a Ready":            {view.Frame{Nodes: []view.Node{{}, {Ready: true}}}, 250, false},
		"a write":            {view.Frame{Nodes: []view.Node{{}, {Pending: []view.Operation{{}}}}}, 250, false},
	} {
		s := apptest.New(t).Session
		s.Frame, s.Speed = &row.frame, slices.Index(session.Speeds, row.speed)
		require.False(t, s.FastForwarding(), "paused")
		s.Play()
		require.Equal(t, row.want, s.FastForwarding(), name)
		s.SetMode(&playingBack{})
		require.False(t, s.FastForwarding(), "a playback has its own pace")
	}
}

func TestTurningPointsStayLonger(t *testing.T) {
	t.Parallel()
	const pictureMs = 100
	const deposed = "campaign 1\nstabilize\npartition 1\npropose 1 set x 1\ncampaign 2\nstabilize\n"
	for _, row := range []struct {
		kind   stop.Kind
		script string
		wantMs int
	}{
		{stop.Campaigns, "", 2000},
		{stop.Wins, "campaign 1\n", 6000},
		{stop.Commits, "campaign 1\nstabilize\npropose 1 set x 1\n", 6000},
		{stop.Overwrites, deposed + "heal\n", 6000},
		{stop.Installs, deposed + "snapshot 2\ncompact 2 2\nheal\n", 6000},
	} {
		m := pagetest.Scripted(t, pagetest.Three+row.script)
		pagetest.Press(t, m, action.Play)
		shownMs := 0
		for range 400 {
			pagetest.Animate(t, m, pictureMs)
			if !m.Session.IsAtStop() {
				continue
			}
			for _, c := range m.Session.Description().Stop.Changes() {
				if c.Kind == row.kind {
					shownMs += pictureMs
				}
			}
		}
		require.Equal(t, row.wantMs, shownMs, row.script)
	}
}

type playingBack struct{ session.FreePlay }

func (playingBack) PlayingBack() bool { return true }

func TestAGlideTakesAQuarterOfASecond(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	page.Appearance.ReducedMotion = false
	page.Run(t, "run for 10ms")
	s := page.Session
	require.Zero(t, s.Clock)
	for i, want := range []core.Time{4000, 8000, 10_000} {
		revision := s.Revision
		require.NoError(t, s.Animate(500, true, nil))
		require.Equal(t, want, s.Clock)
		require.Equal(t, []bool{i < 2, i < 2}, []bool{s.Gliding(), s.Revision == revision})
	}
}

func TestALatePictureEndsAfterOneEvent(t *testing.T) {
	t.Parallel()
	s := apptest.New(t).Session
	s.Speed = len(session.Speeds) - 1
	s.Play()
	require.NoError(t, s.Animate(100, false, func() bool { return true }))
	require.Equal(t, 2, s.Frame.Event)
	require.NoError(t, s.Animate(100, false, pagetest.LateAfter(500)))
	require.Equal(t, 502, s.Frame.Event)
}

func TestTheClockStaysBetweenTwoEvents(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	page.Run(t, "power-cut", "run for 5ms", "run for 5ms")
	s := page.Session
	s.SetClock(99_000)
	require.EqualValues(t, 10_000, s.Clock, "there is no next event")
	require.NoError(t, s.SeekIndex(s.Total()-1))
	for at, want := range map[core.Time]core.Time{0: 5000, 7000: 7000, 99_000: 10_000} {
		s.SetClock(at)
		require.Equal(t, want, s.Clock)
	}
}

func TestAPlaybackExplainsItsEventOnlyAtAPause(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	s := page.Session
	page.Appearance.ReducedMotion = false
	s.GlideFrom(s.Frame.Now)
	require.False(t, s.Gliding())
	s.Play()
	page.Run(t, "cut 1 2")
	require.True(t, s.IsPlaying(), "no time has passed")

	s.SetMode(&playingBack{})
	page.Run(t, "cut 1 3")
	s.Play()
	require.Equal(t, 2, s.ExplainedEvent)
	s.Pause()
	require.Equal(t, 3, s.ExplainedEvent)
}

func TestAnEventHappensAsSoonAsItIsDue(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	s := page.Session
	page.Run(t, "wait until-us=1000", "crash 1", "wait until-us=2000")
	require.NoError(t, s.SeekIndex(1))
	s.Speed = slices.Index(session.Speeds, 1000)
	s.Play()
	require.NoError(t, s.Animate(1, false, nil))
	require.False(t, s.Frame.Nodes[0].Up)
}
