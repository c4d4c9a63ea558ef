package e2e_test

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
)

func TestSlowPagePlaysFromTheStart(t *testing.T) {
	t.Parallel()
	p := startPage(t)
	require.True(t, p.frame().Playing)
	require.Len(t, p.frame().Nodes, 5)
	require.Equal(t, "Pause", p.text("play"))
	p.WaitUntil(t, "glassraft.frame().event > 5")
}

func TestSlowReducedMotionStartsPaused(t *testing.T) {
	t.Parallel()
	p := startPage(t, reducedMotion)
	require.False(t, p.frame().Playing)
	require.Equal(t, "Play", p.text("play"))
	p.waitForLayout()
	require.Equal(t, 1, p.frame().Event)
	require.Equal(t, "0.0", p.text("time"))
}

func TestPlayMovesTimeAndPauseStopsIt(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t)
	p.callText("load", threeNodes)
	p.speed("real time")
	p.waitForLayout()
	require.Equal(t, 1, p.frame().Event)
	p.click(testID("play"))
	require.Equal(t, "Pause", p.text("play"))
	p.WaitUntil(t, `glassraft.frame().nodes.some((n) => n.role === "leader")`)
	p.clickOnly(testID("play"))
	p.WaitUntil(t, query(testID("play"))+`.textContent === "Play"`)
	frame, time := p.frameText(), p.text("time")
	p.waitForLayout()
	require.Equal(t, frame, p.frameText())
	require.Equal(t, time, p.text("time"))
}

func TestSlowPlayedRunEqualsSteppedRun(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t)
	p.callText("load", threeNodes)
	p.speed("real time")
	p.call("play()")
	p.WaitUntil(t, "glassraft.frame().event > 150")
	p.call("pause()")
	hash, event := p.traceHash(), p.frame().Event
	p.callText("load", threeNodes)
	p.until(func(f frame) bool { return f.Event >= event }, func() { p.call("step()") })
	p.call("seek(" + strconv.Itoa(event) + ")")
	require.Equal(t, hash, p.traceHash())
}

// While the run plays, the column keeps the latest stop, however many heartbeats follow.
func TestSlowWhyKeepsWhatMattersWhileItPlays(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, viewport(1440, 900))
	p.callText("load", threeNodes)
	p.speed("real time")
	p.call("play()")
	p.waitText("stop-headline", "apply the empty entry")
	p.WaitUntil(t, fmt.Sprintf("glassraft.frame().event > %d", p.frame().Event+60))
	require.Contains(t, p.text("stop-headline"), "apply the empty entry")
}

// virtualMsPassed returns how many virtual milliseconds pass in 20 frames.
func (p *page) virtualMsPassed() float64 {
	p.t.Helper()
	before := p.text("time")
	p.waitForLayout()
	return number(p.t, p.text("time")) - number(p.t, before)
}

func number(t testing.TB, text string) float64 {
	t.Helper()
	n, err := strconv.ParseFloat(text, 64)
	require.NoError(t, err)
	return n
}

// Time passes faster while only heartbeats are in flight.
func TestSlowHeartbeatsGoByFaster(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, frameClock(10))
	p.stepByEvents()
	p.callText("load", ledCluster)
	p.speed("1/50 speed")
	p.press("play")
	quiet := p.virtualMsPassed()
	p.callText("do", "propose 1 set x 2")
	busy := p.virtualMsPassed()
	require.Positive(t, busy)
	require.Greater(t, quiet, 3*busy)
}

// After a click on a button, Space plays the run. It does not press the button again.
func TestSlowSpacePlaysAfterAClick(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.press("next")
	p.key(" ")
	require.True(t, p.frame().Playing)
}

// Crashing a node does not stop playback.
func TestSlowTimeGoesOnAfterACrash(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, viewport(1440, 900))
	p.callText("load", ledCluster)
	p.press("play")
	p.clickNode(p.leader().ID)
	p.press("crash")
	f := p.frame()
	require.True(t, f.Playing)
	require.Len(t, f.Nodes, 3)
	require.NotEqual(t, []bool{true, true, true}, up(f.Nodes))
}

func up(nodes []view.Node) []bool {
	list := make([]bool, len(nodes))
	for i := range nodes {
		list[i] = nodes[i].Up
	}
	return list
}

func TestSlowSpeedsGoFromAnEventASecondToAsFastAsItGoes(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, frameClock(10))
	names := evaluate[[]string](p, "[..."+query(testID("speed"))+".options].map((o) => o.text)")
	require.Equal(t, "1 event a second", names[0])
	require.Len(t, names, 10)
	require.Equal(t, "as fast as possible", names[9])
	p.callText("load", threeNodes)
	p.speed(names[9])
	p.press("play")
	p.WaitUntil(t, "glassraft.frame().now > 2000000")
	p.clickOnly(testID("play"))
	p.WaitUntil(t, "!glassraft.frame().playing")
	p.callText("load", threeNodes)
	p.speed(names[0])
	p.press("play")
	p.waitForLayout()
	require.Less(t, p.frame().Now, 2_000*core.Millisecond)
	require.LessOrEqual(t, p.frame().Event, 20)
	p.blur()
	p.keys(" ")
	p.WaitUntil(t, "!glassraft.frame().playing")
}

// distinctTimesAfterNext is JavaScript for how many different times the page shows in the frames after a click on Next.
const distinctTimesAfterNext = `new Promise((resolve) => {
	const time = document.querySelector('[data-testid="time"]'), next = document.querySelector('[data-testid="next"]'), seen = new Set();
	next.click();
	let left = 60;
	const look = () => {
		seen.add(document.querySelector('[data-testid="time"]').textContent);
		left-- === 0 ? resolve(seen.size) : requestAnimationFrame(look);
	};
	requestAnimationFrame(() => requestAnimationFrame(look));
})`

func TestSlowReducedMotionAnimatesNoStep(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", threeNodes)
	for range 5 {
		require.Equal(t, 1, evaluate[int](p, distinctTimesAfterNext))
	}
	animations := evaluate[int](p, `document.getAnimations().filter((a) => a.playState === "running" && a.effect.getComputedTiming().duration > 1).length`)
	require.Zero(t, animations)
}

func TestSlowStepsAreAnimatedUnlessSwitchedOff(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, frameClock(20))
	p.callText("load", threeNodes+"add-clients 1 operations=100000\n")
	most := 0
	for range 5 {
		most = max(most, evaluate[int](p, distinctTimesAfterNext))
	}
	require.Greater(t, most, 2, "the page shows time passing")
	p.menu("still")
	for range 5 {
		require.Equal(t, 1, evaluate[int](p, distinctTimesAfterNext))
	}
}
