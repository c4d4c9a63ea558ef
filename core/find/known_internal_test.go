package find

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/find/internal/knownfault"
	"glassraft/core/script"
)

func readFaultScript(t *testing.T, name string) string {
	text, err := os.ReadFile("../testdata/" + name)
	require.NoError(t, err)
	return string(text)
}

// worldAfter returns a world that begins with a script's events, whether or not its expectations hold.
func worldAfter(t *testing.T, text string) World {
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	runner.Run()
	return Usual().After(runner.History())
}

func failing(t *testing.T) (script.Condition, Goal) {
	c, err := script.ParseCondition("not safe or any.panic != none")
	require.NoError(t, err)
	return c, When(c)
}

func TestWhenKnownFaultsAreSkipped(t *testing.T) {
	t.Parallel()
	require.True(t, Usual().skipsKnownFaults())
	for name, change := range map[string]func(*World){
		"not wanted":     func(w *World) { w.SkipKnownFaults = false },
		"Begin":          func(w *World) { w.Begin = []core.Event{core.AddNodes{Count: 1}} },
		"Options":        func(w *World) { w.Options = []core.Options{w.Config.Options} },
		"Fixed":          func(w *World) { w.Fixed = []string{"prevote"} },
		"two nodes":      func(w *World) { w.Nodes = 2 },
		"Config.Options": func(w *World) { w.Config.Options.PreVote = true },
	} {
		w := Usual()
		change(&w)
		require.False(t, w.skipsKnownFaults(), name)
		require.NotContains(t, w.String(), "known", name)
	}
}

// Removing the only voter is a shorter way to a panic, but to another one.
func TestShrinkingKeepsThePanic(t *testing.T) {
	t.Parallel()
	c, fails := failing(t)
	w := worldAfter(t, `glassraft 1
add-nodes 2 voters=(1,2)
campaign 1
stabilize
propose-conf-change 1 r2 transition=explicit
stabilize
propose-conf-change 1 r1
propose-conf-change 1 transition=explicit
stabilize
`)
	witness, err := w.Shrink(fails, Found{Seed: 1, Events: len(w.Begin)})
	require.NoError(t, err)
	text := witness.Script(c)
	require.Contains(t, text, "expect any.panic = \"config is already joint\"\nexpect not safe or any.panic != none\n")
	require.Contains(t, text, knownfault.EmptyChange.Link())
}

// A search that finds a stale read must not print the shorter way to one through a known fault.
func TestShrinkingAvoidsKnownFaults(t *testing.T) {
	t.Parallel()
	stale := symptom{violates: true, property: check.Linearizability}
	w, err := worldAfter(t, readFaultScript(t, "faults/removed-leader-reads-alone.txt")).withInitialRun()
	require.NoError(t, err)
	require.False(t, stale.shows(w.initial))
	stale.fault = knownfault.RemovedLeader
	require.True(t, stale.shows(w.initial))
	stale.property = check.ElectionSafety
	require.False(t, stale.shows(w.initial))
}

func TestShrinkingBringsInNoRepeatedRequest(t *testing.T) {
	t.Parallel()
	_, fails := failing(t)
	w, err := worldAfter(t, `glassraft 1
add-nodes 2 voters=(1,2)
campaign 1
stabilize
propose 2 append x a
process-ready 2
duplicate 2.4
stabilize
read 1 x
stabilize
`).withInitialRun()
	require.NoError(t, err)
	require.True(t, fails(w.initial))
	require.True(t, symptomOf(w.initial, fails).shows(w.initial))
	require.False(t, symptom{violates: true, property: check.Linearizability}.shows(w.initial))
}

func TestPanicsAreComparedWithoutNumbers(t *testing.T) {
	t.Parallel()
	require.Equal(t, withoutNumbers("tocommit(12) is out of range [lastIndex(3)]"), withoutNumbers("tocommit(2) is out of range [lastIndex(1)]\nstack"))
	require.NotEqual(t, withoutNumbers("removed all voters"), withoutNumbers("config is already joint"))
}

func TestAChosenClusterGetsNoOptionWithKnownFaults(t *testing.T) {
	t.Parallel()
	for name, choose := range map[string]func(*World){
		"an option":       func(w *World) { w.Config.Options.CheckQuorum = true },
		"a default value": func(w *World) { w.Fixed = []string{"checkquorum"} },
		"two nodes":       func(w *World) { w.Nodes = 2 },
	} {
		for _, seek := range []bool{false, true} {
			w := Usual()
			w.SeekKnownFaults = seek
			choose(&w)
			async, preVote := false, false
			for seed := range uint64(60) {
				o := w.options(seed)
				async, preVote = async || o.AsyncStorageWrites, preVote || o.PreVote
			}
			require.Equal(t, seek, async, name)
			require.Equal(t, seek, preVote, name)
		}
	}
}

func TestALeaseOnOneNodeRulesOutAimedRuns(t *testing.T) {
	t.Parallel()
	const start, leases = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n", " checkquorum=true read-only=lease-based\n"
	require.True(t, worldAfter(t, start).hasAimedRuns())
	for _, commands := range []string{"add-nodes 1", "crash 1\nrestart 1"} {
		require.False(t, worldAfter(t, start+commands+leases).hasAimedRuns(), commands)
	}
}
