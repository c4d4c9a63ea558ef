package syntax

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// MessageTypes are the types of messages between nodes.
var MessageTypes = func() []string {
	var names []string
	for i := range len(raftpb.MessageType_name) {
		if t := raftpb.MessageType(i); !raft.IsLocalMsg(t) {
			names = append(names, t.String())
		}
	}
	return names
}()

// Names returns the names of some values.
func Names[T fmt.Stringer](list ...T) []string {
	texts := make([]string, len(list))
	for i, v := range list {
		texts[i] = v.String()
	}
	return texts
}
