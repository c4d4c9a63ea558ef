package membership_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/quorum"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

func TestVotersAndMembers(t *testing.T) {
	t.Parallel()
	m := core.Membership{Voters: []core.NodeID{1}, Outgoing: []core.NodeID{2}, Learners: []core.NodeID{3}}
	var voters, members []core.NodeID
	for id := range nodeset.UpTo(4).All() {
		if membership.IsVoter(m, id) {
			voters = append(voters, id)
		}
		if membership.IsMember(m, id) {
			members = append(members, id)
		}
	}
	require.Equal(t, []core.NodeID{1, 2}, voters)
	require.Equal(t, voters, membership.VotersOf(m).All().IDs())
	require.Equal(t, []core.NodeID{1, 2, 3}, members)
}

// The library is the oracle here, for every configuration of up to four nodes and every set of votes.
func TestQuorumsAreThoseOfTheLibrary(t *testing.T) {
	t.Parallel()
	var sets []nodeset.Set
	for bits := range nodeset.Set(16) {
		sets = append(sets, bits<<1)
	}
	listOf := func(s nodeset.Set) quorum.MajorityConfig {
		list := quorum.MajorityConfig{}
		for id := range s.All() {
			list[uint64(id)] = struct{}{}
		}
		return list
	}
	for _, nodes := range sets {
		votes := map[uint64]bool{}
		for id := range nodes.All() {
			votes[uint64(id)] = true
		}
		for _, incoming := range sets[1:] {
			for _, outgoing := range sets {
				voters := membership.Voters{Incoming: incoming, Outgoing: outgoing}
				result := quorum.JointConfig{listOf(incoming), listOf(outgoing)}.VoteResult(votes)
				require.Equal(t, result == quorum.VoteWon, voters.IsQuorum(nodes), "%v of %+v", nodes.IDs(), voters)
			}
		}
		require.False(t, membership.Voters{}.IsQuorum(nodes))
	}
}

func TestWithoutMajorityNamesTheList(t *testing.T) {
	t.Parallel()
	v := membership.Voters{Incoming: nodeset.Of(3, 4, 5), Outgoing: nodeset.Of(1, 2, 3)}
	require.Equal(t, v.Incoming, v.WithoutMajority(nodeset.Of(3)))
	require.Equal(t, v.Outgoing, v.WithoutMajority(nodeset.Of(3, 4)))
	require.Zero(t, v.WithoutMajority(nodeset.Of(2, 3, 4)))
	require.Zero(t, membership.Voters{}.WithoutMajority(0))
}

func TestParseAndFormat(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]membership.Operation{
		"": nil,
		"v4 l12 r1 u2": {
			{Kind: membership.AddVoter, Node: 4},
			{Kind: membership.AddLearner, Node: 12},
			{Kind: membership.Remove, Node: 1},
			{Kind: membership.Update, Node: 2},
		},
	} {
		operations, err := membership.Parse(text)
		require.NoError(t, err)
		require.Equal(t, want, operations)
		require.Equal(t, text, membership.Format(operations...))
	}
	for _, text := range []string{"v", "x1", "v1 rx"} {
		operations, err := membership.Parse(text)
		require.Error(t, err, text)
		require.Empty(t, operations, text)
	}
}
