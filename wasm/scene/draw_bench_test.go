package scene_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

// crowded returns a page with nine nodes and at least the given number of messages in flight.
func crowded(t require.TestingT, messages int) *app.Model {
	m := pagetest.Page(t, 9)
	scenetest.Until(t, m, pagetest.HasLeader)
	require.NoError(t, m.Do("run for 50ms"))
	n, _ := m.Session.Frame.Leader()
	for i := 0; len(m.Session.Frame.Messages) < messages; i++ {
		require.NoError(t, m.Do(fmt.Sprintf("propose %d set k%d %d", n.ID, i%9, i)))
		require.NoError(t, m.Do(fmt.Sprintf("process-ready %d", n.ID)))
	}
	return m
}

// BenchmarkDraw measures drawing a picture and computing its patch. In a browser
// this takes about eight times as long.
func BenchmarkDraw(b *testing.B) {
	picture := func(b *testing.B, m *app.Model, next func(i int)) {
		var painter scene.Painter
		drawn := painter.Draw(m)
		bytes := 0
		b.ReportAllocs()
		b.ResetTimer()
		for i := range b.N {
			next(i)
			now := painter.Draw(m)
			bytes += len(vdom.Patch(drawn, now))
			drawn = now
		}
		b.ReportMetric(float64(bytes)/float64(b.N), "patch-B/op")
	}
	for _, row := range []struct {
		name string
		page func() *app.Model
	}{
		{"clock moves, 5 nodes", func() *app.Model {
			m := pagetest.Page(b, 5)
			scenetest.Until(b, m, pagetest.HasLeader)
			scenetest.Until(b, m, pagetest.HasMessages(4))
			return m
		}},
		{"clock moves, 9 nodes, 200 messages", func() *app.Model { return crowded(b, 200) }},
	} {
		b.Run(row.name, func(b *testing.B) {
			m := row.page()
			now := m.Session.Frame.Now
			picture(b, m, func(i int) { m.Session.Clock = now + core.Time(i*37%9_000) })
		})
	}
	b.Run("an event, 5 nodes", func(b *testing.B) {
		m := pagetest.Page(b, 5)
		scenetest.Until(b, m, pagetest.HasLeader)
		require.NoError(b, m.Do("run for 200ms"))
		at := m.Session.Frame.Event
		frames := make([]app.Model, 2) // two moments in turn, so that only drawing is measured
		for i := range frames {
			require.NoError(b, m.Seek(at-i))
			m.Session.Choices()
			frames[i] = *m
		}
		revision := m.Session.Revision
		picture(b, m, func(i int) {
			*m = frames[i%2]
			revision++
			m.Session.Revision = revision
		})
	})
}
