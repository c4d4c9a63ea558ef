package core

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/internal/hooks"
)

func init() {
	hooks.Unsent = func(node any) (atOnce, afterWrite []*raftpb.Message, reads []raft.ReadState) {
		return node.(*Node).internals.Unsent()
	}
	hooks.UnsavedSnapshot = func(node any) *raftpb.Snapshot { return node.(*Node).internals.UnstableSnapshot() }
}
