package core

import "glassraft/core/internal/raftstate"

// init gives Glassraft's other packages access to a node's raft internals, without an exported method on Node.
func init() {
	raftstate.AccessorOf = func(node any) raftstate.Accessor { return node.(*Node).internals }
}
