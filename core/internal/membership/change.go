package membership

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// These are the kinds of operations, each with its notation for node 4.
const (
	AddVoter   = raftpb.ConfChangeAddNode        // v4: adds a voter, or promotes a learner
	AddLearner = raftpb.ConfChangeAddLearnerNode // l4: adds a learner, or demotes a voter
	Remove     = raftpb.ConfChangeRemoveNode     // r4
	Update     = raftpb.ConfChangeUpdateNode     // u4: leaves the configuration as it is
)

// Operation is what a membership change does to one node.
type Operation struct {
	Kind raftpb.ConfChangeType
	Node core.NodeID
}

// Parse parses operations in the notation of core.ConfChange.Changes, such as "v4 r1". It never fails for a change that
// a cluster has accepted or that core.ConfChangeOf has returned.
func Parse(changes string) ([]Operation, error) {
	parsed, err := raftpb.ConfChangesFromString(changes)
	var operations []Operation
	for _, single := range parsed {
		operations = append(operations, Operation{Kind: single.GetType(), Node: core.NodeID(single.GetNodeId())})
	}
	return operations, err
}

// Format is the inverse of Parse.
func Format(operations ...Operation) string {
	singles := make([]*raftpb.ConfChangeSingle, len(operations))
	for i, operation := range operations {
		singles[i] = &raftpb.ConfChangeSingle{Type: operation.Kind.Enum(), NodeId: new(uint64(operation.Node))}
	}
	return raftpb.ConfChangesToString(singles)
}
