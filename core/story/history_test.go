package story_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/core/story"
)

var roughWeather = schedule.Options{CompactAfter: 50, Weather: schedule.Weather{Hostility: schedule.Rough, Seed: 1, Until: core.TimeMax}}

var busyCluster = []core.Event{core.AddNodes{Count: 5, Voters: []core.NodeID{1, 2, 3, 4, 5}}, core.AddClients{Count: 3, Options: core.DefaultClient()}}

// TestAHistoryKeepsTheStoryOfEachBranch goes back across checkpoints, branches and rolls back, and compares the history's
// story with that of a narrator that has seen only the branch.
func TestAHistoryKeepsTheStoryOfEachBranch(t *testing.T) {
	h, err := history.New(core.Defaults(), nil)
	require.NoError(t, err)
	for _, e := range busyCluster {
		_, err := h.Do(e)
		require.NoError(t, err)
	}
	advance := func(events int) {
		for i := range events {
			if i%50 == 0 {
				_, _ = h.Do(core.Propose{Node: core.NodeID(i/50%5 + 1), Request: fmt.Sprint("set x ", h.Len())}) // the node may be down
			}
			e, _ := roughWeather.Next(h.Cluster())
			_, err := h.Do(e)
			require.NoError(t, err)
		}
	}
	advance(2000)
	end, before := h.At(), h.Story(h.At()).String()
	for _, depth := range []int{1600, 1030, 1040, 520} {
		require.NoError(t, h.Seek(h.Line()[depth]))
		require.Error(t, h.Try(func() error { advance(600); return errors.New("undo") }))
		advance(600)

		c, err := core.NewCluster(h.Config())
		require.NoError(t, err)
		var fresh story.Narrator
		for _, e := range h.Events() {
			effects, err := c.Do(e)
			require.NoError(t, err)
			fresh.Observe(c, e, effects, nil)
		}
		got := h.Story(h.At())
		require.Equal(t, fresh.Story().String(), got.String())
		require.Equal(t, fresh.Story().Leaders(), got.Leaders())
		require.Equal(t, fresh.Story().Cuts(), got.Cuts())
	}
	require.Equal(t, before, h.Story(end).String())
}

func TestALoadedRunHasItsWholeStory(t *testing.T) {
	h := play(t, "testdata/two_and_three.txt")
	want := h.Story(h.At()).String()
	require.NoError(t, h.Seek(h.Line()[10]))
	loaded, err := script.Load(script.Save(h), func() core.Observer { return check.New() })
	require.NoError(t, err)
	require.Equal(t, want, loaded.Story(loaded.End(loaded.At())).String())
}

// BenchmarkEvent measures an event of a busy cluster in rough weather, without and with a narrator, early and late in a run.
// BenchmarkEvent/.../clone measures the narrator's part of a checkpoint.
func BenchmarkEvent(b *testing.B) {
	const window = 5000
	c, err := core.NewCluster(core.Defaults())
	require.NoError(b, err)
	var narrator story.Narrator
	do := func(c *core.Cluster, n *story.Narrator, e core.Event) {
		effects, err := c.Do(e)
		if err != nil {
			b.Fatal(err)
		}
		if n != nil {
			n.Observe(c, e, effects, nil)
		}
	}
	step := func(c *core.Cluster, n *story.Narrator) { e, _ := roughWeather.Next(c); do(c, n, e) }
	for _, e := range busyCluster {
		do(c, &narrator, e)
	}
	for _, events := range []int{1000, 1_000_000} {
		for c.Events() < events {
			step(c, &narrator)
		}
		for _, name := range []string{"bare", "narrated"} {
			b.Run(fmt.Sprint("after ", events, "/", name), func(b *testing.B) {
				var copied *core.Cluster
				var n *story.Narrator
				for i := 0; b.Loop(); i++ {
					if i%window == 0 {
						copied, _ = c.Clone()
						if name == "narrated" {
							n = narrator.Clone()
						}
					}
					step(copied, n)
				}
			})
		}
		b.Run(fmt.Sprint("after ", events, "/clone"), func(b *testing.B) {
			for b.Loop() {
				narrator.Clone()
			}
			b.ReportMetric(float64(narrator.Story().Len()), "items")
		})
	}
}
