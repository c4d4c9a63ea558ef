package paper_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// Raft paper §8; dissertation §6.4. A new leader must not answer reads before
// the first entry of its own term is committed, because it doesn't know yet how
// far the log is committed. etcd/raft skips this rule if the leader is the only
// voter (raft.stepLeader, MsgReadIndex: IsSingleton). It also need not write the
// commit index to disk before it answers a write (raft.MustSync). So after a
// crash, a single voter can answer a read with an old value. That happens with
// asynchronous storage writes, or whenever the last commit index was not on
// disk.
func TestLoneVoterAnswersAReadWithThePastAfterARestart(t *testing.T) {
	t.Parallel()
	o := core.Defaults().Options
	o.AsyncStorageWrites = true
	w := newWorld(t, 1, o)
	w.Do(core.Campaign{Node: 1})
	w.Finish(1)
	w.Propose(1, "set x old")
	w.Finish(1)

	h := w.Propose(1, "set x new")
	w.Do(core.Ready{Node: 1})
	w.Do(core.AppendThread{Node: 1}) // the entry is on disk, so it is committed
	w.Do(core.Ready{Node: 1})        // the commit index is not on disk yet
	w.Do(core.ApplyThread{Node: 1})
	require.Equal(t, "answered ok", w.Result(h))
	w.Do(core.Crash{Node: 1})

	w.restart(1)
	w.Do(core.Campaign{Node: 1})
	w.Do(core.Ready{Node: 1})
	for {
		appends, applies := w.Node(1).Pending()
		if w.Node(1).IsLeader() && len(applies) == 0 {
			break
		}
		switch {
		case len(applies) > 0:
			w.Do(core.ApplyThread{Node: 1})
		case len(appends) > 0:
			w.Do(core.AppendThread{Node: 1})
		default:
			w.Do(core.Ready{Node: 1})
		}
	}
	early := w.Read(1, "x")
	w.Do(core.Ready{Node: 1})
	require.Equal(t, "answered old", w.Result(early), "though new was acknowledged")

	w.Finish(1)
	late := w.Read(1, "x")
	w.Finish(1)
	require.Equal(t, "answered new", w.Result(late))
}
