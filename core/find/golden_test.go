package find_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// A saved search names its runs by their seeds, so a seed must always give the same run. The files also hold what
// searching, shrinking and exploring make of such runs.
func TestResultsMatchTheGoldenFiles(t *testing.T) {
	t.Parallel()
	commands := map[string]func(*testing.T, *datadriven.TestData) string{
		"play": describeRun, "search": describeSearch, "shrink": describeWitness, "explore": describeExplored,
	}
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			require.Contains(t, commands, d.Cmd)
			return commands[d.Cmd](t, d)
		})
	})
}

// worldOf returns the plain world, or the usual one, with the changes that a command's arguments ask for.
func worldOf(t *testing.T, d *datadriven.TestData) find.World {
	w := plain()
	if d.HasArg("vary") {
		w = find.Usual()
	}
	d.MaybeScanArgs(t, "version", &w.VaryVersion)
	d.MaybeScanArgs(t, "nodes", &w.Nodes)
	d.MaybeScanArgs(t, "events", &w.Events)
	w.Steady, w.Config.Options.AsyncStorageWrites = d.HasArg("steady"), d.HasArg("async")
	if d.HasArg("surprises") {
		w.Weather, w.Surprises = []schedule.Hostility{schedule.Calm}, []uint64{0}
		d.ScanArgs(t, "surprises", &w.Surprises[0])
	}
	if d.HasArg("requests") {
		w.Clients, w.Requests = 0, []string{"set a 1", "append b 2"}
	}
	if d.HasArg("forgets-votes") {
		w.Config.Options.Breaks = core.BreaksOf(core.BreakVoteNotPersisted)
	}
	return w
}

// describeRun returns how many events of each kind a run has, and how it ends.
func describeRun(t *testing.T, d *datadriven.TestData) string {
	var seed uint64
	d.ScanArgs(t, "seed", &seed)
	var last *find.Run
	counts := map[core.EventKind]int{}
	require.NoError(t, worldOf(t, d).Play(seed, func(r *find.Run) bool {
		last = r
		counts[r.Event.Kind()]++
		return true
	}))
	var b strings.Builder
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(&b, "%v=%d ", kind, counts[kind])
	}
	fmt.Fprintf(&b, "last: %v\n", last.Event)
	for _, n := range last.Cluster.Nodes() {
		fmt.Fprintf(&b, "%v %+v %v\n", n.ID(), n.State(), n.Membership())
	}
	return b.String()
}

// search looks for the conditions in a command's input, one a line.
func search(t *testing.T, d *datadriven.TestData) find.Result {
	s := find.Search{World: worldOf(t, d), Workers: 1, Shortest: d.HasArg("shortest")}
	d.ScanArgs(t, "runs", &s.Runs)
	d.MaybeScanArgs(t, "shard", &s.Shard, &s.Shards)
	for condition := range strings.Lines(d.Input) {
		s.Goals = append(s.Goals, goal(t, strings.TrimSpace(condition)))
	}
	result, err := s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	return result
}

func describeSearch(t *testing.T, d *datadriven.TestData) string {
	r := search(t, d)
	text := fmt.Sprintf("done=%d runs=%d events=%d found=%+v\n", r.Done, r.Runs, r.Events, r.Found)
	if d.HasArg("coverage") {
		text += r.Coverage.String()
		for _, key := range slices.Sorted(maps.Keys(r.Coverage)) {
			text += fmt.Sprintf("%s: %d\n", key, r.Coverage[key])
		}
	}
	return text
}

// describeWitness returns the events of a shrunk run, and its script.
func describeWitness(t *testing.T, d *datadriven.TestData) string {
	w, err := worldOf(t, d).Shrink(goal(t, d.Input), search(t, d).Found[0])
	require.NoError(t, err)
	text := fmt.Sprintf("seed %d, from %d events:\n%sas a script:\n%s", w.Seed, w.Before, script.Format(w.Config, w.Events), w.Script(mustParse(t, d.Input)))
	return strings.ReplaceAll(text, "\n\n", "\n")
}

// describeExplored returns the number of states at each depth, and the script of the witness.
func describeExplored(t *testing.T, d *datadriven.TestData) string {
	w := worldOf(t, d)
	small := find.Small{Config: w.Config, Nodes: w.Nodes, Campaigns: 1}
	d.MaybeScanArgs(t, "proposals", &small.Proposals)
	d.MaybeScanArgs(t, "crashes", &small.Crashes)
	var depth int
	d.ScanArgs(t, "depth", &depth)
	var states []int
	e, err := small.Explore(t.Context(), goal(t, d.Input), depth, func(e find.Explored) { states = append(states, e.States) })
	require.NoError(t, err)
	text := fmt.Sprintf("states=%v depth=%d all=%v\n", states, e.Depth, e.All)
	if e.Witness != nil {
		text += strings.ReplaceAll(e.Witness.Script(mustParse(t, d.Input)), "\n\n", "\n")
	}
	return text
}
