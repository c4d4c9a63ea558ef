package scene_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

// BenchmarkNextWithManyKeys compares a press of Next, with its picture and patch, in stores of 400 and 4,000 keys. The
// steps are those of further writes.
func BenchmarkNextWithManyKeys(b *testing.B) {
	for _, row := range []struct {
		name, tab, request string
		byEvents           bool
	}{
		{"Story, new keys", panels.TabStory, "set new%d 1", false},
		{"Why, new keys", panels.TabWhy, "set new%d 1", false},
		{"Why by events, appends in a session", panels.TabWhy, "@alice/%d append k7 a", true},
		{"inspector, new keys", panels.TabInspector, "set new%d 1", false},
	} {
		b.Run(row.name, func(b *testing.B) {
			var total [2]time.Duration
			steps := 0
			for b.Loop() {
				for i, keys := range []int{400, 4000} {
					m := withKeys(b, keys)
					m.Session.ByEvents = row.byEvents
					pagetest.Click(b, m, action.SelectNode, "1")
					m.Panels.Open(row.tab)
					total[i] += timeSteps(b, m, row.request)
				}
				steps += writesTimed * stepsPerWrite
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(total[0].Seconds()*1000/float64(steps), "ms/step-400")
			b.ReportMetric(total[1].Seconds()*1000/float64(steps), "ms/step-4000")
			b.ReportMetric(float64(total[1])/float64(total[0]), "times")
		})
	}
}

// withKeys returns a page whose cluster has stored the given number of keys.
func withKeys(b *testing.B, keys int) *app.Model {
	var text strings.Builder
	text.WriteString(pagetest.Three + "log-level none\ncampaign 1\nstabilize\n")
	for i := range keys {
		fmt.Fprintf(&text, "propose 1 set k%d %d\nstabilize\n", i, i)
	}
	return pagetest.Scripted(b, text.String())
}

const writesTimed, stepsPerWrite = 30, 20

// timeSteps proposes requests, and returns the time that the presses of Next after each of them take.
func timeSteps(b *testing.B, m *app.Model, request string) (total time.Duration) {
	var painter scene.Painter
	for i := range writesTimed {
		require.NoError(b, m.Do("propose 1 "+fmt.Sprintf(request, i+1)))
		drawn := painter.Draw(m)
		began := time.Now()
		for range stepsPerWrite {
			require.NoError(b, m.Update(app.Act{ID: action.Next}))
			now := painter.Draw(m)
			vdom.Patch(drawn, now)
			drawn = now
		}
		total += time.Since(began)
	}
	return total
}
