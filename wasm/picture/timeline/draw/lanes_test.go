package draw_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// rectOf estimates the rectangle that an element's words cover; x and y are the
// position of its parent.
func rectOf(t *testing.T, e vdom.Element, x, y float64, letter float64) scenetest.Rect {
	t.Helper()
	wide := letter * float64(utf8.RuneCountInString(strings.TrimSpace(e.Text)))
	if at := scenetest.Attr(e, "x"); at != "" {
		x += scenetest.Number(t, at)
	}
	y += scenetest.Number(t, scenetest.Attr(e, "y"))
	switch scenetest.Attr(e, "text-anchor") {
	case "start":
	case "end":
		x -= wide
	default:
		x -= wide / 2
	}
	return scenetest.Rect{Name: e.Key, Left: x, Top: y - 9, Right: x + wide, Bottom: y + 2}
}

// moved returns the position of an element's parent, adding up the translations of all
// its ancestors.
func moved(t *testing.T, s map[string]vdom.Element, e vdom.Element) (x, y float64) {
	t.Helper()
	for around := s[e.Parent]; scenetest.Attr(around, "transform") != ""; around = s[around.Parent] {
		at := strings.TrimSuffix(strings.TrimPrefix(scenetest.Attr(around, "transform"), "translate("), ")")
		dx, dy, _ := strings.Cut(at, ",")
		x, y = x+scenetest.Number(t, dx), y+scenetest.Number(t, dy)
	}
	return x, y
}

// A node that lost an election has a mark with the term of that election.
func TestLostElectionsAreMarked(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Timeline.LanesOpen = true
	for _, line := range []string{"partition 1", "campaign 1", "process-ready 1", "campaign 1"} {
		require.NoError(t, m.Do(line))
	}
	var marks []string
	for _, e := range scene.Draw(m).All() {
		if scenetest.Attr(e, "data-testid") == "mark.defeat" {
			marks = append(marks, scenetest.Attr(e, "aria-label"))
		}
	}
	require.Equal(t, []string{"S1 does not win term 1: go to event 5"}, marks)
}

// The words on the timeline never overlap, and every violation is named.
func TestTheWordsOfTheTimelineKeepApart(t *testing.T) {
	t.Parallel()
	words := 0
	for _, link := range []string{"wiped-and-asked.4", "wiped-and-asked.6", "figure-7.5", "figure-7.13", "vote-not-on-disk.7", "figure-8-overwritten.9"} {
		m := scenetest.LessonAt(t, link, stage.Size{Width: 480, Height: 496})
		require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: panels.TabTimeline}))
		for range 2 { // once for each axis
			s := scenetest.Elements(scene.Draw(m))
			var shown []scenetest.Rect
			named := ""
			for _, e := range s {
				lead := strings.Contains(e.Key, ".mark.") && strings.HasSuffix(e.Key, ".text")
				broken := strings.HasPrefix(e.Key, "broken.") && strings.HasSuffix(e.Key, ".text")
				branch := strings.HasPrefix(e.Key, "fork.") && strings.HasSuffix(e.Key, ".name")
				if !lead && !broken && !branch || e.Text == "" {
					continue
				}
				words++
				x, y := moved(t, s, e)
				e.Attrs = append(e.Attrs, vdom.Attr{Name: "text-anchor", Value: "start"})
				r := rectOf(t, e, x, y, 6.4)
				for _, o := range shown {
					require.False(t, r.Over(o), "%s: %s %q lies on %s", link, r.Name, e.Text, o.Name)
				}
				shown = append(shown, r)
				if broken {
					named += e.Text
				}
			}
			for _, v := range m.Session.Checks().Violations() {
				require.Contains(t, named, v.Property.String(), link)
			}
			require.NoError(t, m.Update(app.Act{ID: action.TimelineAxis}))
		}
	}
	require.Greater(t, words, 30)
}

// If two elections are at the same place on the timeline, only the first has a label.
// The titles of both say who leads.
func TestElectionsOnOneSpotHaveWordsOnce(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Timeline.LanesOpen = true
	const election = "campaign 1\nstabilize log-level=none\n"
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"+election+"crash 1\nrestart 1\n"+election))
	require.NoError(t, m.Update(app.Act{ID: action.TimelineAxis}))
	require.False(t, m.Timeline.ByEvent)
	var words, titles []string
	for _, e := range scene.Draw(m).All() {
		switch {
		case strings.Contains(e.Key, ".mark.") && strings.HasSuffix(e.Key, ".text"):
			words = append(words, e.Text)
		case strings.Contains(e.Key, ".mark.") && strings.HasSuffix(e.Key, ".title") && strings.Contains(e.Text, "wins term"):
			titles = append(titles, e.Text)
		}
	}
	require.Equal(t, []string{"S1 wins term 1"}, words)
	require.Len(t, titles, 2)
}

func TestALostMessageEndsOnTheLaneOfItsReceiver(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 5)
	m.Timeline.LanesOpen = true
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize log-level=none\ncrash 4\nrun for 120ms log-level=none\n"))
	s := scene.Draw(m)
	lane, _ := scenetest.Find(s, "lane.4")
	crosses := 0
	for _, e := range s.All() {
		if scenetest.Attr(e, "class") != "arrow cross" {
			continue
		}
		for _, line := range strings.Split(scenetest.Attr(e, "d"), "M")[1:] {
			n := strings.Fields(strings.Replace(line, "L", " ", 1))
			require.InDelta(t, scenetest.Number(t, scenetest.Attr(lane, "y1")), (scenetest.Number(t, n[1])+scenetest.Number(t, n[3]))/2, 0.11)
			crosses++
		}
	}
	require.Positive(t, crosses)
}

func TestAllDrawsTheBeginningOfALongRunAndSaysWhatIsLeftOut(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Do("run for 8s log-level=none"))
	require.Empty(t, scenetest.Outline(m, ui.RootTracks), "closed lanes cost nothing")
	require.NoError(t, m.Update(app.Act{ID: action.TimelineLanes}))
	require.Empty(t, scenetest.Outline(m, ui.RootTimelineNote))
	require.NoError(t, m.Update(app.Act{ID: action.TimelineShowAll}))
	require.Contains(t, scenetest.Outline(m, ui.RootTracks), " wins term 1 (event ")
	require.Equal(t, "span: About 1 message in 2 is drawn. Zoom in to see all.\n", scenetest.Outline(m, ui.RootTimelineNote))
}
