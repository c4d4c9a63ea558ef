package scene_test

import (
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/scene"
)

// withLogs returns a page with the logs in a folder.
func withLogs(t *testing.T, pattern string) *app.Model {
	t.Helper()
	m := page(t, 3)
	openLogs(t, m, pattern)
	return m
}

func openLogs(t *testing.T, m *app.Model, pattern string) {
	t.Helper()
	names, err := filepath.Glob(filepath.Join("../../core/logs/testdata", pattern))
	require.NoError(t, err)
	var sources []logs.Source
	for _, name := range names {
		sources = append(sources, logs.Source{Name: name, Open: func() (io.Reader, error) {
			content, err := os.ReadFile(name)
			return strings.NewReader(string(content)), err
		}})
	}
	accounts, err := logs.Accounts(sources)
	require.NoError(t, err)
	require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
}

// textsOf returns the texts of the elements with a data-testid.
func textsOf(s scene.Scene, id string) (texts []string) {
	for _, e := range s.All() {
		if attr(e, "data-testid") == id {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

func TestReportShowsTheLinesOfASentence(t *testing.T) {
	t.Parallel()
	m := withLogs(t, "leader-killed/*.gz")
	s := scene.Draw(m)
	require.Contains(t, textsOf(s, "passage"), "16:06:15.340 no leader for 1.4 s")
	require.Empty(t, textsOf(s, "quotes"))
	for i, p := range m.LogView.Report() {
		if strings.Contains(p.Text, "won term 3") {
			require.NoError(t, m.Update(app.Act{ID: action.ShowEvidence, Arg: strconv.Itoa(i + 1)}))
		}
	}
	s = scene.Draw(m)
	require.Len(t, textsOf(s, "quotes"), 1)
	require.Equal(t, []string{"16:06:16.755"}, textsOf(s, "time"))
	var quoted string
	for _, e := range s.All() {
		if strings.HasSuffix(e.Key, ".line.0") {
			quoted = e.Text
		}
	}
	require.Contains(t, quoted, "became leader at term 3")
}

// The panel keeps its place while the user reads, so a new report has to ask for its beginning.
func TestNewReportsBeginAtTheirTop(t *testing.T) {
	t.Parallel()
	m := withLogs(t, "leader-killed/*.gz")
	top := func() string {
		bar, ok := find(scene.Draw(m), "report.bar")
		require.True(t, ok)
		return attr(bar, "data-in-view")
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
	role, ok := find(s, "node.3.role")
	require.True(t, ok)
	require.Equal(t, "? ", role.Text)
	term, _ := find(s, "node.3.term")
	require.Equal(t, "term ? ", term.Text)
	node, _ := find(s, "node.3")
	require.NotContains(t, attr(node, "aria-label"), "commit")
	lane, _ := find(s, "lane.1.name")
	require.Equal(t, "etcd-1", lane.Text)
	for _, a := range []string{"logs", "why", "inspector"} {
		require.NoError(t, m.Update(app.Act{ID: action.ShowTab, Arg: a}))
		scene.Draw(m)
	}
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "3"}))
	_, ok = find(scene.Draw(m), "member.vote.value")
	require.True(t, ok)
}

// People on call look for it on a phone, too, where one menu has everything.
func TestLogsComeFirstInThePhonesMenu(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: action.ToggleMenu, Arg: "Menu"}))
	for _, e := range scene.Draw(m).All() {
		if strings.HasPrefix(attr(e, "data-testid"), "menu.Menu.") {
			require.Equal(t, "menu.Menu.etcd-logs", attr(e, "data-testid"))
			return
		}
	}
	require.Fail(t, "the menu is empty")
}

func TestReportShowsTextFromLogsAsCode(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","ts":"2026-03-02T10:00:02Z","msg":"aaaaaaaaaaaaaaa1 became leader at term 2"}
{"level":"warn","ts":"2026-03-02T10:00:09Z","msg":"slow fdatasync","error":"<b>\u0060\u202e index.html#a"}`
	accounts, err := logs.Accounts([]logs.Source{{Name: "a.log", Open: func() (io.Reader, error) { return strings.NewReader(log), nil }}})
	require.NoError(t, err)
	m := page(t, 3)
	require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
	var code []string
	for _, e := range scene.Draw(m).All() {
		require.NotContains(t, e.Text, "`")
		if e.Tag == "code" && strings.HasPrefix(e.Key, "report.") {
			code = append(code, e.Text)
		}
	}
	require.Equal(t, []string{`<b>\x60\u202e index.html#a`}, code)
	require.Contains(t, m.LogView.Text(false, "https://example.org/"), "`"+code[0]+"`", "only the report's own links lead to the page")
}

// Warnings need not name any member.
func TestReportWithoutMembers(t *testing.T) {
	t.Parallel()
	const log = `{"level":"warn","ts":"2026-03-02T10:00:09Z","caller":"embed/config.go:1","msg":"rejected connection"}`
	accounts, err := logs.Accounts([]logs.Source{{Name: "a.log", Open: func() (io.Reader, error) { return strings.NewReader(log), nil }}})
	require.NoError(t, err)
	m := page(t, 3)
	require.NoError(t, m.Update(app.LogsRead{Answer: recording.Encode(accounts)}))
	scene.Draw(m)
	for i := range m.LogView.Report() {
		require.NoError(t, m.Update(app.Act{ID: action.ShowEvidence, Arg: strconv.Itoa(i + 1)}))
		if m.LogView.Report()[i].Lines != nil {
			require.Len(t, textsOf(scene.Draw(m), "quotes"), 1)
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
