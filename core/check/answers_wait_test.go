package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/core/script"
)

func TestReasonOfAPendingRequest(t *testing.T) {
	t.Parallel()
	const blank = "S1 refused it, and appended an empty entry instead"
	remove := core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "r3"}}
	write := core.Propose{Node: 1, Request: "set x 1"}
	var settle core.Event
	for name, row := range map[string]struct {
		events []core.Event
		want   string
	}{
		"a change":                 {[]core.Event{remove}, "in S1's log, but not committed yet"},
		"a refused change":         {[]core.Event{remove, remove}, blank},
		"a refused change on disk": {[]core.Event{remove, remove, core.Ready{Node: 1}}, blank},
		"a read at a removed node": {
			[]core.Event{remove, settle, write, settle, core.Read{Node: 3, Key: "x"}, settle},
			"S3 must catch up first, but it was removed, so its leader sends it no entries",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, checker := coretest.New(t, core.Defaults()), check.New()
			w.Observe = func(e core.Event, fx core.Effects) { checker.Observe(w.C, e, fx) }
			w.AddVoters(3)
			w.Elect(1)
			w.Settle()
			for _, e := range row.events {
				if e == settle {
					w.Settle()
				} else {
					w.Do(e)
				}
			}
			var asked core.NodeID
			for _, e := range row.events {
				if e != settle {
					asked = core.NodeOf(e)
				}
			}
			status := checker.StatusOf(w.C, w.C.Nodes()[asked-1].Asked().ID)
			require.Equal(t, row.want, status.Reason)
		})
	}
}

// Two leaders of term 1 put different writes at index 2. S1 commits and applies its own, and S2 still can.
func TestAWriteMayTakeEffectAlthoughAnotherWasAppliedAtItsIndex(t *testing.T) {
	t.Parallel()
	config := core.Defaults()
	config.Options.Without = core.RulesOf(core.RuleOneVote)
	w, checker := coretest.New(t, config), check.New()
	w.Observe = func(e core.Event, fx core.Effects) { checker.Observe(w.C, e, fx) }
	w.AddVoters(3)
	for _, e := range []core.Event{core.Cut{From: 1, To: 2}, core.Cut{From: 2, To: 1}, core.Campaign{Node: 1}, core.Campaign{Node: 2}} {
		w.Do(e)
	}
	w.Settle()
	w.Do(core.Propose{Node: 1, Request: "set x 1"})
	w.Settle()
	w.Do(core.Propose{Node: 2, Request: "set x 2"})
	write := w.C.Nodes()[1].Asked().ID
	require.Equal(t, "in S2's log, but not committed yet", checker.StatusOf(w.C, write).Reason)
	w.Settle()
	require.Equal(t, core.Answered, checker.StatusOf(w.C, write).Outcome)
}

// S5 has forwarded a write, and S1 has put it at index 2. A rule is off, so every copy of that entry counts.
func TestReasonOfAWriteAfterItsLeaderWasReplacedInAnUnsoundRun(t *testing.T) {
	t.Parallel()
	const (
		appended = "glassraft 1\nconfig async-storage-writes=true without=read-majority\nadd-nodes 5 voters=(1,2,3,4,5)\n" +
			"campaign 1\nstabilize\npropose 5 set x 1\nstabilize 5\ndeliver-msgs 1\n"
		sentToS5  = "process-ready 1\ndeliver-msgs drop=(2,3,4)\ncrash 1\n"
		overtaken = "campaign 2\nstabilize 2 3 4\nexpect S2.applied = 2 and S2.last-term = 2\n"
	)
	for name, row := range map[string]struct{ commands, want string }{
		"no copy is left":          {"crash 1\n" + overtaken, "it will never take effect"},
		"a copy is not sent yet":   {overtaken + "deliver-msgs 1\nexpect S1.log = [1 2]\n", "not in S5's log"},
		"a copy is in flight":      {sentToS5 + overtaken, "not in S5's log"},
		"a copy is only in memory": {sentToS5 + "deliver-msgs 5\n" + overtaken, "in S5's log, but not committed yet"},
		"a copy is being written": {
			sentToS5 + "deliver-msgs 5\nprocess-ready 5\n" + overtaken + "deliver-msgs 5\nexpect S5.log = [1 2]\n", "not in S5's log",
		},
		"the next leader commits it": {
			"process-ready 1\ncrash 1\nstabilize\ncampaign 2\nrun until S2.commit = 3 within 1s\nexpect every.applied = 1\n",
			"committed, but not applied yet",
		},
	} {
		t.Run(name, func(t *testing.T) {
			file, err := script.Parse(appended + row.commands)
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			runner.Mute()
			for o, more := runner.Step(); more; o, more = runner.Step() {
				require.NoError(t, o.Err)
			}
			c, checker := runner.History().Cluster(), runner.History().Observer().(*check.Checker)
			require.Equal(t, row.want, checker.StatusOf(c, c.Nodes()[4].Asked().ID).Reason)
		})
	}
}
