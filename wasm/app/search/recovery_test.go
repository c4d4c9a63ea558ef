package search_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app/action"
)

func TestWillItRecoverAnswersAndShows(t *testing.T) {
	t.Parallel()
	// S1 alone is a majority in the end, but the read waits for a heartbeat's answer.
	deadEnd := []string{
		"restart 1", "restart 2", "campaign 1", "stabilize", "propose-conf-change 1 r3", "stabilize",
		"propose-conf-change 1 r2", "process-ready 1", "deliver-msgs 2", "process-ready 2", "read 1 x", "stabilize",
	}
	const unanswered = "S1 has still not answered a read after 12 s without faults, with only S2 down."
	const (
		future   = " The check played one possible future on a copy of your run."
		yes      = "Yes. Once the faults stopped, the cluster worked again." + future
		nobody   = " There was no change of leader while the check waited."
		fault    = " This is a known bug in etcd/raft: “A read waits at the last voter”."
		oldRead  = "The cluster works, but 1 earlier read will never be answered." + fault
		works    = "The faults have stopped, and the cluster works again."
		shutDown = "Not by itself: it works only if you shut down S1."
		wiped    = "Raft doesn’t promise recovery here: a disk was wiped or restored, or a new cluster was forced. The check tried anyway, and the cluster worked again."
	)
	for _, row := range []struct {
		commands      []string
		answer, shown string
	}{
		{nil, yes + " It restarted S1 and S2. S2 won the next election.", works},
		{
			[]string{"restart 1", "restart 2", "campaign 1", "stabilize", "partition 1", "propose 1 set x 1", "run for 1s", "propose leader set x 2"},
			yes + " It healed the links." + nobody + " Of your pending writes, the cluster committed “set x 2” and lost “set x 1”.",
			works,
		},
		{[]string{"restart 1", "restart 2", "campaign 1", "stabilize", "propose-conf-change 1 r1", "stabilize"}, shutDown + future + nobody, shutDown},
		{deadEnd, oldRead + future + nobody, oldRead},
		{
			[]string{
				"restart 1", "restart 2", "campaign 1", "stabilize", "propose-conf-change 1 l2", "stabilize", "propose-conf-change 1 r3", "stabilize",
				"propose-conf-change 1 l2 transition=explicit", "stabilize", "crash 2",
			},
			"No: " + unanswered + fault + future + " S2 stayed down." + nobody,
			"The cluster hasn’t recovered: " + unanswered + fault,
		},
		{
			[]string{"restart 1", "restart 2", "campaign 1", "stabilize", "propose-conf-change 1 r2", "run until S2.last = S1.last and S3.last = S1.last", "crash 1"},
			"Nothing is promised while this removal is pending. It depends on who wins the election: with S1 the cluster can work, " +
				"but if S2 wins, it works only if you shut down S2, once all members know of the removal." + future + " It restarted S1. S2 won the next election.",
			"Not by itself: it works only if you shut down S2, once all members know of the removal.",
		},
		{[]string{"wipe-disk 1"}, wiped + future + " It restarted S1 and S2. S2 won the next election.", wiped},
	} {
		page, _, m := searching(t)
		page.Run(t, row.commands...)
		events := page.Session.History().Len()
		require.NoError(t, page.Do(t, m.Actions(), action.AskRecovery, ""))
		require.Equal(t, row.answer, page.Notices.Current.Text)
		require.Equal(t, events, page.Session.History().Len(), "the question changes nothing")
		require.NoError(t, page.Do(t, m.Actions(), action.PlayQuiet, page.Notices.Current.Buttons[0].Act.Arg))
		require.Equal(t, row.shown, page.Notices.Current.Text)
		require.Greater(t, page.Session.Frame.Event, events)
		for _, e := range page.Session.History().Events()[events:] {
			require.NotContains(t, []core.EventKind{core.KindPropose, core.KindRead, core.KindTakeSnapshot, core.KindTransferLeader}, e.Kind())
		}
	}
}
