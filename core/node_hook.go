package core

import "glassraft/core/internal/raftstate"

func init() {
	raftstate.AccessorOf = func(node any) raftstate.Accessor { return node.(*Node).internals }
}
