package main

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/reach"
)

var listUnreached = flag.Bool("unreached", false, "list the lines of the library that no known run reaches")

var completeIndex *reach.Index

// knownRuns returns the index of all known runs.
func knownRuns() *reach.Index {
	if completeIndex == nil {
		completeIndex = reach.NewIndex(reach.Runs())
		for !completeIndex.Complete() {
			completeIndex.PlayNext()
		}
	}
	return completeIndex
}

func TestReachScriptsDoWhatTheySay(t *testing.T) {
	for _, run := range reach.Runs() {
		if run.IsLesson {
			continue
		}
		t.Run(run.Name, func(t *testing.T) {
			require.NotEmpty(t, run.Title)
			require.NotEmpty(t, run.About)
			require.Contains(t, run.Script, "\nexpect ")
			file, err := script.Parse(run.Script)
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			runner.Mute()
			runner.RecordProblems()
			for outcome, more := runner.Step(); more; outcome, more = runner.Step() {
				require.NoError(t, outcome.Err, "%v", outcome.Command.Action)
			}
			for _, problem := range runner.Unexpected() {
				require.True(t, problem.IsPanic(), problem)
			}
		})
	}
}

func TestReachShare(t *testing.T) {
	index := knownRuns()
	var reached, all, notCalled, panics int
	for _, file := range probe.Library().Files {
		if !isForEngine(file) {
			continue
		}
		r, a := index.Count(file)
		reached, all = reached+r, all+a
		if file.Name == "raft.go" {
			t.Attr("raft.go", fmt.Sprintf("%d of %d statements, %d%%", r, a, 100*r/a))
			assert.GreaterOrEqual(t, 100*r/a, 93, "the flag -unreached lists the lines")
		}
		for _, site := range file.Sites {
			if _, found := index.Find(site); found || !site.Kind.IsLine() || site.Kind == probe.Case {
				continue
			}
			switch index.Why(site) {
			case reach.Panics:
				panics++
			case reach.NotCalled, reach.BuildsMessage:
				notCalled++
			}
			if *listUnreached {
				line, _, _ := strings.Cut(site.Text(), "\n")
				fmt.Println(site.Place(), site.Declaration().Name, line)
			}
		}
	}
	t.Attr("unreached", fmt.Sprintf("%d in functions that no event calls, %d panics, %d others", notCalled, panics, all-reached-notCalled-panics))
	t.Attr("library", fmt.Sprintf("%d of %d statements, %d%%", reached, all, 100*reached/all))
	require.GreaterOrEqual(t, 100*reached/all, 88, "the flag -unreached lists the lines")
}

// isForEngine reports whether the engine has a use for a file. It has its own loop, storage and logger.
func isForEngine(file *probe.File) bool {
	switch file.Name {
	case "node.go", "bootstrap.go", "storage.go", "logger.go":
		return false
	}
	return !strings.HasPrefix(file.Name, "state_trace")
}

// The index watches a bare cluster and keeps few values, and the panel records a copy of a cluster, within a limit. Both must see the same.
func TestReachedLinesAreShown(t *testing.T) {
	index := knownRuns()
	type visit struct {
		site  *probe.Site
		holds bool
	}
	wanted := map[*reach.Run]map[reach.Hit][]visit{}
	for _, site := range probe.Library().Sites[1:] {
		for _, holds := range []bool{true, false} {
			hit, found := index.FindResult(site, holds)
			if !found || site.Kind > probe.Condition {
				continue
			}
			require.Equal(t, reach.Unknown, reach.Unused(site), "%s runs", site.Place())
			if wanted[hit.Run] == nil {
				wanted[hit.Run] = map[reach.Hit][]visit{}
			}
			wanted[hit.Run][hit] = append(wanted[hit.Run][hit], visit{site, holds})
		}
	}
	for run, hits := range wanted {
		var h *history.History
		for hit, visits := range hits {
			if h == nil {
				h = hit.History()
				require.Equal(t, hit.Event, h.At())
				last := history.EventID(h.Len())
				require.Equal(t, play(t, run.Script).Fingerprint(last), h.Fingerprint(last), run.Name)
			}
			require.Equal(t, hit.Depth, h.Depth(hit.Event))
			shown := map[visit]bool{}
			for c := range calls.All(record(t, h, hit.Event).Calls...) {
				shown[visit{c.Function, true}] = true
				for _, line := range c.Lines {
					shown[visit{line.Site, true}] = true
					for _, condition := range line.Conditions {
						shown[visit{condition.Site, condition.Holds}] = true
					}
				}
			}
			for _, v := range visits {
				assert.True(t, shown[v], "%s (%v) in event %d of %s", v.site.Place(), v.holds, hit.Depth, run.Name)
			}
		}
	}
}

