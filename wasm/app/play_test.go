package app_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
)

// pictureMs is about the time between two pictures on a usual screen.
const pictureMs = 16

func animate(t require.TestingT, m *app.Model, elapsedMs float64) {
	require.NoError(t, m.Update(app.Animate{ElapsedMs: elapsedMs}))
}

// dueNext returns when the next listed event is due.
func dueNext(m *app.Model) core.Time {
	due := core.Time(1 << 62)
	for _, c := range m.Choices() {
		if !c.Fault {
			due = min(due, m.Frame.Now+c.Wait)
		}
	}
	return due
}

func TestPlayingDoesEventsWhenTheyAreDue(t *testing.T) {
	t.Parallel()
	for speed := 1; speed < len(app.Speeds); speed++ { // speed 0 is one event a second
		m := page(t, 5)
		m.Speed = speed
		press(t, m, "play")
		for range stepsMax {
			clock := m.Clock
			animate(t, m, pictureMs)
			require.GreaterOrEqual(t, m.Clock, clock, "the clock never goes back")
			require.LessOrEqual(t, m.Clock-clock, core.Time(pictureMs*app.Speeds[speed]*6), "an event has happened before it was due")
			require.LessOrEqual(t, m.Frame.Now, m.Clock)
			require.LessOrEqual(t, m.Clock, dueNext(m), "an event that is due has not happened")
			if m.Frame.Event > 40 {
				break
			}
		}
		require.Greater(t, m.Frame.Event, 40)
		require.True(t, m.Playing)
	}
}

func TestPlayedRunIsTheSteppedRun(t *testing.T) {
	t.Parallel()
	played, stepped := page(t, 5), page(t, 5)
	played.Speed = len(app.Speeds) - 1
	press(t, played, "play")
	for range 100 {
		animate(t, played, pictureMs)
	}
	require.Greater(t, played.Frame.Event, 100)
	for stepped.Frame.Event < played.Frame.Event {
		press(t, stepped, "next")
	}
	require.NoError(t, stepped.Seek(played.Frame.Event))
	require.Equal(t, played.TraceHash(), stepped.TraceHash())
	require.Equal(t, played.Frame, stepped.Frame)
}

func TestPlayingInThePastFollowsTheBranch(t *testing.T) {
	t.Parallel()
	m, n := led(t, 3)
	require.NoError(t, m.Do("crash "+string(rune('0'+n.ID))))
	require.NoError(t, m.Forward(10))
	total, hash := m.Total(), m.TraceHash()
	require.NoError(t, m.Seek(1))
	press(t, m, "play")
	for m.Frame.Event < total {
		animate(t, m, pictureMs)
	}
	require.NoError(t, m.Seek(total))
	require.Equal(t, hash, m.TraceHash(), "playing does not begin a branch")
}

func TestSpeedsAreVirtualMillisecondsPerSecond(t *testing.T) {
	t.Parallel()
	for speed, msPerSecond := range app.Speeds {
		if msPerSecond == 0 {
			continue // one event a second
		}
		m := page(t, 3)
		until(t, m, hasMessages(2))
		m.Speed = speed
		press(t, m, "play")
		elapsedMs := min(0.5, 5000/float64(msPerSecond)) // short enough that no message arrives
		clock := m.Clock
		animate(t, m, elapsedMs)
		require.Equal(t, core.Time(elapsedMs*float64(msPerSecond)), m.Clock-clock, "at %d", msPerSecond)
	}
}

func TestQuietTimeRunsFaster(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	until(t, m, func(f *view.Frame) bool { return !f.Nodes[0].Ready && !f.Nodes[1].Ready && !f.Nodes[2].Ready })
	require.Empty(t, m.Frame.Messages)
	press(t, m, "play")
	clock := m.Clock
	animate(t, m, 10)
	require.True(t, m.Hastens())
	require.Equal(t, 6*10*core.Time(app.Speeds[m.Speed]), m.Clock-clock)

	m.Speed = slices.Index(app.Speeds, 1000)
	require.False(t, m.Hastens(), "real time is never faster")
	clock = m.Clock
	animate(t, m, 10)
	require.Equal(t, 10*core.Time(1000), m.Clock-clock)
	press(t, m, "play")
	m.Speed = 2
	require.False(t, m.Hastens(), "nothing runs while it is paused")
}

func TestHiddenTabDoesNotRaceOn(t *testing.T) {
	t.Parallel()
	m, same := page(t, 3), page(t, 3)
	press(t, m, "play")
	press(t, same, "play")
	animate(t, m, 1e9)
	animate(t, same, 100)
	require.Equal(t, same.Clock, m.Clock)
	require.Equal(t, same.Frame, m.Frame)
}

func TestOnePictureCatchesUpOnSoMuch(t *testing.T) {
	t.Parallel()
	const eventsPerPicture = 40
	m := page(t, 9)
	until(t, m, hasLeader)
	m.Speed = len(app.Speeds) - 1
	press(t, m, "play")
	most := 0
	for range 30 {
		event := m.Frame.Event
		animate(t, m, 100)
		most = max(most, m.Frame.Event-event)
		require.LessOrEqual(t, m.Frame.Now, m.Clock)
		require.LessOrEqual(t, m.Clock, dueNext(m), "the clock has passed an event that is still due")
	}
	require.Equal(t, eventsPerPicture, most)
}

