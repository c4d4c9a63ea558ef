package draw_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/timeline/draw"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

const (
	threeLed     = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n"
	startClients = "add-clients 10 reads=0% think-us=500000\nrun for 700ms log-level=none\n"
	stripWidth   = 1000
)

// loaded returns a page at the end of a run in which clients start, and the commands follow.
func loaded(t *testing.T, commands ...string) *app.Model {
	t.Helper()
	m := pagetest.Scripted(t, threeLed+startClients+strings.Join(commands, "\n")+"\n")
	resizeStrip(t, m, stripWidth)
	return m
}

func resizeStrip(t *testing.T, m *app.Model, width float64) {
	require.NoError(t, m.Update(app.Resize{Root: ui.RootStrip, Size: stage.Size{Width: width, Height: 160}}))
}

func xOf(m *app.Model, at core.Time) float64 {
	return draw.StripMargin + m.Timeline.Axis().Fraction(float64(at))*(stripWidth-2*draw.StripMargin)
}

var moveTo = regexp.MustCompile(`M([\d.]+) ([\d.]+)`)

// marks returns the point at which each shape of a class begins.
func marks(t *testing.T, m *app.Model, class string) (points []stage.Pixel) {
	for _, e := range scenetest.WithAttr(scene.Draw(m), "class", class) {
		for _, match := range moveTo.FindAllStringSubmatch(scenetest.Attr(e, "d"), -1) {
			points = append(points, stage.Pixel{X: scenetest.Number(t, match[1]), Y: scenetest.Number(t, match[2])})
		}
	}
	return points
}

func outageLabels(m *app.Model) []string { return scenetest.TextsOf(scene.Draw(m), "strip.outage") }

func TestEachAnswerHasADotAsHighAsItTook(t *testing.T) {
	t.Parallel()
	m := loaded(t, "run for 1s")
	dots, requests := marks(t, m, "dots"), slices.Collect(m.Session.Story().Clients().Requests())
	require.InEpsilon(t, len(requests), len(dots), 0.1, "few are close enough to share a dot")
	heights := map[core.Time]float64{}
	for _, dot := range dots {
		isHere := func(r availability.Request) bool { return ui.Coord(xOf(m, r.End)) == ui.Coord(dot.X) }
		i := slices.IndexFunc(requests, isHere)
		require.GreaterOrEqual(t, i, 0)
		heights[requests[i].Latency()] = dot.Y
	}
	for latency, y := range heights {
		for other, otherY := range heights {
			require.True(t, latency < other+5*core.Millisecond || y < otherY, "%v is above %v", latency, other)
		}
	}
}

func TestOnlyTheLeadersCrashLeavesAGap(t *testing.T) {
	t.Parallel()
	m := loaded(t, "crash 3", "run for 1s")
	require.Empty(t, outageLabels(m))
	require.Empty(t, marks(t, m, "gaps"))
	require.Equal(t, "S3 crashed", scenetest.Words(m, "strip.actions"))

	m = loaded(t, "crash 1", "run for 1500ms")
	outage := m.Session.Story().Clients().Total().Longest
	require.Equal(t, []string{"no writes for " + availability.Duration(outage.Length())}, outageLabels(m))
	gaps := marks(t, m, "gaps")
	require.Len(t, gaps, 1)
	require.InDelta(t, xOf(m, outage.From), gaps[0].X, 0.1)
	lane, _ := scenetest.RequireTestID(t, m, "strip.clients")
	require.Contains(t, scenetest.Attr(lane, "aria-label"), "Writes paused once, for "+availability.Unbroken(outage.Length()))
}

func TestOnAPhoneEachOutageHasALabelAndOneHasWords(t *testing.T) {
	t.Parallel()
	m := loaded(t, "crash 1", "run for 900ms", "restart 1", "run for 400ms", "crash leader", "run for 1200ms",
		"power-cut", "restart 1", "restart 2", "restart 3", "run for 1s")
	resizeStrip(t, m, 360)
	labels := outageLabels(m)
	require.Len(t, labels, 3)
	require.Regexp(t, "no writes|gap", strings.Join(labels, " "))
}

// The crash's victims are answered after the restart, which must not get the blame.
func TestARetriedWriteIsTiedToWhenItWasFirstSent(t *testing.T) {
	t.Parallel()
	m := loaded(t, "crash 1", "run for 450ms", "restart 1", "run for 1s")
	waits, late := marks(t, m, "waits"), 0
	for r := range m.Session.Story().Clients().Requests() {
		if r.Latency() > 500*core.Millisecond {
			late++
			require.True(t, slices.ContainsFunc(waits, func(p stage.Pixel) bool { return ui.Coord(p.X) == ui.Coord(xOf(m, r.Start)) }), r)
		}
	}
	require.Positive(t, late)
	require.Regexp(t, `retried, \d{3} ms`, scenetest.Words(m, "strip.clients"))
}

