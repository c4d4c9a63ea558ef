package check

import (
	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/nodeset"
)

// Reach says whether a peer can answer a node while the faults last, or gives the first reason why not.
type Reach uint8

const (
	PeerMissing   Reach = iota // no node has its id
	PeerDown                   // it has crashed
	PeerPaused                 // it is paused
	PeerHanging                // its disk hangs
	PeerUnreached              // the link to it is cut, or loses every message
	PeerMovedOn                // it is in a later term than the node, which leads
	PeerUnheard                // the link back is cut, or loses every message
	PeerAnswers                // it can answer
)

// ReachOf says for each node, including the given one, whether it can answer that node. If writing is true, the answer needs a
// write to disk, as for a vote or an entry. It doesn't look at held messages, or at links that lose only some messages.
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
