package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func tear(m *app.Model, node string) error { return m.Update(app.Act{ID: action.CrashTorn, Arg: node}) }

func requireTears(t *testing.T, m *app.Model) {
	require.NoError(t, tear(m, "1"))
	require.NoError(t, m.Do("restart 1"))
	require.NoError(t, m.Do("expect S1.last = 2"), "one of the ten entries survives")
}

func TestFollowingTheAdviceTearsAnAsynchronousWrite(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "config async-storage-writes=true\n"+pagetest.Three+"campaign 1\nstabilize\n")
	require.ErrorContains(t, tear(m, "1"), "hang the leader’s disk, send the leader “Write many …”")
	pagetest.Act(t, m, action.HangDisk, "1")
	require.NoError(t, submitted(t, m, action.ProposeValue, nil))
	require.ErrorContains(t, tear(m, "1"), "choose “Let the disk work again”, and then tear the write")
	pagetest.Act(t, m, action.ResumeDisk, "1")
	requireTears(t, m)
}

func TestFollowingTheAdviceTearsASynchronousWrite(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\n")
	require.ErrorContains(t, tear(m, "1"), "switch from “stops” to “events”, send the leader “Write many …”")
	require.NoError(t, submitted(t, pagetest.ByEvents(m), action.ProposeValue, nil))
	requireTears(t, m)
}

func TestASingleEntryCannotBeTorn(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\npropose 1 set x 1\n")
	require.ErrorContains(t, tear(m, "1"), "there is nothing to tear")
}

func TestASnapshotCannotBeTorn(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\ncrash 3\npropose 1 set x 1\nstabilize\nsnapshot 1\ncompact 1 2\nrestart 3\n")
	for range 1000 {
		n, err := m.Session.History().Cluster().Node(3)
		require.NoError(t, err)
		if _, isAtomic := n.NextWrite(); isAtomic {
			break
		}
		pagetest.Press(t, m, action.NextEvent)
	}
	require.ErrorContains(t, tear(m, "3"), "S3 is saving a snapshot")
}
