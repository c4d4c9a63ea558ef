package search_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
)

func TestWillItRecoverAnswersAndShows(t *testing.T) {
	t.Parallel()
	// S1 alone is a majority in the end, but the read waits for a heartbeat's answer.
	deadEnd := []string{
		"restart 1", "restart 2", "campaign 1", "stabilize", "propose-conf-change 1 r3", "stabilize",
		"propose-conf-change 1 r2", "process-ready 1", "deliver-msgs 2", "process-ready 2", "read 1 x", "stabilize",
	}
	const unanswered = "S1 has still not answered a read after 12 s without faults."
	for _, row := range []struct {
		commands      []string
		answer, shown string
	}{
		{nil, "Yes. If the faults stopped now, the cluster would work again.", "The faults have stopped, and the cluster works again."},
		{deadEnd, "No: " + unanswered + " This is a known fault of etcd/raft.", "The cluster hasn’t recovered: " + unanswered},
		{[]string{"wipe-disk 1"}, "Raft doesn’t promise that here: a disk was wiped or restored, or a new cluster was forced.", ""},
	} {
		page, _, m := searching(t)
		page.Run(t, row.commands...)
		events := page.Session.History().Len()
		require.NoError(t, page.Do(t, m.Actions(), action.AskRecovery, ""))
		require.Equal(t, row.answer, page.Notices.Banner.Text)
		require.Equal(t, events, page.Session.History().Len(), "the question changes nothing")
		if row.shown == "" {
			require.Empty(t, page.Notices.Banner.Buttons)
			continue
		}
		require.NoError(t, page.Do(t, m.Actions(), action.PlayQuiet, page.Notices.Banner.Buttons[0].Act.Arg))
		require.Equal(t, row.shown, page.Notices.Banner.Text)
		require.Greater(t, page.Session.Frame.Event, events)
	}
}
