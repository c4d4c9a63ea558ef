package scene_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/scene"
)

// words joins the texts of all elements whose keys have the prefix.
func words(m *app.Model, prefix string) string {
	var texts []string
	for _, e := range scene.Draw(m).All() {
		if strings.HasPrefix(e.Key, prefix) && e.Text != "" {
			texts = append(texts, e.Text)
		}
	}
	return strings.Join(texts, " | ")
}

func TestInspectorOfAnEntryAClientAndItsSession(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	until(t, m, hasLeader)
	require.NoError(t, m.Update(app.Act{ID: action.SelectEntry, Arg: "2"}))
	require.Contains(t, words(m, "index"), "committed | not yet")
	require.NotContains(t, words(m, "index"), "reply")

	leader, _ := m.Session.Frame.Leader()
	require.NoError(t, m.Do("propose "+leader.Name[1:]+" set x 5"))
	require.Contains(t, words(m, "index"), "reply | not yet: whoever asked "+leader.Name+" waits")
	until(t, m, func(f *view.Frame) bool { n, _ := f.Node(leader.ID); return n.Applied >= 2 })
	require.Contains(t, words(m, "index"), "committed | at event ")
	require.Contains(t, words(m, "index"), "reply | ok, to whoever asked "+leader.Name+", at event ")

	require.NoError(t, m.Do("add-clients 1"))
	require.NoError(t, m.Update(app.Act{ID: action.Deselect}))
	require.NoError(t, m.Update(app.Act{ID: action.SelectClient, Arg: "c1"}))
	until(t, m, func(*view.Frame) bool { return len(m.Session.Checks().Operations(1)) == 1 })
	require.Contains(t, words(m, "operation"), "waits")
	until(t, m, func(*view.Frame) bool { return len(m.Session.Checks().Operations(1)) > 3 })
	require.Regexp(t, `\| (ok|"[^"]*"|not found|[a-z ]+), event \d+`, words(m, "operation"))
	until(t, m, func(f *view.Frame) bool { n, _ := f.Leader(); return n != nil && len(n.Sessions) == 1 })
	leader, _ = m.Session.Frame.Leader()
	require.NoError(t, m.Update(app.Act{ID: action.Deselect}))
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: leader.Name[1:]}))
	require.Regexp(t, `c1 \| last request [1-9] · reply: `, words(m, "session"))
}

func TestAReadyLinksToItsPicture(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	until(t, m, func(f *view.Frame) bool { _, shown := find(scene.Draw(m), "why.ready"); return shown })
	require.Len(t, withAttr(scene.Draw(m), "data-arg", "ready"), 1)
}

func TestInspectorNamesARequestByItsKind(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{
		"read 1 v2":                "1#1: read v2",
		"propose 1 r1":             "1#1: r1",
		"propose-conf-change 1 v2": "1#1: add S2",
	} {
		m := page(t, 3)
		for _, line := range []string{"campaign 1", "stabilize", command} {
			require.NoError(t, m.Do(line))
		}
		require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "1"}))
		require.Contains(t, words(m, "request.1#"), want+" · waiting")
		require.NoError(t, m.Do("stabilize"))
		require.Contains(t, words(m, "request.1#"), want+" · answered")
	}
}
