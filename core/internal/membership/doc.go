// Package membership says who votes in a configuration, which nodes are a majority, and what a membership change
// consists of.
//
// It counts majorities itself, and must never call etcd/raft's quorum package. core/check uses these functions to check
// etcd/raft, and would miss a bug in the quorum package if it relied on the same code.
//
// Read voters.go, then change.go.
//
//	joint := core.Membership{Voters: []core.NodeID{3, 4, 5}, Outgoing: []core.NodeID{1, 2, 3}}
//	membership.VotersOf(joint).IsQuorum(nodeset.Of(3, 4)) // false: no majority of the outgoing voters
package membership
