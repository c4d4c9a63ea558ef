package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// The result of each membership change, after all messages have arrived.
func TestMembersChange(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		arrange func(testing.TB) *app.Model
		do      func(testing.TB, *app.Model)
		want    view.Membership
	}{
		{"add a voter", pagetest.Leading, func(t testing.TB, m *app.Model) { pagetest.Press(t, m, action.AddVoter) }, view.Membership{Voters: nodeIDs(1, 2, 3, 4)}},
		{"add a learner", pagetest.Leading, func(t testing.TB, m *app.Model) { pagetest.Press(t, m, action.AddLearner) }, view.Membership{Voters: nodeIDs(1, 2, 3), Learners: nodeIDs(4)}},
		{"promote", withLearner, on("3", action.Promote), view.Membership{Voters: nodeIDs(1, 2, 3)}},
		{"demote", pagetest.Leading, on("2", action.Demote), view.Membership{Voters: nodeIDs(1, 3), Learners: nodeIDs(2)}},
		{"remove", pagetest.Leading, on("3", action.RemoveNode), view.Membership{Voters: nodeIDs(1, 2)}},
		{"several", after(pagetest.Leading, "add-nodes 1"), func(t testing.TB, m *app.Model) {
			pagetest.Press(t, m, action.ChangeMembers)
			require.NoError(t, m.Update(app.Input{Field: "changes", Text: "r3 v4"}))
			require.NoError(t, m.Update(app.Submit{}))
		}, view.Membership{Voters: nodeIDs(1, 2, 4)}},
		{"several, with new nodes", pagetest.Leading, func(t testing.TB, m *app.Model) {
			pagetest.Press(t, m, action.ChangeMembers)
			require.NoError(t, m.Update(app.Input{Field: "changes", Text: "r2 r3 v4 v5"}))
			require.NoError(t, m.Update(app.Submit{}))
		}, view.Membership{Voters: nodeIDs(1, 4, 5)}},
		{"leave a joint configuration", after(pagetest.Leading, "propose-conf-change 1 l3 transition=explicit", "stabilize log-level=none"), func(t testing.TB, m *app.Model) {
			pagetest.Press(t, m, action.LeaveJoint)
		}, view.Membership{Voters: nodeIDs(1, 2), Learners: nodeIDs(3)}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := row.arrange(t)
			row.do(t, m)
			require.NoError(t, m.Do("run for 2s"))
			l := pagetest.Leader(t, m)
			require.Equal(t, row.want.Voters, l.Membership.Voters)
			require.Empty(t, l.Membership.Outgoing)
			require.ElementsMatch(t, row.want.Learners, l.Membership.Learners)
			for _, id := range row.want.Voters {
				n, ok := m.Session.Frame.Node(id)
				require.True(t, ok)
				require.Equal(t, l.Applied, n.Applied, "%v has come up to date", id)
			}
		})
	}
}

func nodeIDs(list ...core.NodeID) []core.NodeID { return list }

func on(node, id action.ID) func(testing.TB, *app.Model) {
	return func(t testing.TB, m *app.Model) {
		pagetest.Click(t, m, action.SelectNode, string(node))
		pagetest.Press(t, m, id)
	}
}
