package analysis

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/fact"
)

func TestOnlySilentVotersCostAQuorum(t *testing.T) {
	t.Parallel()
	var an Cluster
	an.KnowsVoters, an.Memberships = true, []Membership{{Voters: []fact.ID{1, 2, 3}}}
	voted := Silence{Peer: 2, Line: &fact.Fact{Kind: fact.GotVote}}
	require.False(t, an.LackedQuorum(&Campaign{Silences: []Silence{voted, {Peer: 3}, {Peer: 4}}}))
	require.True(t, an.LackedQuorum(&Campaign{Silences: []Silence{{Peer: 2}, {Peer: 3}, {Peer: 4}}}))
}
