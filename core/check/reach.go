package check

import (
	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/nodeset"
)

// Reach says whether a peer can respond to a node under the current faults. If it cannot, Reach is the first of the
// reasons below that applies.
type Reach uint8

const (
	PeerMissing   Reach = iota // the peer doesn't exist
	PeerDown                   // it has crashed
	PeerPaused                 // it is paused
	PeerHanging                // its disk hangs
	PeerUnreached              // the link from the node to the peer is cut, or loses every message
	PeerMovedOn                // the node is a leader, but the peer is in a later term
	PeerUnheard                // the link from the peer to the node is cut, or loses every message
	PeerAnswers                // the peer can respond
)

// ReachOf returns the Reach of every node of the cluster as a peer of node, including node itself. Set writing if the
// response requires a write to disk, as a vote or an append does. ReachOf ignores messages that are being held back,
// and links that lose only some messages.
func ReachOf(c *core.Cluster, node *core.Node, writing bool) map[core.NodeID]Reach {
	r, peers := ledger.ReachOf(c, node, writing), map[core.NodeID]Reach{}
	for reach, nodes := range []nodeset.Set{
		PeerDown: r.Down, PeerPaused: r.Paused, PeerHanging: r.Hanging,
		PeerUnreached: r.Unreached, PeerMovedOn: r.MovedOn, PeerUnheard: r.Unheard, PeerAnswers: r.Able,
	} {
		for id := range nodes.All() {
			peers[id] = Reach(reach)
		}
	}
	return peers
}
