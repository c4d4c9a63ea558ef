package live

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"log/slog"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// identity tells clusters apart. It is a hash of the initial members, or 0 if it is unknown. Messages carry it in the
// field Vote, which raft uses only within a node, so a Transport needs to know nothing about it.
type identity uint64

// identityOf returns the identity of the cluster with these initial members. The hash must never change, because nodes
// of different releases compare it.
func identityOf(peers []core.NodeID) identity {
	if len(peers) == 0 {
		return 0
	}
	hash := fnv.New64a()
	for _, id := range slices.Sorted(slices.Values(peers)) {
		fmt.Fprintf(hash, "%d,", uint64(id))
	}
	return identity(max(hash.Sum64(), 1))
}

// admit reports whether a message may be passed to raft, and logs a warning if it is incomplete or comes from another
// cluster. A node that has no identity yet adopts that of the message.
func (l *loop) admit(m *raftpb.Message) bool {
	theirs, from := identity(m.GetVote()), core.NodeID(m.GetFrom())
	if theirs == 0 || len(m.GetResponses()) == 0 {
		const message = "dropped an incomplete message: its Transport lost the field Vote or Responses, or its sender runs release 1.7 or earlier"
		l.warn(warning{slog.LevelWarn, message, from})
		return false
	}
	l.identity = cmp.Or(l.identity, theirs)
	if theirs != l.identity {
		const message = "dropped a message from another cluster: initial members need the same Config.Peers, and a node that joins needs none"
		l.warn(warning{slog.LevelWarn, message, from})
		return false
	}
	return l.admitSender(m)
}