func TestALostMajorityShowsOnTheLeadersBarAndAtTheTop(t *testing.T) {
	t.Parallel()
	m := loaded(t, "crash 2", "run for 300ms")
	require.NotContains(t, scenetest.Words(m, "strip.leader"), "majority")
	m = loaded(t, "crash 2", "crash 3", "run for 1500ms", "restart 2", "run for 1s")
	require.Contains(t, scenetest.Words(m, "strip.leader"), "S1 has no majority")
	require.Len(t, outageLabels(m), 1)
	require.NotEmpty(t, marks(t, m, "beyond"))
}

func TestTheTimeBeforeTheClientsDoesNotSqueezeTheLane(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, threeLed+"run for 20s log-level=none\n"+startClients)
	axis := m.Timeline.Axis()
	require.Equal(t, loaded(t).Timeline.Axis().Span, axis.Span)
	require.Less(t, axis.Fraction(float64(20_000*core.Millisecond)), 0.1)
	for _, at := range []core.Time{5000 * core.Millisecond, 20_400 * core.Millisecond} {
		require.NoError(t, m.Update(app.ScrubStrip{Fraction: axis.Fraction(float64(at))}))
		require.InDelta(t, float64(at), float64(m.Session.Clock), 2, "both parts can be scrubbed")
	}
}

func TestOverlappingDotsAreMerged(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "add-nodes 1 voters=(1)\ncampaign 1\nstabilize\nadd-clients 10 reads=0% think-us=10000\nrun for 1s log-level=none\n")
	resizeStrip(t, m, 390)
	answers := m.Session.Story().Clients().Total().Answers
	require.Greater(t, answers, 500)
	require.Less(t, len(marks(t, m, "dots")), answers/3)
}

func TestEveryStepOfARollingRestartIsNamed(t *testing.T) {
	t.Parallel()
	var commands []string
	for node := 3; node >= 1; node-- {
		commands = append(commands, fmt.Sprint("crash ", node), "run for 150ms", fmt.Sprint("restart ", node), "run for 550ms")
	}
	words := scenetest.Words(loaded(t, commands...), "strip.actions")
	require.Regexp(t, `^S3 (crashed|down) \| S3 (restarted|up) \| S2 .* \| S2 .* \| S1 .* \| S1 `, words)
}

func TestABranchAndTheActionThatBeganItAreBothNamed(t *testing.T) {
	t.Parallel()
	m := loaded(t, "run for 500ms")
	require.NoError(t, m.Seek(m.Session.Total()/2))
	require.NoError(t, m.Do("crash 2"))
	require.Equal(t, "S2 crashed", scenetest.Words(m, "strip.actions"))
	require.True(t, strings.HasSuffix(scenetest.Words(m, "strip.fork"), "| other run"))
}

func TestALessonHasTheLaneInEveryStepAndGivesNothingAway(t *testing.T) {
	t.Parallel()
	lesson := func(clients string) *app.Model {
		m := pagetest.Opened(t, "glassraft 1\n"+threeLed+"say One.\n"+clients+"say Two.\ncrash 1\nrun for 1s\nsay Three.\n")
		m.Appearance.ReducedMotion = true
		return m
	}
	require.False(t, lesson("add-clients 2 operations=3\nrun for 700ms\n").Timeline.HasLane())
	m := lesson(startClients)
	require.Contains(t, scenetest.Words(m, "strip.clients"), "Time to answer")
	for presses := 0; len(outageLabels(m)) == 0; presses++ {
		require.Less(t, presses, 50)
		pagetest.Press(t, m, action.LessonContinue)
	}
	end := m.Session.Total()
	require.NoError(t, m.Update(app.Scrub{Index: end / 5}))
	require.Equal(t, end, m.Session.Total())
	require.Empty(t, outageLabels(m))
	require.NotContains(t, scenetest.Words(m, "strip."), "crashed")
}

// The lane is drawn once before the page has measured the strip's new height.
func TestTheLaneFitsBeforeTheStripHasGrown(t *testing.T) {
	t.Parallel()
	m := loaded(t)
	require.NoError(t, m.Update(app.Resize{Root: ui.RootStrip, Size: stage.Size{Width: stripWidth, Height: 66}}))
	bars := scenetest.WithAttr(scene.Draw(m), "class", "bar")
	require.NotEmpty(t, bars)
	for _, bar := range bars {
		require.Positive(t, scenetest.Number(t, scenetest.Attr(bar, "height")))
	}
}

