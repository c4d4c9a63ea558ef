package history_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

// milestoneNames has a name for each bit of history.Milestones, from the lowest.
var milestoneNames = []string{
	"role", "leader", "term", "commit", "cluster-commit", "crashed", "restarted", "panicked", "snapshot-taken",
	"snapshot-installed", "configuration", "wiped", "overwritten", "restored", "request-done", "split", "lost", "aborted",
}

func describeMark(m history.Mark) string {
	text := fmt.Sprintf("commit=%d", m.Commit)
	if m.Node != 0 {
		role := "down"
		if m.Up {
			role = m.Role.String()
		}
		text += fmt.Sprintf(" %v %s term=%d", m.Node, role, m.Term)
	}
	if m.From() != 0 {
		text += fmt.Sprintf(" %v %v>%v/%d sent=%d response=%t lost=%t", m.MsgType, m.From(), m.To, m.MsgTerm, m.SentDepth, m.Response, m.Lost)
	}
	for bit, name := range milestoneNames {
		if m.Milestones.Has(1 << bit) {
			text += " +" + name
		}
	}
	return text + fmt.Sprint(" ", slices.Collect(m.Nodes.All()))
}

// The files in testdata/marks hold scripts, and the marks of those events that have a milestone or lose a message.
func TestMarksOfScripts(t *testing.T) {
	t.Parallel()
	datadriven.Walk(t, "testdata/marks", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			file, err := script.Parse("glassraft 1\n" + d.Input)
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			runner.Mute()
			for outcome, more := runner.Step(); more; outcome, more = runner.Step() {
				require.NoError(t, outcome.Err)
			}
			var b strings.Builder
			h := runner.History()
			for i, e := range h.Events() {
				if m := h.Mark(h.Line()[i]); m.Milestones != 0 || m.Lost {
					fmt.Fprintf(&b, "%d. %v: %s\n", i+1, e, describeMark(m))
				}
			}
			return b.String()
		})
	})
}

func TestWhichMilestonesMatterAndAreTurningPoints(t *testing.T) {
	t.Parallel()
	var matter, turning []string
	for bit, name := range milestoneNames {
		m := history.Mark{Milestones: 1 << bit}
		if m.Matters() {
			matter = append(matter, name)
		}
		if m.IsTurningPoint() {
			turning = append(turning, name)
		}
	}
	require.Equal(t, "role leader term commit crashed restarted panicked snapshot-taken snapshot-installed configuration wiped restored aborted", strings.Join(matter, " "))
	require.Equal(t, "role crashed restarted panicked wiped restored request-done aborted", strings.Join(turning, " "))
}

func TestHasWantsAllMilestones(t *testing.T) {
	t.Parallel()
	both := history.Crashed | history.TermChanged
	require.True(t, both.Has(both))
	require.False(t, history.Crashed.Has(both))
}

func TestANodeSetHoldsTheFirstAndTheLastNode(t *testing.T) {
	t.Parallel()
	set := history.NodeSet(1<<1 | 1<<core.NodesMax)
	require.Equal(t, []core.NodeID{1, core.NodesMax}, slices.Collect(set.All()))
	require.False(t, set.Has(core.NodesMax+1))
}
