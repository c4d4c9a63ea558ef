package truth_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

func TestScriptsAreDrawnTruly(t *testing.T) {
	t.Parallel()
	names, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		t.Run(filepath.Base(name), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(name)
			require.NoError(t, err)
			playInBothViews(t, string(text))
		})
	}
}

func TestRandomRunsAreDrawnTruly(t *testing.T) {
	t.Parallel()
	for seed := range uint64(suite.Sizes(2, 8, 52)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			playInBothViews(t, randomRun(t, seed, 0))
		})
	}
}

func TestLongLogsAreDrawnTruly(t *testing.T) {
	t.Parallel()
	for seed := range uint64(suite.Sizes(1, 4, 24)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			text := randomRun(t, seed, 20)
			for _, view := range []string{"nodes", "storage"} {
				require.Greater(t, play(t, text, view, action.NextEvent).ribbonEnds, 100)
			}
		})
	}
}

// randomRun returns a script, in which leaders now and then get a burst of writes. The seeds take turns: synchronous disks,
// slow asynchronous ones, a buggy driver and fast asynchronous disks.
func randomRun(t *testing.T, seed uint64, burst int) string {
	draw := func(purpose, bound uint64) uint64 { return core.Draw(seed, purpose, 0, 0) % bound }
	async, durable, bug := seed%4 > 0, draw(1, 2) == 0, "none"
	switch bugs := core.AllBreaks(); seed % 4 {
	case 1:
		bug += " write-min-us=2000 write-max-us=20000"
	case 2:
		durable, bug = true, bugs[int(seed/4)%len(bugs)].String()
	}
	h := scenetest.AfterScript(t, fmt.Sprintf("glassraft 1\nconfig seed=%d async-storage-writes=%t durable-machine=%t prevote=%t break=%s\n"+
		"add-nodes %d voters=(1,2,3)\ncampaign 1\nstabilize\nadd-clients 2 operations=100 keys=2 reads=20%% timeout-us=60000\n",
		seed+1, async, durable, draw(2, 3) == 0, bug, 3+draw(3, 2))).Session.History()
	c, events := h.Cluster(), h.Events()
	weather := schedule.Options{CompactAfter: core.Index(draw(4, 4)) * core.Index(1+burst),
		Weather: schedule.Weather{Hostility: schedule.Rough + schedule.Hostility(seed/4%2), Seed: seed, Until: 1 << 40}}
	for i := range uint64(suite.Sizes(400, 1200, 1200)) {
		for _, n := range c.Nodes() {
			for k := 0; k < burst && n.IsLeader() && draw(20_000+i, 30) == 0; k++ {
				write := core.Propose{Node: n.ID(), Request: "set x 1"}
				if _, err := c.Do(write); err == nil {
					events = append(events, write)
				}
			}
		}
		e, ok := weather.Next(c)
		if draw(100+i, 12) == 0 || !ok {
			e, _ = schedule.Chaos(c, draw(10_000+i, 1<<60), 1)
		}
		if restart, is := e.(core.Restart); is { // Other options would change the kind of disk.
			e = core.Restart{Node: restart.Node}
		}
		if _, err := c.Do(e); err == nil {
			events = append(events, e)
		}
	}
	return script.Format(h.Config(), events)
}

func playInBothViews(t *testing.T, text string) {
	for _, view := range []string{"nodes", "storage"} {
		for _, step := range []action.ID{action.NextEvent, action.Next} {
			t.Run(view+" "+string(step), func(t *testing.T) { play(t, text, view, step) })
		}
	}
}

// play steps through a script, and judges each picture.
func play(t *testing.T, text, view string, step action.ID) *judge {
	m := pagetest.Page(t, 3)
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 1400, Height: 820}})
	require.NoError(t, m.Load(text))
	pagetest.Click(t, m, action.SetView, view)
	h := m.Session.History()
	events := slices.Clone(h.Events())
	twin, err := core.NewCluster(h.Config())
	require.NoError(t, err)
	j := judge{
		t:         t,
		twin:      twin,
		safe:      len(m.Session.Checks().Violations()) == 0,
		isStorage: view == "storage",
		byEvents:  step == action.NextEvent,
		applies:   map[[3]uint64]core.Applied{},
		handles:   map[core.HandleID]*core.Handle{},
	}
	var painter scene.Painter // One for the whole run, so that stale groups would show.
	require.NoError(t, m.Seek(1))
	for range events {
		require.NoError(t, m.Update(app.Act{ID: step}))
		if h.Depth(h.At()) > len(events) {
			break
		}
		if h.Depth(h.At()) > twin.Events() {
			j.follow(events[twin.Events():h.Depth(h.At())])
			j.look(m, painter.Draw(m))
		}
	}
	require.Greater(t, twin.Events(), 1)
	if j.byEvents {
		require.NoError(t, m.Seek(twin.Events()))
		j.inspector(m)
	}
	return &j
}
