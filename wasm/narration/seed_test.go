package narration_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/narration/stop"
)

func TestANewClustersFirstElectionsHaveOneCandidateEach(t *testing.T) {
	suite.FullOnly(t, "steps through ten long runs")
	const (
		crash     = "crash $L; go; restart $L; go"
		minority  = "propose $N set x 3; go; propose $N set x 4; heal; go"
		suggested = "propose $L set x 1; go; crash $L; go; propose $N set x 2; go; restart $L; go; partition $N; " + minority
	)
	both := []string{suggested, crash, "partition $L; " + minority, crash + "; partition $N; " + minority}
	for nodes, runs := range map[int][]string{
		3: both,
		5: append(both, "partition $L,$F; "+minority, crash+"; partition $L,$F; "+minority),
	} {
		for _, steps := range runs {
			for _, start := range []string{"go; ", "campaign 1; stabilize; "} {
				l := newLecture(t, nodes, func(c *core.Config) { *c, _ = app.DefaultCluster() })
				l.play(start + steps)
				elections := 1 + strings.Count(steps, "crash") + strings.Count(steps, "partition")
				assert.Equal(t, elections, countCandidates(l.Session.History()), "%d nodes: %s", nodes, start+steps)
			}
		}
	}
}

func countCandidates(h *history.History) (count int) {
	for s := stop.Latest(h, h.At()); s != nil; s = s.Previous {
		for _, c := range s.Changes() {
			if c.Kind == stop.Campaigns {
				count++
			}
		}
	}
	return count
}
