package scene_test

import (
	"fmt"
	"math"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/scene"
)

// No node covers the words of another, on any stage.
func TestWordsBelowANodeCanBeRead(t *testing.T) {
	t.Parallel()
	shown := map[string]int{}
	for _, size := range append(sizes, stage.Size{Width: 374, Height: 364}, stage.Size{Width: 700, Height: 430}) {
		for n := 2; n <= 9; n++ {
			m := sized(t, n, size)
			voted(t, m)
			s := elements(scene.Draw(m))
			for id := 1; id <= n; id++ {
				for _, line := range []string{"note", "detail"} {
					words, there := s[fmt.Sprintf("node.%d.%s", id, line)]
					if !there {
						continue
					}
					shown[words.Text[:4]]++
					at := ground(t, s, core.NodeID(id))
					below := number(t, attr(words, "y"))
					for other := 1; other <= n; other++ {
						if other == id {
							continue
						}
						o := ground(t, s, core.NodeID(other))
						dx := max(math.Abs(o.x-at.x)-3*float64(utf8.RuneCountInString(words.Text)), 0)
						for _, y := range []float64{below, below - 8} { // the baseline of the letters, and their tops
							require.Greater(t, math.Hypot(dx, o.y-at.y-y), o.r, "%v, %d nodes: S%d lies on “%s” of S%d", size, n, other, words.Text, id)
						}
					}
				}
			}
		}
	}
	require.Positive(t, shown["comm"])
	require.Positive(t, shown["vote"])
}

// voted lets every node vote for S1, which does not know it yet.
func voted(t *testing.T, m *app.Model) {
	t.Helper()
	require.NoError(t, m.Do("campaign 1"))
	require.NoError(t, m.Do("process-ready 1"))
	for id := 2; id <= len(m.Session.Frame.Nodes); id++ {
		require.NoError(t, m.Do(fmt.Sprintf("deliver-msgs %d", id)))
		require.NoError(t, m.Do(fmt.Sprintf("process-ready %d", id)))
	}
}

// A write that the disk has not finished is a bar next to its node.
func TestWritesThatWaitAreBars(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nconfig async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\n"))
	n, _ := m.Session.Frame.Node(1)
	require.Len(t, n.Pending, 1)
	_, first := find(scene.Draw(m), "node.1.write.0")
	_, second := find(scene.Draw(m), "node.1.write.1")
	require.True(t, first)
	require.False(t, second)
	require.NoError(t, m.Do("process-append-thread 1"))
	_, first = find(scene.Draw(m), "node.1.write.0")
	require.False(t, first)
}