func TestARemovedLeadersBarIsHollow(t *testing.T) {
	t.Parallel()
	m := loaded(t, "propose-conf-change 1 r1", "run for 2s")
	require.Len(t, scenetest.WithAttr(scene.Draw(m), "class", "hollow"), 1)
	require.Contains(t, scenetest.Words(m, "strip.leader"), "S1 was removed, and refuses writes")
	require.NotContains(t, scenetest.Words(m, "strip.leader"), "majority")
}

func TestNoDotLiesInsideAGap(t *testing.T) {
	t.Parallel()
	m := loaded(t, "add-clients 10 reads=0% think-us=50000", "run for 200ms", "propose-conf-change 1 r1", "run for 500ms")
	record := m.Session.Story().Clients()
	outage := record.Ongoing(m.Session.Frame.Now)
	isStraggler := func(r availability.Request) bool {
		return r.Outcome == core.Answered && r.End > outage.From+5*core.Millisecond
	}
	require.True(t, slices.ContainsFunc(slices.Collect(record.Requests()), isStraggler))
	for _, dot := range marks(t, m, "dots") {
		require.LessOrEqual(t, dot.X, xOf(m, outage.From)+0.1)
	}
}

func TestCrossesHaveALabelBesideLaterRetries(t *testing.T) {
	t.Parallel()
	m := loaded(t, "power-cut", "run for 3750ms", "restart 1", "restart 2", "restart 3", "run for 1s")
	require.NotEmpty(t, marks(t, m, "failures"))
	require.Contains(t, scenetest.Words(m, "strip.clients"), "gave up, ")
	require.Contains(t, scenetest.Words(m, "strip.clients"), "retried, ")
}

func TestTheLaneDeniesAnOutageOnlyAfterAnAnsweredWrite(t *testing.T) {
	t.Parallel()
	description := func(m *app.Model) string {
		lane, _ := scenetest.RequireTestID(t, m, "strip.clients")
		return scenetest.Attr(lane, "aria-label")
	}
	require.Contains(t, description(loaded(t)), "There was no outage.")
	unserved := description(pagetest.Scripted(t, threeLed+"crash 2\ncrash 3\n"+startClients))
	require.NotContains(t, unserved, "no outage")
	require.Contains(t, unserved, "No write has been answered yet.")
}

func TestATallLaneHasAFinerScale(t *testing.T) {
	t.Parallel()
	m := loaded(t)
	require.Contains(t, scenetest.Words(m, "strip.clients.scales"), "≥ 1 s | 0.1 s | 0 s")
	require.NoError(t, m.Update(app.Resize{Root: ui.RootStrip, Size: stage.Size{Width: stripWidth, Height: 171}}))
	require.Contains(t, scenetest.Words(m, "strip.clients.scales"), "≥ 1 s | 500 ms | 250 ms | 100 ms | 25 ms | 0 s")
}

func TestAnOutageThatIsStillCountingSaysSo(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `^no writes for \d+ ms so far$`, outageLabels(loaded(t, "crash 1", "run for 50ms"))[0])
}

func TestACrashIsNotLabelledLikeAPlannedStop(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, threeLed+startClients+strings.Repeat("shut-down 2\nrun for 500ms\nrestart 2\nrun for 500ms\ncrash 3\nrun for 500ms\nrestart 3\nrun for 500ms\n", 2))
	resizeStrip(t, m, 400)
	words := scenetest.Words(m, "strip.actions")
	require.Contains(t, words, "S2 down")
	require.Contains(t, words, "S3 crashed")
	require.NotContains(t, words, "S3 down")
}

func TestTheLaneLabelsTheRetryThatTheHeadlineNames(t *testing.T) {
	t.Parallel()
	compared := 0
	for wait := 0; wait < 400; wait += 50 {
		m := loaded(t, fmt.Sprintf("run for %dms", wait+1), "crash 1", "run for 1200ms", "restart 1", "run for 500ms")
		m.Session.ByEvents = false
		do(t, m, "crash leader")
		do(t, m, "run for 1200ms")
		now := m.Session.Situation()
		if figure := regexp.MustCompile(`up to (\d+)`).FindStringSubmatch(now.Headline + now.Sentence); figure != nil {
			require.Regexp(t, `^retried, `+figure[1]+`\W+ms$`, scenetest.Words(m, "strip.clients.notes"), wait)
			compared++
		}
	}
	require.GreaterOrEqual(t, compared, 4)
}

