package recovery_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/recovery"
	"glassraft/tools/suite"
)

// Each script states a verdict, and then lets the cluster show that it is true.
func TestVerdictsComeTrue(t *testing.T) {
	suite.FullOnly(t, "lets minutes of virtual time pass after each verdict")
	t.Parallel()
	files, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			play(t, string(text))
		})
	}
}

func TestTheVerdictNamesTheOperatorsStep(t *testing.T) {
	t.Parallel()
	const removed = elected + "propose-conf-change 1 r1\nstabilize\n"
	v := verdictAfter(t, removed)
	require.Equal(t, recovery.NotPromised, v.Outcome)
	require.Equal(t, "it works only if you shut down S1", v.Reason)
	require.Equal(t, []core.NodeID{1}, v.ShutDown())
	require.Equal(t, recovery.Verdict{}, verdictAfter(t, removed+"crash 1\n"))
}

func TestTheStepLeavesOutAHarmlessNode(t *testing.T) {
	t.Parallel()
	const removed = "config prevote=true\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\ncrash 5\n" +
		"propose-conf-change 1 r5\nrun for 300ms\nrestart 5\npropose-conf-change 1 r1\nrun for 100ms\n"
	require.Equal(t, []core.NodeID{1}, verdictAfter(t, removed).ShutDown())
}

func TestTheStepSaysWhenToTakeIt(t *testing.T) {
	t.Parallel()
	const early = "add-nodes 2 voters=(1,2)\ncampaign 1\nstabilize\npropose-conf-change 1 r1\nprocess-ready 1\ndeliver-msgs 2\n" +
		"process-ready 2\ncut 1 2\ndeliver-msgs 1\nstabilize\nheal\n"
	require.Equal(t, "it works only if you shut down S1, once all members know of the removal", verdictAfter(t, early).Reason)
	play(t, early+"run until S2.voters = [2] within 1s\ncrash 1\nrun until leader = S2 within 2s\n")
}

func TestThePhasesAddNoFault(t *testing.T) {
	t.Parallel()
	for _, fault := range []string{"", "crash 1", "pause 1", "partition 1", "cut 1 2"} {
		for _, healing := range []recovery.Healing{recovery.All, recovery.Majority} {
			h, checker := play(t, elected+"propose 1 set x 2\nprocess-ready 1\n"+fault+"\n")
			before := len(h.Events())
			report, err := recovery.HealAndAsk(h, checker, healing)
			require.NoError(t, err)
			require.Equal(t, recovery.Works, report.Outcome, report.Reason)
			for _, e := range h.Events()[before:] {
				switch e.(type) {
				case core.Crash, core.Pause, core.Cut, core.TakeSnapshot, core.Compact:
					t.Errorf("%q, %v: %v", fault, healing, e)
				case core.Drop:
					require.Equal(t, "pause 1", fault)
				}
			}
		}
	}
}

func TestHealAsksForNothing(t *testing.T) {
	t.Parallel()
	h, checker := play(t, elected+"crash 1\n")
	before := len(h.Events())
	report, err := recovery.Heal(h, checker, recovery.All)
	require.NoError(t, err)
	require.Equal(t, []core.Event{core.Restart{Node: 1}}, report.Repairs)
	require.True(t, h.Cluster().Nodes()[0].Up())
	for _, e := range h.Events()[before:] {
		switch e.(type) {
		case core.Propose, core.Read, core.ProposeConfChange, core.TransferLeader:
			t.Error(e)
		}
	}
}

func TestTheFateOfOpenWrites(t *testing.T) {
	t.Parallel()
	const cutOff = "partition 1\npropose 1 set x 2\nrun for 2s\n"
	for text, fate := range map[string]recovery.Fate{
		"propose 2 set x 2\n": recovery.Committed,
		"propose 1 set x 2\nprocess-ready 1\ndeliver-msgs 2 3\nprocess-ready 2 3\npower-cut\n": recovery.Committed,
		cutOff:               recovery.Lost,
		cutOff + "crash 1\n": recovery.Lost,
	} {
		h, checker := play(t, elected+text)
		require.Equal(t, []recovery.Write{{Request: "set x 2", Fate: fate}}, recovery.Explain(h.Cluster(), checker).Writes, text)
	}
}

func TestTheFateOfAWriteIsThatOfItsRequest(t *testing.T) {
	t.Parallel()
	const request, takeOver = "@a/1 append x a", "stabilize\ncampaign 2\nstabilize\n"
	const retried = "partition 1\npropose 1 " + request + "\n" + takeOver + "propose 2 " + request + "\n"
	beyondTheNewLog := "partition 1\n" + strings.Repeat("propose 1 set x 2\n", 8) + takeOver
	for text, want := range map[string][]recovery.Write{
		retried:                 {{Request: request, Fate: recovery.Committed}},
		retried + "stabilize\n": nil,
		"propose 1 @a/2 set x 2\nstabilize\npropose 1 " + request + "\n": {{Request: request, Fate: recovery.Skipped}},
		strings.Replace(retried, "x a", "x  a", 1) + "stabilize\n":       nil,
		beyondTheNewLog: slices.Repeat([]recovery.Write{{Request: "set x 2", Fate: recovery.Lost}}, 8),
	} {
		h, checker := play(t, elected+text)
		require.Equal(t, want, recovery.Explain(h.Cluster(), checker).Writes, text)
	}
}

func TestAPhaseIsPlayedWhereNothingIsPromised(t *testing.T) {
	t.Parallel()
	for text, seen := range map[string]string{
		"config report-snapshots=false\n" + elected: "",
		"add-nodes 1 voters=(1,2,3)\n":              "there is still no leader after 12 s without faults",
	} {
		h, checker := play(t, text)
		report := recovery.Explain(h.Cluster(), checker)
		require.Equal(t, recovery.NotPromised, report.Outcome)
		require.Equal(t, seen, report.Seen.Reason)
	}
}

func TestTheCommandQuietResetsFastLinks(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"quiet all\n", "quiet all faultless=true\n"} {
		h, _ := play(t, elected+"link latency-min-us=100 latency-max-us=200\n"+command)
		require.Equal(t, h.Config().Link, h.Cluster().UsualLink(), command)
	}
}
