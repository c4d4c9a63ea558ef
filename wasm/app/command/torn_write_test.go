package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

var tearS3 = app.Act{ID: action.CrashTorn, Arg: "3"}

func TestFollowingTheAdviceTearsAWrite(t *testing.T) {
	t.Parallel()
	for _, config := range []string{"async-storage-writes=false", "async-storage-writes=true"} {
		t.Run(config, func(t *testing.T) {
			m := pagetest.Scripted(t, "config "+config+"\n"+pagetest.Three+"campaign 1\nstabilize\n")
			require.ErrorContains(t, m.Update(tearS3), "choose “Hang the disk”, write something, and step")
			pagetest.Act(t, m, action.HangDisk, "3")
			pagetest.Press(t, m, action.Propose)
			pagetest.Press(t, m, action.Next)
			require.ErrorContains(t, m.Update(tearS3), "choose “Let the disk work again”, and then tear the write")
			pagetest.Act(t, m, action.ResumeDisk, "3")
			require.NoError(t, m.Update(tearS3))
			require.False(t, m.Session.Frame.Nodes[2].Up)
		})
	}
}

func TestASnapshotCannotBeTorn(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\ncrash 3\npropose 1 set x 1\nstabilize\nsnapshot 1\ncompact 1 2\nrestart 3\n")
	for {
		n, err := m.Session.History().Cluster().Node(3)
		require.NoError(t, err)
		if _, isAtomic := n.NextWrite(); isAtomic {
			break
		}
		pagetest.Press(t, m, action.NextEvent)
	}
	require.ErrorContains(t, m.Update(tearS3), "S3 is saving a snapshot")
}