func TestHollowDotsHaveAKey(t *testing.T) {
	t.Parallel()
	require.NotContains(t, scenetest.Words(loaded(t), "strip.clients"), "retried")
	require.Equal(t, "retried", scenetest.Words(loaded(t, "crash 1", "run for 1s"), "strip.clients.key"))
}

var verticalLine = regexp.MustCompile(`M0 ([\d.]+)V([\d.]+)`)

func TestNoLineRunsThroughALabelOfTheLane(t *testing.T) {
	t.Parallel()
	m := loaded(t, "crash 1", "run for 450ms", "restart 1", "run for 1s")
	s := scene.Draw(m)
	var keys []string
	for _, e := range scenetest.Drawn(s, "strip.") {
		keys = append(keys, e.Key)
	}
	for _, line := range []string{"strip.cursor", "strip.actions.guides"} {
		require.Less(t, slices.Index(keys, line), slices.Index(keys, "strip.clients.notes.retry.plate"), "the label's plate hides %s", line)
	}
	requireClear := func(labels []vdom.Element) {
		cursor, _ := scenetest.RequireTestID(t, m, "strip-cursor")
		lines := verticalLine.FindAllStringSubmatch(scenetest.Attr(cursor, "d"), -1)
		require.NotEmpty(t, lines)
		require.NotEmpty(t, labels)
		for _, label := range labels {
			for _, line := range lines {
				baseline := scenetest.Number(t, scenetest.Attr(label, "y"))
				require.False(t, scenetest.Number(t, line[1]) < baseline && baseline-8 < scenetest.Number(t, line[2]), label.Text)
			}
		}
	}
	requireClear(slices.Concat(scenetest.Drawn(s, "strip.clients.scales.at."), scenetest.WithAttr(s, "class", "leads")))
	m = pagetest.Scripted(t, threeLed+"run for 1s\n"+startClients)
	resizeStrip(t, m, stripWidth)
	scrub(t, m, m.Timeline.IndexAt(float64(600*core.Millisecond)))
	requireClear(scenetest.WithAttr(s, "text-anchor", "end"))
}

func TestTheLeadersBarsHideTheLinesBehindTheirLabels(t *testing.T) {
	t.Parallel()
	for name, m := range map[string]*app.Model{
		"without clients": pagetest.Scripted(t, threeLed+"run for 1s\npartition 1\nrun for 2s\n"),
		"with clients":    loaded(t, "partition 1", "run for 2s"),
	} {
		pagetest.Press(t, m, action.TogglePresenting)
		require.Contains(t, scenetest.Words(m, "strip.leader"), "no majority", name)
		drawn := scenetest.Drawn(scene.Draw(m), "strip.")
		cursor := slices.IndexFunc(drawn, func(e vdom.Element) bool { return e.Key == "strip.cursor" })
		bar := slices.IndexFunc(drawn, func(e vdom.Element) bool { return scenetest.Attr(e, "data-testid") == "strip.leader" })
		require.Less(t, cursor, bar, name)
	}
}

func TestTheLabelOfAFailureFollowsTheBranch(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, threeLed+"run for 100ms\n")
	var painter scene.Painter
	fork := m.Session.Total()
	for _, ms := range []int{100, 200} {
		require.NoError(t, m.Seek(fork))
		do(t, m, "partition 1 | 2 | 3")
		do(t, m, fmt.Sprintf("add-clients 1 operations=1 attempts=1 reads=0%% timeout-us=%d000", ms))
		do(t, m, "run for 2s")
		label, _ := scenetest.Find(painter.Draw(m), "strip.clients.notes.failure")
		require.Equal(t, fmt.Sprintf("gave up, %d ms", ms), label.Text)
	}
}

func TestTheNotableRetryIsTheSlowestSinceTheLatestOutageThatHadASlowOne(t *testing.T) {
	t.Parallel()
	commands := []string{"partition 1", "run for 2s", "heal", "run for 1s", "pause leader", "run for 1s"}
	m := loaded(t, append(commands, "link loss=20%", "run for 5s")...)
	h, found := m.Session.History(), 0
	for event := range slices.Chunk(h.Line(), 50) {
		record, want := h.Story(event[0]).Clients(), core.Time(0)
		starts := []int{}
		for o := range record.Outages(0) {
			starts = append(starts, o.Event)
		}
		for _, start := range append(starts, 0) {
			if slowest := record.Since(start).SlowestRetried; slowest >= 300*core.Millisecond {
				want, found = slowest, found+1
				break
			}
		}
		require.Equal(t, want, record.NotableRetry().Latency())
	}
	require.Positive(t, found)
}
