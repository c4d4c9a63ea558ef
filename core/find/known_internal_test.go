package find

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
)

var faultScripts = map[string]knownFault{
	"faults/torn-write-between-changes.txt":    faultTornChanges,
	"play/play_vote_for_a_lost_log.txt":        faultVoteForLostLog,
	"play/play_one_term_led_twice.txt":         faultVoteForLostLog,
	"faults/removed-leader-reads-alone.txt":    faultRemovedLeader,
	"faults/single-voter-reads-too-early.txt":  faultEarlyRead,
	"faults/lease-outlives-partition.txt":      faultLeaseRead,
	"faults/lease-forgotten-in-restart.txt":    faultLeaseRead,
	"faults/lease-overridden-by-hand-over.txt": faultLeaseRead,
	"faults/empty-change-in-joint.txt":         faultEmptyChange,
	"play/play_term_not_written.txt":           faultEntryInTerm0,
	"faults/no-voter-left.txt":                 faultNoVoterLeft,
}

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

// firstFailure returns a world's run at the first of Begin's events that fails, or after all of them.
func firstFailure(t *testing.T, w World) (r *Run, failed bool) {
	_, fails := failing(t)
	r, err := newRun(w.Config, nil)
	require.NoError(t, err)
	for _, e := range w.Begin {
		require.NoError(t, r.do(e))
		if fails(r) {
			return r, true
		}
		require.Empty(t, r.knownFault(), "nothing has failed yet")
	}
	return r, false
}

func TestKnownFaultsAreRecognised(t *testing.T) {
	t.Parallel()
	for name, fault := range faultScripts {
		for _, checkSteps := range []bool{false, true} {
			w := worldAfter(t, readFaultScript(t, name))
			w.Config.CheckSteps = checkSteps
			r, failed := firstFailure(t, w)
			require.True(t, failed, name)
			require.Equal(t, fault, r.knownFault(), "%s: %s", name, describeFailure(r))
		}
	}
}

func TestKnownFaultsHaveSections(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../docs/library-faults.md")
	require.NoError(t, err)
	for _, fault := range knownFaults {
		require.Contains(t, string(page), "\n## "+string(fault)+"\n")
		require.Contains(t, string(page), "(#"+fault.anchor()+")")
	}
}

// Switched-off rules stand in for new bugs that do the same harm as the known faults.
func TestTheSameHarmIsNotEnough(t *testing.T) {
	t.Parallel()
	const start = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 1\nstabilize\n"
	for rule, commands := range map[core.Rule]string{
		core.RuleReadMajority: "partition 1 | 2,3\ncampaign 2\nstabilize\npropose 2 set x 2\nstabilize\nread 1 x\nstabilize\n",
		core.RuleMajorityVote: "partition 3 | 1,2\npropose 1 set x 2\nstabilize\ncampaign 3\nstabilize\n",
	} {
		r, failed := firstFailure(t, worldAfter(t, "glassraft 1\nconfig without="+rule.String()+"\n"+start+commands))
		require.True(t, failed, rule)
		require.Empty(t, r.knownFault(), rule)
	}
}

// The library's documentation warns of wrong clocks.
func TestAWrongClockIsNoFaultOfTheLibrary(t *testing.T) {
	t.Parallel()
	const start = "glassraft 1\nconfig checkquorum=true read-only=lease-based\n" +
		"add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 1\nstabilize\npartition 1\n"
	const end = "propose leader set x 2\nstabilize\n"
	for name, commands := range map[string]string{
		"a slow clock":   "clock 1 10%\nrun for 1s\n" + end,
		"a pause":        "pause 1\nrun for 1s\n" + end + "resume 1\n",
		"withheld ticks": "crash 3\nrestart 3\ntick 2 count=300\nstabilize\n" + end,
	} {
		r, failed := firstFailure(t, worldAfter(t, start+commands+"read 1 x\nstabilize\n"))
		require.True(t, failed, name)
		require.Empty(t, r.knownFault(), name)
	}
}

