package situation_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/internal/pagetest"
)

// Each case starts from the page's cluster with a leader, runs its commands, and takes the first suggestion a number of times.
func TestCases(t *testing.T) {
	t.Parallel()
	datadriven.RunTest(t, "testdata/cases.txt", func(t *testing.T, d *datadriven.TestData) string {
		nodes, presses := 3, 0
		d.MaybeScanArgs(t, "nodes", &nodes)
		d.MaybeScanArgs(t, "presses", &presses)
		config, _ := app.DefaultCluster()
		m, err := app.New(config, nodes)
		require.NoError(t, err)
		if d.HasArg("etcd") {
			pagetest.Press(t, m, action.NewCluster)
			pagetest.Send(t, m, app.Input{Field: setup.FieldNodes, Text: strconv.Itoa(nodes)})
			pagetest.Send(t, m, app.Input{Field: setup.FieldEtcd, Text: "true"})
			pagetest.Send(t, m, app.Submit{})
		}
		rest(t, m)
		for line := range strings.Lines(d.Input) {
			require.NoError(t, m.Do(strings.TrimSpace(line)))
		}
		text := fmt.Sprintln(describe(rest(t, m)))
		for range presses {
			pagetest.Click(t, m, action.Suggestion, "0")
			text += fmt.Sprintln(describe(rest(t, m)))
		}
		return text
	})
}
