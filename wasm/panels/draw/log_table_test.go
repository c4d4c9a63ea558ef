package draw_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// The slab covers all discarded entries, even if the node's snapshot covers fewer.
func TestACompactedLogSaysHowFarItIsDiscarded(t *testing.T) {
	t.Parallel()
	// Only etcd/raft's scripts discard more than the snapshot covers.
	const text = "add-nodes 3 voters=(1,2,3) index=10\n\ncampaign 1\n\nstabilize\n\npropose 1 x\n\npropose 1 y\n\nstabilize\n"
	for _, row := range []struct{ name, text, want string }{
		{"the snapshot", text, "Snapshot to index 10, term 1"},
		{"more", text + "\ncompact 1 12\n", "Discarded to index 12; snapshot to index 10, term 1"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			require.NoError(t, m.Session.Load(row.text))
			box, _ := scenetest.Find(scene.Draw(m), "log.1.snapshot")
			require.Equal(t, row.want, scenetest.Attr(box, "title"))
		})
	}
}

func TestLogsShowTheNewestColumns(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n"))
	for i := range 30 {
		require.NoError(t, m.Do(fmt.Sprintf("propose 1 set x %d", i)))
	}
	scenetest.Until(t, m, func(f *view.Frame) bool { return f.Nodes[0].Applied == 31 })
	require.NoError(t, m.Update(app.Resize{Root: ui.RootLogs, Size: stage.Size{Width: 480}}))
	shown := func() (list []string) {
		for _, e := range scene.Draw(m).All() {
			if e.Parent == "log.indexes" && strings.HasPrefix(e.Key, "log.index.") {
				list = append(list, strings.TrimPrefix(e.Key, "log.index."))
			}
		}
		return list
	}
	require.Equal(t, strings.Fields("22 23 24 25 26 27 28 29 30 31"), shown())
	s := scenetest.Elements(scene.Draw(m))
	require.Contains(t, s, "log.1.31")
	require.NotContains(t, s, "log.1.21")
	require.Contains(t, s, "log.pan")
	require.NoError(t, m.Update(app.ScrollLogTable{By: -10}))
	require.Equal(t, strings.Fields("12 13 14 15 16 17 18 19 20 21"), shown())
	require.NoError(t, m.Update(app.Resize{Root: ui.RootLogs, Size: stage.Size{Width: 356}}))
	require.Len(t, shown(), 9, "on a phone, the state machine must leave room for nine columns")
	require.NoError(t, m.Update(app.Resize{Root: ui.RootLogs, Size: stage.Size{Width: 100}}))
	require.Len(t, shown(), 3, "three columns are the minimum")
}

// logsAfter returns a page on which S1 leads some nodes and all have applied x=1 at index 2, after more commands.
func logsAfter(t *testing.T, nodes int, commands string) *app.Model {
	t.Helper()
	voters := "1"
	for id := 2; id <= nodes; id++ {
		voters += fmt.Sprintf(",%d", id)
	}
	return scenetest.AfterScript(t, fmt.Sprintf("glassraft 1\nadd-nodes %d voters=(%s)\ncampaign 1\nstabilize\npropose 1 set x 1\nstabilize\n%s", nodes, voters, commands))
}

// classesOf returns the elements of a node's row that have a class, each as all its classes and its text.
func classesOf(m *app.Model, node int, class string) (found []string) {
	s := scene.Draw(m)
	for _, e := range s.All() {
		if classes := scenetest.Attr(e, "class"); strings.HasPrefix(e.Key, fmt.Sprintf("log.%d.", node)) && slices.Contains(strings.Fields(classes), class) {
			found = append(found, strings.TrimSpace(classes+" "+scenetest.TextIn(s, e.Key)))
		}
	}
	return found
}

func TestRowsOfTheLogs(t *testing.T) {
	t.Parallel()
	const split = "partition 1 | 2,3\npropose 1 set x 2\nstabilize\ncampaign 2\nstabilize\n"
	long := "crash 3\n" + strings.Repeat("propose 1 set x 2\n", 30) + "stabilize\n"
	for name, row := range map[string]struct {
		nodes    int
		commands string
		node     int
		class    string
		want     []string
	}{
		"an empty entry has only its term, and only the first of a term says the word": {3, "", 2, "entry", []string{"entry applied 1term", "entry applied 1x=1"}},
		"a membership change has words":        {3, "propose-conf-change 1 r3\n", 1, "change", []string{"label change −S3"}},
		"many changes are shortened":           {5, "propose-conf-change 1 r3 r4 l5\n", 1, "change", []string{"label change −3 −4 +5"}},
		"a long write keeps its value":         {3, "propose 1 set favourite tea\n", 1, "label", []string{"label x=1", "label =tea"}},
		"six nodes have no writes":             {6, "", 2, "entry", []string{"entry applied 1", "entry applied 1"}},
		"ten nodes have strips":                {10, "propose 1 set x 2\nprocess-ready 1\ntick 2\n", 1, "entry", []string{"entry applied", "entry uncommitted"}},
		"the tray encloses what is applied":    {3, "propose 1 set x 2\n", 1, "tray", []string{"tray n2"}},
		"a crashed node has no tray":           {3, "crash 2\n", 2, "tray", nil},
		"a conflict goes on to the log's end":  {3, split + "propose 1 set x 3\n", 1, "differs", []string{"differs ≠", "differs ≠"}},
		"a longer log is no conflict":          {3, "propose 1 set x 2\ncrash 2\n", 1, "differs", nil},
		"an old leader makes no conflict":      {3, split + "crash 2\n", 3, "differs", nil},
		"a wall between two groups":            {3, split, 2, "bricks", []string{"bricks"}},
		"no wall inside a group":               {3, split, 3, "bricks", nil},
		"a lid covers the snapshot's entries":  {3, "snapshot 2\npropose 1 set x 2\nstabilize\n", 2, "lid", []string{"lid n2 Snapshot"}},
		"a slab holds the snapshot's values":   {3, "snapshot 2\ncompact 2 2\npropose 1 set x 2\nstabilize\n", 2, "slab", []string{"slab Snapshot to index 2x=1"}},
		"a lid goes on where the slab ends":    {3, "snapshot 2\ncompact 2 1\n", 2, "lid", []string{"lid n1 Snapshot"}},
		"a long value gets its own line":       {1, "propose 1 set x 12345678901\nstabilize\n", 1, "pair", []string{"pair fresh x=\n12345678901"}},
		"a log that is out of sight says so":   {3, long, 3, "none", []string{"none ← ends at index 2"}},
		"a changed value is shown before more": {1, "propose 1 set a 1234567\npropose 1 set b 1234567\nstabilize\npropose 1 set z 1\nstabilize\n", 1, "pairs", []string{"pairs z=1+3"}},
	} {
		require.Equal(t, row.want, classesOf(logsAfter(t, row.nodes, row.commands), row.node, row.class), name)
	}
}

