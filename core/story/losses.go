package story

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// lossState records lost messages, because the story blames a link only after it has actually lost one.
type lossState struct {
	lost [core.NodesMax + 1]nodeset.Set // by sender: the receivers to which its latest messages were lost
	// missed holds, by follower, the leaders whose heartbeats or appends were lost since the follower's latest
	// response.
	missed [core.NodesMax + 1]nodeset.Set
}

func (n *Narrator) onMessageLost(fx core.MessageLost) {
	from, to := fx.Message.From(), fx.Message.To()
	receiver := n.node(to)
	if receiver == nil {
		return
	}
	s := &n.losses
	if kind := fx.Message.Raft.GetType(); receiver.Up() && (kind == raftpb.MsgHeartbeat || kind == raftpb.MsgApp) {
		s.missed[to] = s.missed[to].With(from)
	}
	n.noteLoss(from, to)
}

func (n *Narrator) noteLoss(from, to core.NodeID) {
	s := &n.losses
	if ledger.IsBlocked(n.cluster, from, to) {
		n.recheck = n.recheck || !s.lost[from].Has(to)
		n.requests.recheck = true
	}
	s.lost[from] = s.lost[from].With(to)
}

// updateLossesOnSend records a newly sent message. If the message is certain to be lost, as on a cut link, it counts as
// lost now rather than at its arrival time.
func (n *Narrator) updateLossesOnSend(m *core.Message) {
	s := &n.losses
	if m.Lost() {
		n.noteLoss(m.From(), m.To())
	} else {
		s.lost[m.From()] = s.lost[m.From()].Without(m.To())
	}
	if kind := m.Raft.GetType(); kind == raftpb.MsgHeartbeatResp || kind == raftpb.MsgAppResp {
		s.missed[m.From()] = 0
	}
}

// confirmsBlockedLinks reports whether each blocked link that keeps node id from a majority has actually lost a
// message. r is the node's reach.
func (s *lossState) confirmsBlockedLinks(id core.NodeID, r ledger.Reach) bool {
	for peer := range (r.Unheard & r.Lacking()).All() {
		if !s.lost[peer].Has(id) {
			return false
		}
	}
	return r.Unreached&r.Lacking()&^s.lost[id] == 0
}

func lossText(fx core.MessageLost) say.Text {
	switch fx.Reason {
	case core.LostReceiverDown:
		return say.Fill("{node} was down", fx.Message.To())
	case core.LostNoReceiver:
		return say.Fill("{node} doesn’t exist", fx.Message.To())
	case core.LostLinkCut:
		return "the link was cut"
	case core.LostBacklogFull:
		return say.Fill("too much work was waiting for {node}", fx.Message.To())
	}
	return "the network dropped it"
}