func TestCuredRunsExcuseNothing(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ file, old, cure string }{
		{"faults/torn-write-between-changes.txt", "how=torn keep=2", "how=torn keep=1"},
		{"faults/torn-write-between-changes.txt", "how=torn keep=2", "how=torn keep=3"},
		{"play/play_vote_for_a_lost_log.txt", "\ncrash 3\n", "\ncrash 3 how=clean\n"},
		{"faults/removed-leader-reads-alone.txt", "propose 2 set x 2\n", ""},
		{"faults/single-voter-reads-too-early.txt", "read 1 x", "stabilize\nread 1 x"},
	} {
		text := readFaultScript(t, row.file)
		require.Contains(t, text, row.old)
		if row.cure == "" {
			text = strings.Replace(text, "campaign 2\n", "", 1)
		}
		w, err := worldAfter(t, strings.Replace(text, row.old, row.cure, 1)).withInitialRun()
		require.NoError(t, err)
		for _, p := range check.Properties() {
			require.Empty(t, w.initial.faults.explainViolation(check.Violation{Property: p, Event: len(w.Begin)}, w.initial), "%s: %v", row.file, p)
		}
	}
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
	require.Contains(t, text, faultEmptyChange.link())
}

// A search that finds a stale read must not print the shorter way to one through a known fault.
func TestShrinkingAvoidsKnownFaults(t *testing.T) {
	t.Parallel()
	stale := symptom{violates: true, property: check.Linearizability}
	w, err := worldAfter(t, readFaultScript(t, "faults/removed-leader-reads-alone.txt")).withInitialRun()
	require.NoError(t, err)
	require.False(t, stale.shows(w.initial))
	stale.fault = faultRemovedLeader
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

// continued returns the run of a fault's script, with more commands after it.
func continued(t *testing.T, name, commands string) *Run {
	w, err := worldAfter(t, readFaultScript(t, name)+commands).withInitialRun()
	require.NoError(t, err)
	return w.initial
}

// explains returns the fault that would be blamed if a property broke at S1 in the run's latest event.
func explains(r *Run, p check.Property) knownFault {
	return r.faults.explainViolation(check.Violation{Property: p, Event: r.Cluster.Events(), Nodes: []core.NodeID{1}}, r)
}

func TestAWrongLeaderExcusesOnlyItsOwnHarm(t *testing.T) {
	t.Parallel()
	const name = "play/play_one_term_led_twice.txt"
	r, _ := firstFailure(t, worldAfter(t, readFaultScript(t, name)))
	require.Equal(t, faultVoteForLostLog, explains(r, check.StateMachineSafety))
	require.Empty(t, explains(r, check.ExactlyOnce), "a state machine's bug")
	for _, n := range r.Cluster.Nodes() {
		if n.ID() != r.faults.wrongLeaders[0].node {
			require.Empty(t, r.faults.explainPanic(n, core.NodePanicked{Node: n.ID(), Reason: "a new bug"}))
		}
	}

	r = continued(t, name, "heal\nstabilize\ncampaign 2\nstabilize\n")
	require.True(t, r.Cluster.Nodes()[1].IsLeader())
	for _, p := range check.Properties() {
		require.Empty(t, explains(r, p), "%v after the leader was replaced", p)
	}
}

func TestAStaleReadExcusesOnlyAnswersAboutItsKey(t *testing.T) {
	t.Parallel()
	for commands, want := range map[string]knownFault{"read 2 x": faultRemovedLeader, "read 2 y": "", "propose 2 append y 1": ""} {
		r := continued(t, "faults/removed-leader-reads-alone.txt", commands+"\nstabilize\n")
		answer := check.Violation{Property: check.Linearizability, Event: r.Checker.Requests(1)[0].Event}
		require.Equal(t, want, r.faults.explainViolation(answer, r), commands)
	}
}

func TestPanicsAreExcusedOnlyOnEvidence(t *testing.T) {
	t.Parallel()
	require.False(t, leavesNoVoter(nil, core.ConfChange{Changes: "r2"}), "the voters are not known")
	for _, name := range []string{"faults/no-voter-left.txt", "faults/empty-change-in-joint.txt"} {
		w := worldAfter(t, readFaultScript(t, name))
		w.Config.Options.Breaks = core.BreaksOf(core.BreakVoteNotPersisted)
		r, failed := firstFailure(t, w)
		require.True(t, failed, name)
		require.Empty(t, r.knownFault(), name)
	}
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
