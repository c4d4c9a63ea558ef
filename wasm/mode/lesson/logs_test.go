package lesson_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/web"
)

func TestLessonsEndWithALinkToLogsOfOneOfTheirSteps(t *testing.T) {
	t.Parallel()
	var linked []string
	for _, l := range web.Lessons() {
		if l.LogsLink == "" {
			continue
		}
		linked = append(linked, l.Name)
		t.Run(l.Name, func(t *testing.T) {
			m := pagetest.Page(t, 3)
			pagetest.Click(t, m, action.OpenLesson, l.Name)
			var shown []string
			for p := m.Lessons.Player(); p.Slide().Step < p.Slide().Steps; {
				shown = append(shown, linkToLogs(m.Session.Frame))
				pagetest.Act(t, m, action.LessonNext, "")
			}
			require.Contains(t, shown, l.LogsLink)

			scenetest.RequireTestID(t, m, string(action.OpenLessonLogs))
			opened := ""
			m.Lessons.OpenLink = func(fragment string) error { opened = fragment; return nil }
			pagetest.Press(t, m, action.OpenLessonLogs)
			require.Equal(t, l.LogsLink, opened)
		})
	}
	require.Equal(t, []string{"figure-7", "who-may-lead", "figure-8-overwritten", "figure-8-committed"}, linked)
}

func linkToLogs(f *view.Frame) string {
	var logs []string
	for i := range f.Nodes {
		var terms []string
		for _, e := range f.Nodes[i].Log.Entries {
			terms = append(terms, fmt.Sprint(e.ID.Term))
		}
		logs = append(logs, strings.Join(terms, ","))
	}
	return fmt.Sprintf("given1.%d.%s", len(logs), strings.Join(logs, "/"))
}