func isMoving(m *app.Model) bool {
	return strings.Contains(scenetest.Attr(scenetest.Elements(scene.Draw(m))[ui.RootLogs], "class"), "moving")
}

func TestOnlyStepsMoveTheLogs(t *testing.T) {
	t.Parallel()
	const overwrite = "partition 1 | 2,3\npropose 1 set x 2\nstabilize\ncampaign 2\nstabilize\nheal\n"
	overwritten := func(f *view.Frame) bool { return f.Nodes[0].Log.Last().Term == 2 }
	m := logsAfter(t, 3, overwrite)
	m.Appearance.ReducedMotion = false
	began := m.Session.Frame.Event
	scenetest.Until(t, m, overwritten)
	require.True(t, isMoving(m))
	require.Equal(t, []string{"gone uncommitted n2 1x=2"}, classesOf(m, 1, "gone"))

	scenetest.Until(t, m, func(f *view.Frame) bool { return f.Nodes[0].Applied == 3 })
	require.NoError(t, m.Forward(1))
	require.Empty(t, classesOf(m, 1, "gone"), "the next step forgets the entry")
	for _, event := range []int{began, m.Session.Frame.Event} {
		require.NoError(t, m.Session.SeekIndex(event))
		require.False(t, isMoving(m), "after a jump")
		require.Empty(t, classesOf(m, 1, "gone"))
	}

	m = logsAfter(t, 3, overwrite)
	scenetest.Until(t, m, overwritten)
	require.False(t, isMoving(m), "with reduced motion")
	require.Empty(t, classesOf(m, 1, "gone"))
}

func TestFastPlayDoesNotMoveTheLogs(t *testing.T) {
	t.Parallel()
	for speed, want := range map[int]bool{100: true, 250: false} {
		m := logsAfter(t, 3, "propose 1 set x 2\n")
		m.Appearance.ReducedMotion, m.Session.Speed = false, slices.Index(session.Speeds, speed)
		m.Session.Play()
		for range 10 {
			require.NoError(t, m.Session.Animate(100, false, nil))
		}
		require.Equal(t, want, isMoving(m), "at %d ms a second", speed)
		if want {
			require.Equal(t, []string{"pair fresh x=2"}, classesOf(m, 1, "fresh"), "the animation outlasts its event")
		}
	}
}

func TestWithoutMotionANewValueIsInvertedForOneStep(t *testing.T) {
	t.Parallel()
	m := logsAfter(t, 3, "propose 1 set y 2\n")
	scenetest.Until(t, m, func(f *view.Frame) bool { return f.Nodes[0].Applied == 3 })
	require.Equal(t, []string{"pair x=1", "pair fresh y=2"}, classesOf(m, 1, "pair"))
	require.NoError(t, m.Forward(1))
	require.Empty(t, classesOf(m, 1, "fresh"))
}

func TestASnapshotReplacesOrBuriesEntries(t *testing.T) {
	t.Parallel()
	m := logsAfter(t, 3, "partition 1,2 | 3\npropose 1 set x 2\nstabilize\nsnapshot 1\n")
	m.Appearance.ReducedMotion = false
	require.NoError(t, m.Do("compact 1 3"))
	require.Equal(t, []string{"gone applied n0 covered 1", "gone applied n1 covered 1x=1", "gone applied n2 covered 1x=2"}, classesOf(m, 1, "gone"))
	require.Empty(t, classesOf(m, 1, "installed"))

	require.NoError(t, m.Do("heal"))
	scenetest.Until(t, m, func(f *view.Frame) bool { return f.Nodes[2].Log.Compacted.Index == 3 })
	require.Equal(t, []string{"gone applied n0 1", "gone applied n1 1x=1"}, classesOf(m, 3, "gone"))
	require.Equal(t, []string{"slab installed Snapshot to index 3, term 1x=2"}, classesOf(m, 3, "slab"))
}
