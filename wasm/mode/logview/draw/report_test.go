package draw_test

import (
	"io"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// withLogs returns a page with the logs in a folder.
func withLogs(t *testing.T, pattern string) *app.Model {
	t.Helper()
	m := pagetest.Page(t, 3)
	scenetest.OpenLogs(t, m, pattern)
	return m
}

func TestReportShowsTheLinesOfASentence(t *testing.T) {
	t.Parallel()
	m := withLogs(t, "leader-killed/*.gz")
	s := scene.Draw(m)
	require.NotEmpty(t, scenetest.TextsOf(s, "incident"))
	require.Empty(t, scenetest.TextsOf(s, "quotes"))
	for i, p := range m.LogView.Report() {
		if p.Kind == recording.Sentence && strings.Contains(p.Text, "won the election for term 3") {
			require.NoError(t, m.Update(app.Act{ID: action.ShowEvidence, Arg: strconv.Itoa(i + 1)}))
		}
	}
	s = scene.Draw(m)
	require.Len(t, scenetest.TextsOf(s, "quotes"), 1)
	require.Equal(t, []string{"16:06:16.755"}, scenetest.TextsOf(s, "time"))
	var quoted string
	for _, e := range s.All() {
		if strings.HasSuffix(e.Key, ".line.0") {
			quoted += e.Text
		}
	}
	require.Regexp(t, `"level":[^}]*became leader at term 3`, quoted, "the whole line")
}

// The page keeps its place while the user reads, so a new report has to ask for its beginning.
func TestNewReportsBeginAtTheirTop(t *testing.T) {
	t.Parallel()
	m := withLogs(t, "leader-killed/*.gz")
	top := func() string {
		e, ok := scenetest.Find(scene.Draw(m), "report.top")
		require.True(t, ok)
		return scenetest.Attr(e, "data-page")
	}
	first := top()
	require.NoError(t, m.Update(app.Act{ID: action.ShowEvidence, Arg: "1"}))
	require.Equal(t, first, top())
	require.NoError(t, m.Update(app.Act{ID: action.CloseLogs}))
	require.NoError(t, m.Update(app.Act{ID: action.ReopenLogs}))
	require.NotEqual(t, first, top())
}

// What the logs of one member do not say about the others is shown as unknown.
func TestUnknownValuesHaveAQuestionMark(t *testing.T) {
	t.Parallel()
	m := withLogs(t, "leader-killed/etcd-1*")
	require.NoError(t, m.Update(app.Scrub{Index: 1}))
	s := scene.Draw(m)
	role, ok := scenetest.Find(s, "node.3.role")
	require.True(t, ok)
	require.Equal(t, "? ", role.Text)
	term, _ := scenetest.Find(s, "node.3.term")
	require.Equal(t, "term ? ", term.Text)
	node, _ := scenetest.Find(s, "node.3")
	require.NotContains(t, scenetest.Attr(node, "aria-label"), "commit")
	for _, a := range []string{"logs", "why", "inspector"} {
		require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: a}))
		scene.Draw(m)
	}
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "3"}))
	_, ok = scenetest.Find(scene.Draw(m), "member.vote.value")
	require.True(t, ok)
}

// People on call look for it on a phone, too, whose header lacks it.
func TestThePhonesMenuHasTheLogs(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Send(t, m, app.Narrow(true))
	pagetest.Click(t, m, action.ToggleMenu, action.MainMenu)
	require.Contains(t, scenetest.TextIn(scene.Draw(m), "menu.Menu.list"), "Read etcd logs")
}

func TestReportShowsTextFromLogsAsCode(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","ts":"2026-03-02T10:00:02Z","msg":"aaaaaaaaaaaaaaa1 became leader at term 2"}
{"level":"warn","ts":"2026-03-02T10:00:09Z","msg":"slow fdatasync","error":"<b>\u0060\u202e index.html#a"}`
	accounts, err := logs.Accounts([]logs.Source{{Name: "a.log", Open: func() (io.Reader, error) { return strings.NewReader(log), nil }}})
	require.NoError(t, err)
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
	var code []string
	for _, e := range scene.Draw(m).All() {
		require.NotContains(t, e.Text, "`", e.Key)
		if e.Tag == "code" && strings.HasPrefix(e.Key, "report.") && strings.HasPrefix(e.Text, "<b>") {
			code = append(code, e.Text)
		}
	}
	require.Contains(t, code, `<b>\x60\u202e index.html#a`)
	require.Contains(t, m.LogView.Text(false, "https://example.org/"), "`"+code[0]+"`", "only the report's own links lead to the page")
}

// Warnings need not name any member.
func TestReportWithoutMembers(t *testing.T) {
	t.Parallel()
	const log = `{"level":"warn","ts":"2026-03-02T10:00:09Z","caller":"embed/config.go:1","msg":"rejected connection"}`
	accounts, err := logs.Accounts([]logs.Source{{Name: "a.log", Open: func() (io.Reader, error) { return strings.NewReader(log), nil }}})
	require.NoError(t, err)
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
	body, _ := scenetest.Find(scene.Draw(m), ui.RootPage)
	require.Equal(t, "text", scenetest.Attr(body, "data-report"), "no picture")
	_, hasChart := scenetest.Find(scene.Draw(m), "chart.shapes")
	require.False(t, hasChart)
	for i, p := range m.LogView.Report() {
		require.NoError(t, m.Update(app.Act{ID: action.ShowEvidence, Arg: strconv.Itoa(i + 1)}))
		if p.Lines != nil && p.Kind != recording.Sentence {
			require.Len(t, scenetest.TextsOf(scene.Draw(m), "quotes"), 1)
		}
	}
	require.Contains(t, m.LogView.Text(false, ""), "- One warning: `rejected connection` [a.log:1]")
	for _, a := range m.Dispatcher.All() {
		if a.Enabled() {
			require.NotPanics(t, func() { _ = m.Update(app.Act{ID: a.ID}); scene.Draw(m) }, a.ID)
			require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
		}
	}
}

