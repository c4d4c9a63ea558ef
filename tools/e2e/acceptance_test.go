package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// TestElectionCrashAndSnapshotByMouse does with the mouse what people do in their first lesson: an election, a request, a crash, another
// election, and a node that lags behind and gets a snapshot. Then it goes back through all of it, and forward again.
func TestElectionCrashAndSnapshotByMouse(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", threeNodes)

	require.LessOrEqual(t, len(p.headlinesUntil(hasLeader)), 4)
	first := p.leader()
	require.Contains(t, p.attribute(nodeID(first.ID), "class"), "leader")

	p.pressUntil(applied(1, 1, 2, 3))
	p.request("set colour blue")
	p.press("propose")
	require.Contains(t, p.text("stop-headline"), "colour=blue")
	p.requireEntry(first.ID, 2, "uncommitted")
	headlines := p.headlinesUntil(applied(2, 1, 2, 3))
	require.LessOrEqual(t, len(headlines), 6)
	require.Regexp(t, `(?s)store.*\n.*commit.*\n.*appl`, strings.Join(headlines, "\n"))
	for _, n := range p.frame().Nodes {
		require.Equal(t, "colour", n.Values[0].Key)
		require.Equal(t, "blue", n.Values[0].Value)
		p.requireEntry(n.ID, 2, "applied")
		require.Equal(t, []string{"colour=blue"}, p.texts(testID(fmt.Sprintf("log.%d.values", n.ID))+" text"))
	}

	p.clickNode(first.ID)
	p.press("crash")
	require.Contains(t, p.attribute(nodeID(first.ID), "class"), "down")
	p.pressUntil(leads(first.Term))
	second := p.leader()
	require.NotEqual(t, first.ID, second.ID)
	require.Greater(t, second.Term, first.Term)
	p.press("restart")
	require.NotContains(t, p.attribute(nodeID(first.ID), "class"), "down")
	f := p.frame()
	require.True(t, f.Nodes[first.ID-1].Up)

	lagging := 6 - first.ID - second.ID // the third node: the IDs add up to 6
	p.clickNode(lagging)
	p.press("crash")
	var last core.Index
	for i := range 3 {
		p.request(fmt.Sprintf("set k%d %d", i, i))
		p.press("propose")
		last = p.leader().Log.Last().Index
		p.stepUntil(applied(last, second.ID))
	}
	p.clickNode(second.ID)
	p.press("snapshot")
	p.waitText("stop-headline", "compacts")
	require.Equal(t, last, p.leader().Log.Compacted.Index)
	require.Contains(t, p.text(fmt.Sprintf("log.%d.snapshot", second.ID)), "Snapshot")

	p.clickNode(lagging)
	p.press("restart")
	require.False(t, p.exists(fmt.Sprintf("log.%d.snapshot", lagging)))
	p.pressUntil(func(f frame) bool { return f.Nodes[lagging-1].Log.Snapshot.ID.Index >= last })
	require.Contains(t, p.text(fmt.Sprintf("log.%d.snapshot", lagging)), "Snapshot")
	require.Equal(t, "colour=blue, k0=0, k1=1, k2=2", p.attribute(fmt.Sprintf("log.%d.values", lagging), "aria-label"))
	require.Empty(t, p.frame().Violations)
	require.Contains(t, p.text("safety"), "hold")

	p.requireTimeTravel()
}

// headlinesUntil presses Next until a condition holds, and returns the headline of each stop.
func (p *page) headlinesUntil(holds func(frame) bool) (headlines []string) {
	p.t.Helper()
	p.until(holds, func() {
		p.press("next")
		headlines = append(headlines, p.text("stop-headline"))
	})
	return headlines
}

// requireEntry checks the state of an entry in the table of logs, both in its class and in its name for screen readers.
func (p *page) requireEntry(id core.NodeID, index core.Index, state string) {
	p.t.Helper()
	cell := fmt.Sprintf("log.%d.%d", id, index)
	require.Contains(p.t, p.attribute(cell, "class"), state)
	require.Contains(p.t, p.attribute(cell, "aria-label"), state)
}

// requireTimeTravel checks that the run is the same after a jump to its first event and back, and after single steps
// back and forth.
func (p *page) requireTimeTravel() {
	p.t.Helper()
	hash, end := p.traceHash(), p.frameText()
	p.press("start")
	require.Equal(p.t, 1, p.frame().Event)
	require.NotEqual(p.t, hash, p.traceHash())
	p.press("end")
	require.Equal(p.t, hash, p.traceHash())
	require.Equal(p.t, end, p.frameText())

	frames := []string{end}
	for range 20 {
		p.press("back")
		frames = append(frames, p.frameText())
	}
	for i := len(frames) - 2; i >= 0; i-- {
		require.NotEqual(p.t, frames[i+1], frames[i])
		p.press("next")
		require.Equal(p.t, frames[i], p.frameText())
	}
	require.Equal(p.t, hash, p.traceHash())
}
