package check_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

// stepRun is a random run whose steps are checked.
type stepRun struct {
	seed    uint64
	random  *rand.Rand
	cluster *core.Cluster
	checker *check.Checker
	// mistakes lets the operator wipe and restore disks, force new clusters and send snapshots from followers.
	mistakes bool
	// tamper returns the effects that the checker gets to see; nil: the real ones.
	tamper func(*core.Cluster, core.Effects) core.Effects
}

// newStepRun returns a run whose options and nodes depend on the seed. options are set in any case, as name and value.
func newStepRun(t testing.TB, seed uint64, options ...string) *stepRun {
	r := &stepRun{seed: seed, random: rand.New(rand.NewPCG(seed, 0)), checker: check.New()}
	config := core.Defaults()
	config.Seed, config.CheckSteps = seed, true
	for _, name := range []string{"prevote", "checkquorum", "async-storage-writes", "durable-machine", "queue-responses", "fresh-snapshots", "step-down-on-removal"} {
		require.NoError(t, config.SetOption(name, fmt.Sprint(r.oneIn(2))))
	}
	o := &config.Options
	o.LeaseReads, o.DisableConfChangeValidation, o.ReportSnapshots = o.CheckQuorum && r.oneIn(3), r.oneIn(10), !r.oneIn(10)
	if r.oneIn(3) {
		o.MaxInflightMsgs, o.MaxSizePerMsg, o.MaxCommittedSizePerReady = 1+r.random.IntN(3), 0, 1
	}
	if r.oneIn(3) {
		o.ElectionTick, o.ElectionTickTop, o.HeartbeatTick = 40, 79, 15
	}
	if r.oneIn(3) {
		config.Disk.WriteMax, config.Disk.ApplyMax = 80*core.Millisecond, 80*core.Millisecond
	}
	for i := 0; i < len(options); i += 2 {
		require.NoError(t, config.SetOption(options[i], options[i+1]))
	}
	r.cluster = coretest.New(t, config).C
	return r
}

func (r *stepRun) oneIn(n int) bool { return r.random.IntN(n) == 0 }

// do performs an event, unless it is impossible.
func (r *stepRun) do(e core.Event) {
	fx, err := r.cluster.Do(e)
	if err != nil {
		return
	}
	if r.tamper != nil {
		fx = r.tamper(r.cluster, fx)
	}
	r.checker.Observe(r.cluster, e, fx)
}

func breaksStepRule(v check.Violation) bool { return v.Property.IsStepRule() }

// play adds the nodes and performs events until there are violations that match a predicate. It returns those.
func (r *stepRun) play(events int, wanted func(check.Violation) bool) (found []check.Violation) {
	voters := []int{3, 3, 3, 5, 4, 2, 1}[r.random.IntN(7)]
	r.do(core.AddNodes{Count: max(voters, 4), Voters: coretest.IDs(voters), Index: core.Index(5 * r.random.IntN(2))})
	r.do(core.AddClients{Count: 2, Options: core.DefaultClient()})
	oneIn := []uint64{4, 10, 30, 100}[r.random.IntN(4)]
	for seen := 0; events > 0 && found == nil; events-- {
		if r.oneIn(12) {
			r.do(r.rareEvent())
		} else if e, ok := schedule.Chaos(r.cluster, r.random.Uint64(), oneIn); ok {
			r.do(e)
		}
		for all := r.checker.Violations(); seen < len(all); seen++ {
			if wanted(all[seen]) {
				found = append(found, all[seen])
			}
		}
	}
	return found
}

