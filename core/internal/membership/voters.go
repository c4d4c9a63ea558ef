package membership

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// IsVoter reports whether a node is an incoming or an outgoing voter.
func IsVoter(m core.Membership, id core.NodeID) bool {
	return slices.Contains(m.Voters, id) || slices.Contains(m.Outgoing, id)
}

// IsMember reports whether a node is a voter or a learner.
func IsMember(m core.Membership, id core.NodeID) bool {
	return IsVoter(m, id) || slices.Contains(m.Learners, id)
}

// Majority returns the size of the smallest majority of a number of voters.
func Majority(voters int) int { return voters/2 + 1 }

// Members returns the voters and the learners.
func Members(m core.Membership) nodeset.Set { return VotersOf(m).All() | nodeset.Of(m.Learners...) }

// IsMajority reports whether the nodes include more than half of one list of voters. An empty list has no majority.
func IsMajority(nodes, voters nodeset.Set) bool {
	return (nodes & voters).Len() >= Majority(voters.Len())
}

// Voters holds the lists of voters of a configuration. Outgoing is empty unless the configuration is joint.
type Voters struct {
	Incoming, Outgoing nodeset.Set
}

// VotersOf returns the voters of a configuration.
func VotersOf(m core.Membership) Voters {
	return Voters{Incoming: nodeset.Of(m.Voters...), Outgoing: nodeset.Of(m.Outgoing...)}
}

// All returns the voters of both lists.
func (v Voters) All() nodeset.Set { return v.Incoming | v.Outgoing }

// Joint reports whether a decision needs two majorities.
func (v Voters) Joint() bool { return v.Outgoing != 0 }

// IsQuorum reports whether the nodes include a majority of each list (Raft paper §6). Without voters there is no quorum.
func (v Voters) IsQuorum(nodes nodeset.Set) bool {
	return v.Incoming != 0 && v.WithoutMajority(nodes) == 0
}

// WithoutMajority returns the first list of voters in which the nodes are not a majority, or the empty set.
func (v Voters) WithoutMajority(nodes nodeset.Set) nodeset.Set {
	for _, list := range [...]nodeset.Set{v.Incoming, v.Outgoing} {
		if list != 0 && !IsMajority(nodes, list) {
			return list
		}
	}
	return 0
}
