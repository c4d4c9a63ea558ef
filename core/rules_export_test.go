package core

import "glassraft/core/internal/raftstate"

// SwitchRulesOn switches every rule on in running nodes, which no event can do.
func (c *Cluster) SwitchRulesOn() {
	for _, n := range c.nodes {
		if n.Up() && n.skipsReadMajority() {
			n.internals.SetLeaseReads(false)
		}
		n.config.Options.Without = 0
	}
}

// RaftHash returns a hash of what the node's raft has in memory, apart from what a switch itself sets; 0 while it is down.
func (n *Node) RaftHash() raftstate.Hash {
	if !n.Up() {
		return 0
	}
	if n.skipsReadMajority() {
		n.internals.SetLeaseReads(false)
		defer n.internals.SetLeaseReads(n.IsLeader())
	}
	return raftstate.Hash(0).AddNode(n.internals)
}

// ParseRules lets the tests call parseRules.
var ParseRules = parseRules
