package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

func TestInspectorOfAnEntryAClientAndItsSession(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	scenetest.Until(t, m, pagetest.HasLeader)
	require.NoError(t, m.Update(app.Act{ID: action.SelectEntry, Arg: "2"}))
	require.Contains(t, scenetest.Words(m, "index"), "committed | not yet")
	require.NotContains(t, scenetest.Words(m, "index"), "reply")

	leader, _ := m.Session.Frame.Leader()
	require.NoError(t, m.Do("propose "+leader.Name[1:]+" set x 5"))
	require.Contains(t, scenetest.Words(m, "index"), "reply | not yet: whoever asked "+leader.Name+" waits")
	scenetest.Until(t, m, func(f *view.Frame) bool { n, _ := f.Node(leader.ID); return n.Applied >= 2 })
	require.Contains(t, scenetest.Words(m, "index"), "committed | at event ")
	require.Contains(t, scenetest.Words(m, "index"), "reply | ok, to whoever asked "+leader.Name+", at event ")

	require.NoError(t, m.Do("add-clients 1"))
	require.NoError(t, m.Update(app.Act{ID: action.Deselect}))
	require.NoError(t, m.Update(app.Act{ID: action.SelectClient, Arg: "c1"}))
	scenetest.Until(t, m, func(*view.Frame) bool { return len(m.Session.Checks().Operations(1)) == 1 })
	require.Contains(t, scenetest.Words(m, "operation"), "waits")
	scenetest.Until(t, m, func(*view.Frame) bool { return len(m.Session.Checks().Operations(1)) > 3 })
	require.Regexp(t, `\| (ok|"[^"]*"|not found|[a-z ]+), event \d+`, scenetest.Words(m, "operation"))
	scenetest.Until(t, m, func(f *view.Frame) bool { n, _ := f.Leader(); return n != nil && len(n.Sessions) == 1 })
	leader, _ = m.Session.Frame.Leader()
	require.NoError(t, m.Update(app.Act{ID: action.Deselect}))
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: leader.Name[1:]}))
	m.Panels.Open(panels.TabInspector)
	require.Regexp(t, `c1: last request [1-9], reply `, scenetest.Words(m, "applied"))
}

func TestASnapshotOpensByAClickAndWithItsNode(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\npropose 1 @anna/1 set x 1\nstabilize\nsnapshot 2\npropose 1 set x 2\nstabilize\n")
	const want = "index 2, term 1 | configuration | voters 1 2 3 | values | x=1 | sessions | anna: last request 1, reply ok"
	lid, _ := scenetest.RequireTestID(t, m, "log.2.lid")
	pagetest.Click(t, m, action.ID(scenetest.Attr(lid, "data-act")), scenetest.Attr(lid, "data-arg"))
	require.Contains(t, scenetest.Words(m, "snapshot"), want)
	pagetest.Send(t, m, app.Key{Key: "2"})
	require.Contains(t, scenetest.Words(m, "snapshot"), want)
	require.Contains(t, scenetest.Words(m, "disk"), "3 entries, the last at index 3, term 1")
}

func TestAReadyLinksToItsPicture(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Panels.Open(panels.TabWhy)
	scenetest.Until(t, m, func(f *view.Frame) bool { _, shown := scenetest.Find(scene.Draw(m), "why.ready"); return shown })
	require.Len(t, scenetest.WithAttr(scene.Draw(m), "data-arg", "ready"), 1)
}

func TestInspectorNamesARequestByItsKind(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{
		"read 1 v2":                "1#1: read v2",
		"propose 1 r1":             "1#1: r1",
		"propose-conf-change 1 v2": "1#1: add S2",
	} {
		m := pagetest.Page(t, 3)
		for _, line := range []string{"campaign 1", "stabilize", command} {
			require.NoError(t, m.Do(line))
		}
		require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "1"}))
		m.Panels.Open(panels.TabInspector)
		require.Contains(t, scenetest.Words(m, "request.1#"), want+" · waiting")
		require.NoError(t, m.Do("stabilize"))
		require.Contains(t, scenetest.Words(m, "request.1#"), want+" · answered")
	}
}

func TestInspectorDoesNotSayThatACrashedNodeReplied(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\npropose 1 set x 1\nprocess-ready 1\ncrash 1\n")
	pagetest.Click(t, m, action.SelectEntry, "2")
	require.Regexp(t, `reply \| in doubt, event \d+$`, scenetest.Words(m, "index"))
}

func TestInspectorGivesNoMembershipForANodeThatIsDown(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\nadd-nodes 1\npropose-conf-change 1 v4\nstabilize\ncrash 1\n")
	pagetest.Click(t, m, action.SelectNode, "1")
	m.Panels.Open(panels.TabInspector)
	said := scenetest.Outline(m, ui.RootInspector)
	require.Contains(t, said, "S1 is down")
	require.NotContains(t, said, "counts as")
	require.NotContains(t, said, "voters 1 2 3")
}
