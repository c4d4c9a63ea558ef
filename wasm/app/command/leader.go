package command

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
)

// leaderActions returns the actions that leave the cluster without a leader.
func (m *Model) leaderActions() []action.Action {
	return []action.Action{
		{
			ID: action.ShutDown, Label: "Shut down the removed leader", Help: "Stop the removed leader, so that the others elect a new one",
			Enabled: func() bool { return m.session.RemovedLeader() != 0 },
			Commands: func(action.Values) ([]script.Action, error) {
				return action.NewCommand("crash", action.Values{"node": fmt.Sprint(uint64(m.session.RemovedLeader())), "how": "clean"})
			},
		},
		{
			ID: action.SplitVote, Label: "Split the vote", Help: "Crash the leader, and let two candidates share the votes so that neither wins",
			Enabled:  func() bool { return len(m.nodeOptions(canCampaign)) > 1 },
			Commands: m.splitVote,
		},
	}
}

func isLeader(n *view.Node) bool { return n.Role == core.Leader.String() }

func canCampaign(n *view.Node) bool {
	runs := n.Up && !n.Paused
	return runs && !isLeader(n) && n.Standing == view.StandingVoter
}