func TestPlayingPausesWhereNothingIsLeft(t *testing.T) {
	t.Parallel()
	m := page(t, 1)
	require.NoError(t, m.Do("crash 1"))
	press(t, m, "play")
	require.True(t, m.Playing)
	clock := m.Clock
	animate(t, m, pictureMs)
	require.False(t, m.Playing)
	require.GreaterOrEqual(t, m.Clock, clock)
	frame := m.Frame
	animate(t, m, pictureMs)
	require.Equal(t, frame, m.Frame)
}

func TestPausedPageStandsStill(t *testing.T) {
	t.Parallel()
	m, _ := led(t, 3)
	before := seen(m)
	for range 10 {
		animate(t, m, 100)
	}
	require.Equal(t, before, seen(m))
	press(t, m, "play")
	press(t, m, "play")
	animate(t, m, 100)
	require.Equal(t, before, seen(m))
}

func TestTurningPointsAreExplainedWhileItPlays(t *testing.T) {
	t.Parallel()
	m, err := app.New(app.First())
	require.NoError(t, err)
	press(t, m, "play")
	var told []string
	listen := func(seconds int) {
		for range seconds * 1000 / pictureMs {
			animate(t, m, pictureMs)
			if len(told) == 0 || told[len(told)-1] != m.Why.Sentence {
				told = append(told, m.Why.Sentence)
			}
		}
	}
	listen(30)
	press(t, m, "propose")
	listen(10)
	require.Len(t, told, 5)
	for i, what := range []string{"start with empty logs", "becomes a candidate", "has a majority, and is the leader", "A client asks", "replies to the request “set x 1”: ok"} {
		require.Contains(t, told[i], what)
	}
	require.Less(t, m.WhyAt, m.Frame.Event)
	press(t, m, "play")
	require.Equal(t, m.Frame.Event, m.WhyAt, "after a pause, the page explains the current event")
	press(t, m, "next")
	require.Equal(t, m.Frame.Event, m.WhyAt)
}

// When a leader gives up a transfer, only heartbeats are in flight, and nothing else shows it.
func TestAnAbortedTransferIsNotSkipped(t *testing.T) {
	t.Parallel()
	const aborted = "S2 hasn’t taken over within an election timeout, so S1 gives up on the hand-over"
	for name, goOn := range map[string]func(*testing.T, *app.Model){
		"while it plays": func(t *testing.T, m *app.Model) {
			press(t, m, "play")
			for end := m.Frame.Now + 200*core.Millisecond; m.Frame.Now < end; {
				animate(t, m, pictureMs)
			}
		},
		"by a step to the next milestone": func(t *testing.T, m *app.Model) {
			for app.StepSizes[m.Step].ID != "happening" {
				press(t, m, "step-cycle")
			}
			press(t, m, "next")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := page(t, 3)
			for _, line := range []string{"campaign 1", "stabilize", "crash 2", "transfer-leadership from=1 to=2"} {
				require.NoError(t, m.Do(line))
			}
			goOn(t, m)
			require.Contains(t, m.Why.Sentence, aborted)
		})
	}
}

func TestWhatIsDoneMeanwhileDoesNotEndThePlaying(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		asks string
		msg  app.Msg
		ends bool
	}{
		{"a request", "", app.Act{ID: "propose"}, false},
		{"a crash", "", app.Act{ID: "crash", Arg: "2"}, false},
		{"a crash from the list", "", app.Act{ID: "choose", Arg: "crash 2"}, false},
		{"a dialog that is closed", "run-for", app.Act{ID: "close"}, false},
		{"time that passes at once", "run-for", app.Submit{}, true},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m, _ := led(t, 3)
			press(t, m, "play")
			animate(t, m, pictureMs)
			if row.asks != "" {
				press(t, m, row.asks)
				frame, clock := m.Frame, m.Clock
				animate(t, m, pictureMs)
				require.False(t, m.Moving(), "time stands still while a dialog is open")
				require.Equal(t, clock, m.Clock)
				require.Same(t, frame, m.Frame)
			}
			clock := m.Clock
			require.NoError(t, m.Update(row.msg))
			require.Equal(t, !row.ends, m.Playing)
			require.GreaterOrEqual(t, m.Clock, clock)
			clock = m.Clock
			animate(t, m, pictureMs)
			require.Equal(t, !row.ends, m.Clock > clock)
		})
	}
}

func TestHeartbeatsAreNothingToWaitFor(t *testing.T) {
	t.Parallel()
	m, _ := led(t, 3)
	press(t, m, "play")
	until := func(hastens bool, kind string) {
		for range stepsMax {
			animate(t, m, pictureMs)
			if len(m.Frame.Messages) > 0 && m.Frame.Messages[0].Type == kind && !m.Frame.Nodes[0].Ready {
				break
			}
		}
		require.Equal(t, hastens, m.Hastens())
	}
	until(false, "MsgApp")
	until(true, "MsgHeartbeat")
	press(t, m, "propose")
	until(false, "MsgApp")
}
