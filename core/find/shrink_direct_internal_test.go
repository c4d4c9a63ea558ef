package find

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestDirectStepsNeedNoClocksLinksOrClients(t *testing.T) {
	id, tick := core.MsgID{From: 2, Seq: 5}, core.Tick{Node: 2, Count: 3}
	for name, row := range map[string]struct {
		event  core.Event
		effect core.Effect
		want   core.Event // nil if the event is left out
	}{
		"election timeout": {tick, core.TimerFired{Election: true}, core.Campaign{Node: 2}},
		"heartbeat":        {tick, core.TimerFired{}, tick},
		"delivery":         {core.Deliver{Msg: id}, core.Logged{}, core.Deliver{Msg: id, Now: true}},
		"cut link":         {core.Deliver{Msg: id}, core.MessageLost{Reason: core.LostLinkCut}, core.Drop{Msg: id}},
		"receiver down":    {core.Deliver{Msg: id}, core.MessageLost{Reason: core.LostReceiverDown}, core.Deliver{Msg: id, Now: true}},
		"write":            {core.AppendThread{Node: 2}, core.Logged{}, core.AppendThread{Node: 2, Now: true}},
		"apply":            {core.ApplyThread{Node: 2}, core.Logged{}, core.ApplyThread{Node: 2, Now: true}},
		"client reads":     {core.ClientAct{}, core.ClientSent{Node: 3, Read: true, Request: "a"}, core.Read{Node: 3, Key: "a"}},
		"client writes":    {core.ClientAct{}, core.ClientSent{Node: 3, Request: "set a 1"}, core.Propose{Node: 3, Request: "set a 1"}},
		"client gives up":  {core.ClientAct{}, core.ClientDone{}, nil},
		"pause":            {core.Pause{Node: 2}, core.NodePaused{}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var ref messageRef
			if core.MessageOf(row.event) == id {
				ref = messageRef{from: 2, to: 1}
			}
			got, kept := directStep(&Run{Effects: core.Effects{row.effect}}, step{event: row.event, message: ref})
			require.Equal(t, row.want != nil, kept)
			if kept {
				require.Equal(t, step{event: row.want, message: ref}, got)
			}
		})
	}
}
