package knownfault

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/inspect"
	"glassraft/core/script"
)

var faultScripts = map[string]Fault{
	"faults/torn-write-between-changes.txt":    TornChanges,
	"play/play_vote_for_a_lost_log.txt":        VoteForLostLog,
	"play/play_one_term_led_twice.txt":         VoteForLostLog,
	"faults/removed-leader-reads-alone.txt":    RemovedLeader,
	"faults/single-voter-reads-too-early.txt":  EarlyRead,
	"faults/lease-outlives-partition.txt":      LeaseRead,
	"faults/lease-forgotten-in-restart.txt":    LeaseRead,
	"faults/lease-overridden-by-hand-over.txt": LeaseRead,
	"faults/empty-change-in-joint.txt":         EmptyChange,
	"play/play_term_not_written.txt":           EntryInTerm0,
	"faults/no-voter-left.txt":                 NoVoterLeft,
}

// readFaultScript reads a script of core/testdata.
func readFaultScript(t *testing.T, name string) string {
	text, err := os.ReadFile("../../../testdata/" + name)
	require.NoError(t, err)
	return string(text)
}

// recording is a configuration and a list of events.
type recording struct {
	config core.Config
	events []core.Event
}

// record returns a script's run, whether or not its expectations hold.
func record(t *testing.T, text string) recording {
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	runner.Run()
	config := runner.History().Config()
	config.CheckSteps = true
	return recording{config, runner.History().Events()}
}

// trackedRun is a run that a tracker follows.
type trackedRun struct {
	inspect.Step
	faults Tracker
}

func newTrackedRun(t *testing.T, config core.Config) *trackedRun {
	c, err := core.NewCluster(config)
	require.NoError(t, err)
	return &trackedRun{Cluster: c, Checker: check.New()}
}

func (r *trackedRun) do(t *testing.T, e core.Event) {
	r.Delivered = nil
	if deliver, is := e.(core.Deliver); is {
		r.Delivered, _ = r.Cluster.Message(deliver.Msg)
	}
	effects, err := r.Cluster.Do(e)
	require.NoError(t, err)
	r.Event, r.Effects = e, effects
	r.Checker.Observe(r.Cluster, e, effects)
	r.faults.Observe(r.Step)
}

func (r *trackedRun) cause() Fault { return r.faults.Cause(r.Step) }

// hasFailed reports whether a guarantee is broken or a node has panicked.
func (r *trackedRun) hasFailed() bool {
	return len(r.Checker.Violations()) > 0 || r.Effects.First(core.KindNodePanicked) != nil
}

// replay returns the run after all its events.
func replay(t *testing.T, recorded recording) *trackedRun {
	r := newTrackedRun(t, recorded.config)
	for _, e := range recorded.events {
		r.do(t, e)
	}
	return r
}

// firstFailure returns the run at the first event that fails, or after all of them.
func firstFailure(t *testing.T, recorded recording) (r *trackedRun, failed bool) {
	r = newTrackedRun(t, recorded.config)
	for _, e := range recorded.events {
		r.do(t, e)
		if r.hasFailed() {
			return r, true
		}
		require.Empty(t, r.cause(), "nothing has failed yet")
	}
	return r, false
}

func TestKnownFaultsAreRecognised(t *testing.T) {
	t.Parallel()
	for name, fault := range faultScripts {
		for _, checkSteps := range []bool{false, true} {
			w := record(t, readFaultScript(t, name))
			w.config.CheckSteps = checkSteps
			r, failed := firstFailure(t, w)
			require.True(t, failed, name)
			require.Equal(t, fault, r.cause(), name)
		}
	}
}

func TestKnownFaultsHaveSections(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../../../docs/library-faults.md")
	require.NoError(t, err)
	for _, fault := range All() {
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
		r, failed := firstFailure(t, record(t, "glassraft 1\nconfig without="+rule.String()+"\n"+start+commands))
		require.True(t, failed, rule)
		require.Empty(t, r.cause(), rule)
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
		r, failed := firstFailure(t, record(t, start+commands+"read 1 x\nstabilize\n"))
		require.True(t, failed, name)
		require.Empty(t, r.cause(), name)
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
		r := replay(t, record(t, strings.Replace(text, row.old, row.cure, 1)))
		for _, p := range check.Properties() {
			v := check.Violation{Property: p, Event: r.Cluster.Events()}
			require.Empty(t, r.faults.explainViolation(v, r.Step), "%s: %v", row.file, p)
		}
	}
}

// continued returns the run of a fault's script, with more commands after it.
func continued(t *testing.T, name, commands string) *trackedRun {
	return replay(t, record(t, readFaultScript(t, name)+commands))
}

// explains returns the fault that would be blamed if a property broke at S1 in the run's latest event.
func explains(r *trackedRun, p check.Property) Fault {
	return r.faults.explainViolation(check.Violation{Property: p, Event: r.Cluster.Events(), Nodes: []core.NodeID{1}}, r.Step)
}

func TestAWrongLeaderExcusesOnlyItsOwnHarm(t *testing.T) {
	t.Parallel()
	const name = "play/play_one_term_led_twice.txt"
	r, _ := firstFailure(t, record(t, readFaultScript(t, name)))
	require.Equal(t, VoteForLostLog, explains(r, check.StateMachineSafety))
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
	for commands, want := range map[string]Fault{"read 2 x": RemovedLeader, "read 2 y": "", "propose 2 append y 1": ""} {
		r := continued(t, "faults/removed-leader-reads-alone.txt", commands+"\nstabilize\n")
		answer := check.Violation{Property: check.Linearizability, Event: r.Checker.Requests(1)[0].Event}
		require.Equal(t, want, r.faults.explainViolation(answer, r.Step), commands)
	}
}

func TestPanicsAreExcusedOnlyOnEvidence(t *testing.T) {
	t.Parallel()
	require.False(t, leavesNoVoter(nil, core.ConfChange{Changes: "r2"}), "the voters are not known")
	for _, name := range []string{"faults/no-voter-left.txt", "faults/empty-change-in-joint.txt"} {
		w := record(t, readFaultScript(t, name))
		w.config.Options.Breaks = core.BreaksOf(core.BreakVoteNotPersisted)
		r, failed := firstFailure(t, w)
		require.True(t, failed, name)
		require.Empty(t, r.cause(), name)
	}
}
