package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// A thread's answer to its own node never leaves the node: it is listed among
// the next events, but not drawn between nodes.
func TestAnswerOfAThreadIsListedAndNotDrawn(t *testing.T) {
	t.Parallel()
	config := core.Defaults()
	config.Options.AsyncStorageWrites, config.Options.QueueResponses = true, true
	m, err := app.New(config, 3)
	require.NoError(t, err)
	scenetest.Until(t, m, func(f *view.Frame) bool {
		return scenetest.AnyMessage(f, func(v view.Message) bool { return v.Local }) && scenetest.AnyMessage(f, func(v view.Message) bool { return !v.Local })
	})
	s := scene.Draw(m)
	listed := map[string]bool{}
	for _, c := range m.Session.Choices() {
		listed[c.Event.String()] = true
	}
	for _, v := range m.Session.Frame.Messages {
		_, drawn := scenetest.Find(s, "msg."+v.Name)
		require.Equal(t, !v.Local, drawn, v.Name)
		require.True(t, listed["deliver "+v.Name], v.Name)
	}
}
