package core

import (
	"fmt"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// Membership.withChange returns the same configuration as raft itself.
func TestMembershipAfterAChangeIsRafts(t *testing.T) {
	t.Parallel()
	checks, changed := 0, 0
	suite.Check(t, func(t *rapid.T) {
		checks++
		n, err := NewNode(NodeConfig{ID: 1, Membership: Membership{Voters: []NodeID{1, 2, 3}}})
		require.NoError(t, err)
		m := n.Membership()
		for range 20 {
			c := ConfChange{Transition: Transition(rapid.IntRange(0, 2).Draw(t, "transition"))}
			for range rapid.IntRange(0, 3).Draw(t, "changes") {
				c.Changes += fmt.Sprintf(" %s%d", rapid.SampledFrom([]string{"v", "l", "r", "u"}).Draw(t, "verb"), rapid.IntRange(1, 6).Draw(t, "node"))
			}
			change, err := c.Raft()
			require.NoError(t, err)
			next, err := m.withChange(change)
			if err != nil {
				require.Panics(t, func() { n.rn.ApplyConfChange(change) }, "%v to %v", m, c)
				continue
			}
			require.Equal(t, MembershipOf(n.rn.ApplyConfChange(change)), next, "%v to %v", m, c)
			m = next
			changed++
		}
	})
	require.Greater(t, changed, 2*checks)
}
