package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/check"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

func TestManyViolationsDoNotCoverTheLane(t *testing.T) {
	t.Parallel()
	m := loaded(t, "crash 3", "run for 700ms", "crash 1", "crash 2", "force-new-cluster 3", "restart 3", "run for 1s")
	properties := map[check.Property]bool{}
	for _, v := range m.Session.Checks().Violations() {
		properties[v.Property] = true
	}
	require.Greater(t, len(m.Session.Checks().Violations()), len(properties))
	lines := scenetest.Attr(scenetest.WithAttr(scene.Draw(m), "data-testid", "strip.broken")[0], "d")
	require.Equal(t, 2*len(properties), strings.Count(lines, "M"), "each line has a break for the labels")
}
