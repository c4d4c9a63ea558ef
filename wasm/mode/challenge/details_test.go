package challenge_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/wasm/mode/challenge"
)

func TestAnAppendRequestBuildsOnlyOnAnEntryThatExists(t *testing.T) {
	for previous, want := range map[uint64]string{
		0: "It carries no entries. Its commit index is 0.",
		1: "It carries no entries. It builds on entry 1 (term 1). Its commit index is 0.",
	} {
		request := &raftpb.Message{Type: new(raftpb.MsgApp), Index: new(previous), LogTerm: new(previous)}
		require.Equal(t, want, challenge.DescribeContent(&core.Message{Raft: request}))
	}
}
