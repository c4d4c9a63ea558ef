package scene_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/shape"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// A node that lost an election has a mark with the term of that election.
func TestLostElectionsAreMarked(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	m.Timeline.LanesOpen = true
	for _, line := range []string{"partition 1", "campaign 1", "process-ready 1", "campaign 1"} {
		require.NoError(t, m.Do(line))
	}
	var marks []string
	for _, e := range scene.Draw(m).All() {
		if attr(e, "data-testid") == "mark.defeat" {
			marks = append(marks, attr(e, "aria-label"))
		}
	}
	require.Equal(t, []string{"S1 does not win term 1: go to event 5"}, marks)
}

// The words on the timeline never overlap, and every violation is named.
func TestTheWordsOfTheTimelineKeepApart(t *testing.T) {
	t.Parallel()
	words := 0
	for _, link := range []string{"wiped-and-asked.4", "wiped-and-asked.6", "figure-7.5", "figure-7.13", "vote-not-on-disk.7", "figure-8-overwritten.9"} {
		m := lessonAt(t, link, stage.Size{Width: 480, Height: 496})
		require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: panels.TabTimeline}))
		for range 2 { // once for each axis
			s := elements(scene.Draw(m))
			var shown []rect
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
				e.Attrs = append(e.Attrs, shape.Attr{Name: "text-anchor", Value: "start"})
				r := rectOf(t, e, x, y, 6.4)
				for _, o := range shown {
					require.False(t, r.over(o), "%s: %s %q lies on %s", link, r.name, e.Text, o.name)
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
	m := page(t, 3)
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
	m := page(t, 5)
	m.Timeline.LanesOpen = true
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize log-level=none\ncrash 4\nrun for 120ms log-level=none\n"))
	s := scene.Draw(m)
	lane, _ := find(s, "lane.4")
	crosses := 0
	for _, e := range s.All() {
		if attr(e, "class") != "arrow cross" {
			continue
		}
		for _, line := range strings.Split(attr(e, "d"), "M")[1:] {
			n := strings.Fields(strings.Replace(line, "L", " ", 1))
			require.InDelta(t, number(t, attr(lane, "y1")), (number(t, n[1])+number(t, n[3]))/2, 0.11)
			crosses++
		}
	}
	require.Positive(t, crosses)
}

func TestAllDrawsTheBeginningOfALongRunAndSaysWhatIsLeftOut(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Do("run for 8s log-level=none"))
	require.Empty(t, outline(m, ui.RootTracks), "closed lanes cost nothing")
	require.NoError(t, m.Update(app.Act{ID: action.TimelineLanes}))
	require.Empty(t, outline(m, ui.RootTimelineNote))
	require.NoError(t, m.Update(app.Act{ID: action.TimelineShowAll}))
	require.Contains(t, outline(m, ui.RootTracks), " wins term 1 (event ")
	require.Equal(t, "span: About 1 message in 2 is drawn. Zoom in to see all.\n", outline(m, ui.RootTimelineNote))
}
