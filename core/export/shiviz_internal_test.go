package export

import (
	"bufio"
	"io"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

func TestShiVizGivesEachEffectToItsHost(t *testing.T) {
	m := &core.Message{ID: core.MsgID{From: 1, Seq: 1}, Raft: &raftpb.Message{From: new(uint64(1)), To: new(uint64(2))}}
	handle := core.HandleID{Node: 3, Seq: 1}
	done, sent := core.RequestDone{Handle: handle}, core.ClientSent{Client: 2, Node: 3, Handle: handle}
	for name, row := range map[string]struct {
		event   core.Event
		effects core.Effects
		want    string // the number of entries of each host
	}{
		"a dropped message":          {core.Drop{}, core.Effects{core.MessageLost{Message: m}}, `{"network":1}`},
		"a held message":             {core.Hold{}, core.Effects{core.MessageHeld{Message: m}}, `{"network":1}`},
		"a refused message":          {core.Drop{}, core.Effects{core.MessageRefused{Message: m, Err: io.EOF}}, `{"S2":1}`},
		"a request that is lost":     {core.Drop{}, core.Effects{done}, `{"network":1}`},
		"a client that gives up":     {core.ClientAct{Client: 2}, core.Effects{done}, `{"c2":1}`},
		"a request that nobody took": {core.ClientAct{Client: 2}, core.Effects{core.ClientSent{Client: 2, Node: 3}}, `{"c2":1}`},
		"an answer":                  {core.ClientAct{Client: 2}, core.Effects{sent, done}, `{"S3":2, "c2":2}`},
		"the last node":              {core.Campaign{Node: core.NodesMax}, nil, `{"` + core.NodeID(core.NodesMax).String() + `":1}`},
	} {
		t.Run(name, func(t *testing.T) {
			d := shivizWriter{out: bufio.NewWriter(io.Discard), clientRequests: map[core.HandleID]core.ClientID{}}
			d.writeEvent(row.event, row.effects)
			var all vectorClock
			for _, c := range d.clocks {
				all.merge(c)
			}
			require.Equal(t, row.want, string(all.append(nil)))
			require.Empty(t, d.clientRequests)
		})
	}
}
