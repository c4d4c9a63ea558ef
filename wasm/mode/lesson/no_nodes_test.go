package lesson_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
)

// A preview that gives up before the first text has no nodes either.
func TestAStepWithoutNodesIsDrawnOnANarrowStage(t *testing.T) {
	t.Parallel()
	x := pagetest.Written(t, "glassraft 1\nsay Nothing yet.\nadd-nodes 1 voters=(1)\nadd-clients 1 operations=1\nsay One node.\n")
	x.Send(app.Resize{Root: "stage", Size: stage.Size{Width: 384, Height: 256}})
	require.Empty(t, scene.NewScreen(func([]byte) error { return nil }).Show(x.Model))
}