// knownRunsNamed returns the known runs with these names.
func knownRunsNamed(t *testing.T, names ...string) (list []*reach.Run) {
	t.Helper()
	for _, name := range names {
		runs := reach.Runs()
		i := slices.IndexFunc(runs, func(r *reach.Run) bool { return r.Name == name })
		require.GreaterOrEqual(t, i, 0, "there is no run %s", name)
		list = append(list, runs[i])
	}
	return list
}

// lineIn returns the first line of a function that contains the tokens, or the function itself if they are "".
func lineIn(t *testing.T, function, tokens string) *probe.Site {
	t.Helper()
	for _, site := range probe.Library().Sites[1:] {
		if site.Declaration().Name == function && (tokens == "" || site.Kind.IsLine() && strings.Contains(site.Text(), tokens)) {
			return site
		}
	}
	require.FailNow(t, "no such line", "%s: %s", function, tokens)
	return nil
}

func TestReachPrefersSoundRunsAndSaysWhyNot(t *testing.T) {
	index := reach.NewIndex(knownRunsNamed(t, "snapshot-unavailable", "first-election"))
	for !index.Complete() {
		index.PlayNext()
	}
	hit, _ := index.Find(lineIn(t, "raft.becomeLeader", ""))
	require.Equal(t, "first-election", hit.Run.Name)
	hit, _ = index.Find(lineIn(t, "raft.maybeSendSnapshot", ""))
	require.Equal(t, "snapshot-unavailable", hit.Run.Name)

	for _, row := range []struct {
		function, tokens string
		want             reach.Reason
	}{
		{"node.run", "", reach.UsesRawNode},
		{"StartNode", "", reach.UsesRawNode},
		{"RestartNode", "", reach.UsesRawNode},
		{"setupNode", "", reach.UsesRawNode},
		{"newNode", "", reach.UsesRawNode},
		{"RawNode.Bootstrap", "", reach.NoBootstrap},
		{"MemoryStorage.Append", "return", reach.OwnStorage},
		{"NewMemoryStorage", "", reach.OwnStorage},
		{"SetLogger", "", reach.OwnLogger},
		{"RawNode.Propose", "", reach.BuildsMessage},
		{"RawNode.ProposeConfChange", "", reach.BuildsMessage},
		{"RawNode.ReadIndex", "", reach.BuildsMessage},
		{"Config.validate", "errors.New", reach.ValidConfig},
		{"raft.becomeLeader", "panic(", reach.Panics},
		{"raftLog.commitTo", "Panicf", reach.Panics},
		{"RawNode.Status", "return", reach.NotCalled},
		{"raft.Step", "errors.New", reach.Unknown},
	} {
		site := lineIn(t, row.function, row.tokens)
		_, found := index.Find(site)
		require.False(t, found, site.Place())
		require.Equal(t, row.want, index.Why(site), site.Place())
	}
	require.Equal(t, lineIn(t, "raft.Step", "m == nil"), index.Above(lineIn(t, "raft.Step", "errors.New")))
	require.Nil(t, index.Above(lineIn(t, "RawNode.Status", "return")))
}
