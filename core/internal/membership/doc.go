// Package membership says who votes in a configuration, which nodes are a majority, and what a membership change consists of.
//
// It counts majorities itself, and must never call the library's package quorum. core/check judges the library with these
// functions, so a bug in that package would hide itself.
//
// Read voters.go, then change.go.
//
//	joint := core.Membership{Voters: []core.NodeID{3, 4, 5}, Outgoing: []core.NodeID{1, 2, 3}}
//	membership.VotersOf(joint).IsQuorum(nodeset.Of(3, 4)) // false: no majority of the outgoing voters
package membership
