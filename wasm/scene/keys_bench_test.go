//go:build unix

package scene_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

// BenchmarkNextWithManyKeys compares a write and ten presses of Next, with their pictures and patches, in stores of 400
// and 4,000 keys. Each iteration adds to the run, so use a fixed count such as -benchtime 30x.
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
			steps := func(keys int) func() {
				m := withKeys(b, keys)
				m.Session.ByEvents = row.byEvents
				pagetest.Click(b, m, action.SelectNode, "1")
				m.Panels.Open(row.tab)
				return stepper(b, m, row.request)
			}
			suite.ReportRatio(b, "10x/1x", steps(400), steps(4000))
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

// stepper returns a function that proposes a request and presses Next ten times. From stop to stop, that is enough to
// commit the request and to show that the cluster is idle. The first request, which checks the whole run, is already done.
func stepper(b *testing.B, m *app.Model, request string) func() {
	var painter scene.Painter
	drawn, requests := painter.Draw(m), 0
	step := func() {
		requests++
		require.NoError(b, m.Do("propose 1 "+fmt.Sprintf(request, requests)))
		for range 10 {
			require.NoError(b, m.Update(app.Act{ID: action.Next}))
			now := painter.Draw(m)
			vdom.Patch(drawn, now)
			drawn = now
		}
	}
	step()
	return step
}
