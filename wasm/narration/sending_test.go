package narration_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/wasm/narration"
)

// What SendingTo says of an event must be what the leader's next Ready contains.
func TestSendingIsWhatTheLeaderSends(t *testing.T) {
	t.Parallel()
	seen := map[narration.SendingKind]int{}
	for seed := range uint64(12) {
		config, random := core.Defaults(), rand.New(rand.NewPCG(seed, 1))
		config.Seed, config.Options.MaxInflightMsgs, config.Options.CheckQuorum = seed, 2, seed%2 == 0
		c, err := core.NewCluster(config)
		require.NoError(t, err)
		_, err = c.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
		require.NoError(t, err)
		for i := range 1500 {
			before, id := view.Capture(c), core.NodeID(1+random.IntN(3))
			e, _ := schedule.Next(c)
			moves := []core.Event{
				core.Propose{Node: id, Request: fmt.Sprint("set x ", i)}, core.Propose{Node: id, Request: "set y 1"}, core.Propose{Node: id, Request: "set z 1"},
				core.ReportUnreachable{Node: id, Peer: id%3 + 1},
				core.TakeSnapshot{Node: id}, core.Compact{Node: id, Index: before.Nodes[id-1].Log.Snapshot.ID.Index},
			}
			switch pick := random.IntN(40); {
			case i%500 == 150:
				e = core.Partition{Groups: [][]core.NodeID{{id}}}
			case i%500 == 400:
				e = core.Heal{}
			case pick < len(moves):
				e = moves[pick]
			}
			if effects, err := c.Do(e); err == nil {
				checkSending(t, c, &narration.Moment{Event: e, Effects: effects, Before: before, After: view.Capture(c)}, seen)
			}
		}
	}
	for kind := narration.SendsEntries; kind <= narration.AwaitsActivity; kind++ {
		require.Positive(t, seen[kind], "kind %d never occurred", kind)
	}
}

func checkSending(t *testing.T, c *core.Cluster, m *narration.Moment, seen map[narration.SendingKind]int) {
	leader, has := m.After.Leader()
	if !has || m.Before.Nodes[leader.ID-1].Ready { // Its Ready would also have the messages of earlier events.
		return
	}
	for _, p := range leader.Progress {
		s := m.SendingTo(leader.ID, p.Node)
		if s.Kind == 0 {
			continue
		}
		seen[s.Kind]++
		copied, err := c.Clone()
		require.NoError(t, err)
		effects, _ := copied.Do(core.Ready{Node: leader.ID}) // There is none if the leader has nothing to do.
		var last core.Index
		var hasSnapshot bool
		for _, fx := range effects.Of(core.KindMessageSent) {
			if sent := fx.(core.MessageSent).Message; sent.To() == p.Node {
				hasSnapshot = hasSnapshot || sent.Raft.GetType() == raftpb.MsgSnap
				if entries := sent.Raft.GetEntries(); sent.Raft.GetType() == raftpb.MsgApp && len(entries) > 0 {
					last = core.Index(entries[len(entries)-1].GetIndex())
				}
			}
		}
		require.Equal(t, s.Kind == narration.SendsSnapshot, hasSnapshot, "%v: %+v", m.Event, s)
		require.Equal(t, s.Kind == narration.SendsEntries || s.Kind == narration.SendsProbe, last > 0, "%v: %+v", m.Event, s)
		if s.Kind == narration.SendsEntries {
			require.Equal(t, s.Last, last)
		}
	}
}
