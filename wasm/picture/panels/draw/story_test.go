package draw_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// withTestID returns the elements that have a data-testid.
func withTestID(s vdom.Scene, id string) (list []vdom.Element) {
	for _, e := range s.All() {
		if scenetest.Attr(e, "data-testid") == id {
			list = append(list, e)
		}
	}
	return list
}

// However long the story is, the panel draws a window with the current item, and its buttons lead to every other item.
func TestALongStoryIsDrawnInWindows(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Resize{Root: ui.RootStory, Size: stage.Size{Width: 600, Height: 200}}))
	for i := 0; m.Session.Story().Len() < 200; i++ {
		require.Less(t, i, 1000)
		node := strconv.Itoa(i%3 + 1)
		require.NoError(t, m.Do("crash "+node))
		require.NoError(t, m.Do("restart "+node))
	}
	for _, button := range []string{ui.RootStoryEarlier, ui.RootStoryLater} {
		seen := map[string]bool{}
		for more := true; more; {
			s := scene.Draw(m)
			rows, inView := withTestID(s, "story-item"), ""
			require.Len(t, rows, 60)
			for _, row := range rows {
				seen[row.Key] = true
				require.Equal(t, int(scenetest.Number(t, scenetest.Attr(row, "data-arg"))) > m.Session.Frame.Event, strings.Contains(scenetest.Attr(row, "class"), "later"))
				if scenetest.Attr(row, "data-in-view") != "" {
					inView += scenetest.Attr(row, "id") + " " + scenetest.Attr(row, "aria-current")
				}
			}
			list, _ := scenetest.Find(s, ui.RootStory)
			require.Equal(t, scenetest.Attr(list, "aria-activedescendant")+" true", inView)
			found := withTestID(s, button)
			if more = len(found) > 0; more {
				require.NoError(t, m.Update(app.Act{ID: action.GoToEvent, Arg: scenetest.Attr(found[0], "data-arg")}))
			}
		}
		require.Len(t, seen, m.Session.Story().Len())
	}
}

func TestPointingAtAStopHighlightsItInTheStoryAndOnTheStrip(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	for _, line := range []string{"run for 1s", "crash 1", "restart 1", "run for 1s"} {
		require.NoError(t, m.Do(line))
	}
	pointed := func(testID string) (items []string) {
		for _, e := range withTestID(scene.Draw(m), testID) {
			if strings.Contains(scenetest.Attr(e, "class"), "pointed") {
				items = append(items, scenetest.Attr(e, "data-items"))
			}
		}
		return items
	}
	require.Empty(t, pointed("story-item"))
	require.NoError(t, m.Update(app.PointAtStoryItems(timeline.ParseItems("2-2"))))
	require.Equal(t, []string{"2-2"}, pointed("story-item"))
	require.Equal(t, []string{"2-3"}, pointed("strip.stop"), "the crash and the restart share a stop")
	require.NoError(t, m.Update(app.PointAtStoryItems(timeline.ParseItems("2-3"))))
	require.Equal(t, []string{"2-2", "3-3"}, pointed("story-item"))
}

func TestTheStripShowsViolations(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.Empty(t, withTestID(scene.Draw(m), "strip.broken"))
	require.NoError(t, m.Update(app.OpenLink{Fragment: "lesson.vote-not-on-disk.7"}))
	require.NotEmpty(t, m.Session.Checks().Violations())
	require.Len(t, withTestID(scene.Draw(m), "strip.broken"), 1)
}

// A row that stands for repetitions must not date the last of them at the first.
func TestARowOfRepetitionsSaysWhenTheyBegan(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	for _, line := range []string{"partition 1 | 2 | 3", "run for 1s"} {
		require.NoError(t, m.Do(line))
	}
	when := func() string {
		row, ok := scenetest.Find(scene.Draw(m), "story."+strconv.Itoa(m.Session.Story().Len())+".time")
		require.True(t, ok)
		return row.Text
	}
	require.Regexp(t, `^from \d+ ms on$`, when())
	require.NoError(t, m.Do("run for 10s"))
	require.Regexp(t, `^from 0\.\d\d s on$`, when())
}

func TestAnItemLeadsToTheStopThatTellsIt(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	for _, line := range []string{"campaign 1", "run for 50ms", "partition 1", "propose 1 set x 2", "run for 1s", "heal", "run for 200ms"} {
		require.NoError(t, m.Do(line))
	}
	story := m.Session.Story()
	for text, headline := range map[string]string{"x = 2 is stuck at S1": "x=2 is stuck at S1", "x = 2 was overwritten": "S1 overwrites its log"} {
		event := 0
		for i := range story.Len() {
			if story.Item(i).Text == text {
				event = story.Item(i).Event
			}
		}
		pagetest.Act(t, m, action.GoToStoryItem, strconv.Itoa(event))
		require.NotNil(t, m.Session.Description(), text)
		require.Contains(t, strings.ReplaceAll(m.Session.Description().Headline, "x = 2", "x=2"), headline)
	}
}
