package scene_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/scene"
)

// The box covers all discarded entries, even if the node's snapshot covers fewer.
func TestACompactedLogSaysHowFarItIsDiscarded(t *testing.T) {
	t.Parallel()
	// Only etcd/raft's scripts discard more than the snapshot covers.
	const text = "add-nodes 3 voters=(1,2,3) index=10\n\ncampaign 1\n\nstabilize\n\npropose 1 x\n\npropose 1 y\n\nstabilize\n"
	for _, row := range []struct{ name, text, want string }{
		{"the snapshot", text, "snapshot up to 10 · term 1"},
		{"more", text + "\ncompact 1 12\n", "discarded up to 12; snapshot up to 10 · term 1"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := page(t, 3)
			require.NoError(t, m.Session.Load(row.text))
			box, _ := find(scene.Draw(m), "log.1.snapshot")
			require.Equal(t, row.want, attr(box, "title"))
		})
	}
}

// Long logs have narrow columns: an entry shows only its term, and its title has the rest.
func TestLongLogsAreNarrow(t *testing.T) {
	t.Parallel()
	m := lessonAt(t, "figure-7.5", stage.Size{Width: 480, Height: 496})
	require.NoError(t, m.Update(app.Resize{Root: scene.RootLogs, Size: stage.Size{Width: 421}}))
	s := elements(scene.Draw(m))
	require.Equal(t, "log tight narrow stateless many", attr(s[scene.RootLogs], "class"))
	for node := 1; node <= 7; node++ {
		for index := 1; index <= 12; index++ {
			require.Contains(t, s, fmt.Sprintf("log.%d.%d", node, index))
		}
	}
	require.NotContains(t, s, "log.pan")
	require.Equal(t, "6", s["log.1.10.term"].Text)
	require.NotContains(t, s, "log.1.10.label")
	require.Contains(t, attr(s["log.1.10"], "title"), "6/10: set x 6")
	require.Contains(t, attr(s["log.1.10"], "aria-label"), "6/10: set x 6")

	require.NoError(t, m.Update(app.Resize{Root: scene.RootLogs, Size: stage.Size{Width: 1200}}))
	require.Equal(t, "log many", attr(elements(scene.Draw(m))[scene.RootLogs], "class"))
}

func TestLogsShowTheNewestColumns(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n"))
	for i := range 30 {
		require.NoError(t, m.Do(fmt.Sprintf("propose 1 set x %d", i)))
	}
	until(t, m, func(f *view.Frame) bool { return f.Nodes[0].Applied == 31 })
	shown := func() (list []string) {
		for _, e := range scene.Draw(m).All() {
			if e.Parent == "log.indexes" && strings.HasPrefix(e.Key, "log.index.") {
				list = append(list, strings.TrimPrefix(e.Key, "log.index."))
			}
		}
		return list
	}
	require.Equal(t, strings.Fields("22 23 24 25 26 27 28 29 30 31"), shown())
	s := elements(scene.Draw(m))
	require.Contains(t, s, "log.1.31")
	require.NotContains(t, s, "log.1.21")
	require.Contains(t, s, "log.pan")
	require.NoError(t, m.Update(app.ScrollLogTable{By: -10}))
	require.Equal(t, strings.Fields("12 13 14 15 16 17 18 19 20 21"), shown())
	require.NoError(t, m.Update(app.Resize{Root: scene.RootLogs, Size: stage.Size{Width: 128 + 7*24}}))
	require.Len(t, shown(), 8, "on a phone, the state machine must leave room for eight columns")
	require.NoError(t, m.Update(app.Resize{Root: scene.RootLogs, Size: stage.Size{Width: 100}}))
	require.Len(t, shown(), 4, "four columns are the minimum")
}