// rareEvent returns an event that Chaos draws seldom or never. It may be impossible.
func (r *stepRun) rareEvent() core.Event {
	nodes := r.cluster.Nodes()
	n, other := nodes[r.random.IntN(len(nodes))], nodes[r.random.IntN(len(nodes))].ID()
	id := n.ID()
	operation := func() string { return fmt.Sprintf("%c%d", "vvvlr"[r.random.IntN(5)], 1+r.random.IntN(len(nodes))) }
	events := []core.Event{
		core.Restart{Node: id}, core.Heal{}, core.Resume{Node: id}, core.Read{Node: id, Key: "x"},
		core.TakeSnapshot{Node: id}, core.Compact{Node: id, Index: n.Compactable()},
	}
	if r.oneIn(3) {
		events = []core.Event{
			core.Tick{Node: id, Count: 1 + r.random.IntN(700)},
			core.TransferLeader{Node: id, To: other},
			core.Partition{Groups: [][]core.NodeID{{id}}},
			core.ProposeConfChange{Node: id, Change: core.ConfChange{Changes: operation()}},
			core.ProposeConfChange{Node: id, Change: core.ConfChange{Changes: operation() + " " + operation(), Transition: core.Transition(r.random.IntN(3))}},
			core.ProposeConfChange{Node: id},
		}
	}
	if r.mistakes && r.oneIn(3) {
		events = []core.Event{
			core.Crash{Node: id}, core.CopyDisk{Node: id}, core.WipeDisk{Node: id}, core.ForceNewCluster{Node: id},
			core.RestoreDisk{Node: id, Copy: r.random.IntN(3)}, core.SendSnapshot{Node: id, To: other},
		}
	}
	return events[r.random.IntN(len(events))]
}

// requireLawfulSteps plays random runs of the library, every third with an operator's mistakes. Those can break guarantees,
// but each node still does what is right by what it knows.
func requireLawfulSteps(t *testing.T, firstSeed, runs uint64) {
	for seed := firstSeed; seed < firstSeed+runs; seed++ {
		r := newStepRun(t, seed)
		r.mistakes = seed%3 == 0
		require.Empty(t, r.play(1500, breaksStepRule), "seed %d:%v", seed, r.cluster.Config())
	}
}

func TestTheLibraryBreaksNoStepRule(t *testing.T) {
	t.Parallel()
	requireLawfulSteps(t, 1, suite.Size[uint64](10, 220))
}

// The scripts reach corners that random runs seldom do, among them the library's known faults.
func TestNoScriptBreaksAStepRule(t *testing.T) {
	suite.FullOnly(t, "plays the scripts of package core")
	t.Parallel()
	var names []string
	for _, folder := range []string{"faults", "play", "rules"} {
		found, err := filepath.Glob("../testdata/" + folder + "/*.txt")
		require.NoError(t, err)
		require.NotEmpty(t, found)
		names = append(names, found...)
	}
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		file, err := script.Parse(string(text))
		require.NoError(t, err, name)
		file.Config.CheckSteps = true
		runner, err := script.NewRunner(file)
		require.NoError(t, err, name)
		runner.Mute()
		runner.Run()
		require.True(t, runner.History().Config().CheckSteps, name)
		found := runner.History().Observer().(*check.Checker).Violations()
		require.False(t, slices.ContainsFunc(found, breaksStepRule), "%s: %v", name, found)
	}
}

func TestAConditionCanNameAStepRule(t *testing.T) {
	t.Parallel()
	for _, rule := range check.StepRules() {
		c, err := script.ParseCondition("violated(" + rule.String() + ") = 1")
		require.NoError(t, err)
		require.True(t, c.Holds(script.Situation{Violations: []check.Violation{{Property: rule}, {Property: check.LogMatching}}}), rule)
	}
}

func TestDeliberateStepsAreNoViolations(t *testing.T) {
	t.Parallel()
	var options [][]string
	for _, rule := range core.AllRules() {
		options = append(options, []string{"without", rule.String()})
	}
	for _, bug := range core.AllBreaks() {
		options = append(options, []string{"break", bug.String(), "async-storage-writes", "true", "durable-machine", "true"})
	}
	for seed, option := range options {
		require.Empty(t, newStepRun(t, uint64(seed), option...).play(800, breaksStepRule), "%v", option)
	}
}

func TestACloneChecksStepsOnItsOwn(t *testing.T) {
	t.Parallel()
	r, same := newStepRun(t, 1), newStepRun(t, 1)
	r.play(400, breaksStepRule)
	same.play(400, breaksStepRule)
	kept := r.checker
	r.checker = kept.Clone().(*check.Checker)
	for range 600 {
		e, _ := schedule.Chaos(r.cluster, r.random.Uint64(), 30)
		r.do(e)
	}
	require.Empty(t, r.checker.Violations())
	require.Equal(t, same.checker.Clone(), kept.Clone())
}