// withAccount returns a page with an account that has no moments.
func withAccount(t *testing.T, accounts ...*recording.Account) *app.Model {
	t.Helper()
	for _, a := range accounts {
		a.Recording = &recording.Recording{}
	}
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
	return m
}

// textsWithClass returns the texts of the elements with a tag whose class contains a word.
func textsWithClass(s vdom.Scene, tag, word string) (texts []string) {
	for _, e := range s.All() {
		if e.Tag == tag && strings.Contains(scenetest.Attr(e, "class"), word) && (strings.HasPrefix(e.Key, "report.") || strings.HasPrefix(e.Key, "chart.")) {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

func TestReportHasAVerdictChipsAndSteps(t *testing.T) {
	t.Parallel()
	s := scene.Draw(withAccount(t, &recording.Account{Report: recording.Report{
		{Kind: recording.Summary, Text: "a failed.", Status: recording.Risk},
		{Kind: recording.Summary, Text: "Writes failed."},
		{Kind: recording.Summary, Text: "b leads.", Status: recording.Working},
		{Kind: recording.Summary, Text: "a is down.", Status: recording.Risk},
		{Kind: recording.Section, Text: "What to do now"},
		{Kind: recording.Step, Text: "Start a. Then wait.", Link: "https://etcd.io/", Lesson: "lesson.prevote"},
		{Kind: recording.Step, Text: "Search for `one. two` in 3.5. It helps."},
		{Kind: recording.Step, Text: "Wait."},
	}}))
	require.Equal(t, []string{"a failed.", "Writes failed.", "b leads.", "a is down."}, textsWithClass(s, "span", "statement"))
	require.Equal(t, []string{"Verdict", "Working: ", "Still a risk: "}, textsWithClass(s, "b", ""))
	require.Equal(t, []string{"Start a.", "", "Wait."}, textsWithClass(s, "strong", ""))
	require.Subset(t, textsWithClass(s, "span", ""), []string{"Then wait. ", " in 3.5.", "It helps. "})
	require.Len(t, scenetest.TextsOf(s, "logs-more"), 2)
}

// A patch cannot move an element to another group.
func TestReportsOfDifferentLengthsShareNoKeysAcrossGroups(t *testing.T) {
	t.Parallel()
	summary, point := recording.Passage{Kind: recording.Summary, Text: "a"}, recording.Passage{Kind: recording.Point, Text: "b"}
	m := withAccount(t, &recording.Account{Report: recording.Report{summary, summary}}, &recording.Account{Report: recording.Report{summary, point}})
	groupOf := map[string]string{}
	for _, cluster := range []string{"1", "2"} {
		require.NoError(t, m.Update(app.Act{ID: action.ShowCluster, Arg: cluster}))
		for _, g := range scene.Draw(m) {
			for _, e := range g.Elements {
				require.Contains(t, []string{"", g.Key()}, groupOf[e.Key], e.Key)
				groupOf[e.Key] = g.Key()
			}
		}
	}
}

func TestChartLabelsGiveWayInANarrowWindow(t *testing.T) {
	t.Parallel()
	m := withAccount(t, &recording.Account{Chart: recording.Chart{To: 100, Rows: []string{"a"}, Shapes: []recording.Shape{
		{Kind: recording.Leadership, To: 20, Term: 2, Labels: []string{"leads term 2", "term 2"}},
		{Kind: recording.Tick, Row: 1, From: 50, To: 50, Labels: []string{"10:00:00"}},
		{Kind: recording.Tick, Row: 1, From: 60, To: 60, Labels: []string{"10:00:01"}},
	}}})
	for width, want := range map[float64][]string{1200: {"a", "leads term 2", "10:00:00", "10:00:01"}, 340: {"a", "term 2", "10:00:00"}} {
		require.NoError(t, m.Update(app.Resize{Root: ui.RootChart, Size: stage.Size{Width: width}}))
		require.Equal(t, want, textsWithClass(scene.Draw(m), "svg:text", ""), width)
	}
}

// Without a viewBox, a printed chart is cut off at the edge of the paper.
func TestChartCanShrinkToFitPaper(t *testing.T) {
	t.Parallel()
	m := withAccount(t, &recording.Account{Chart: recording.Chart{To: 100, Rows: []string{"a"}}})
	require.NoError(t, m.Update(app.Resize{Root: ui.RootChart, Size: stage.Size{Width: 1300}}))
	chart, found := scenetest.Find(scene.Draw(m), ui.RootChart)
	require.True(t, found)
	require.Equal(t, "0 0 1300.0 "+scenetest.Attr(chart, "height"), scenetest.Attr(chart, "viewBox"))
}
