package challenge

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/say"
	"glassraft/core/script"
)

// Obstacles explains why moves that the challenge allows for a node or a message can't be made now, with one sentence
// per move. Either node or message must be zero. It returns nil unless the attempt is Open.
func (a *Attempt) Obstacles(run Run, node core.NodeID, message core.MsgID) (sentences []say.Text) {
	if a.Verdict() != Open {
		return nil
	}
	c, uses := run.Cluster(), a.Uses()
	possible := slices.DeleteFunc(a.Moves(run), func(m Move) bool { return m.Node != node || m.Message != message })
	for i := range a.Challenge.allowances {
		allowed := &a.Challenge.allowances[i]
		label, reason := allowed.obstacleAtNode(c, node)
		if isAboutMessages(allowed.verb) {
			label, reason = allowed.obstacleAtMessage(c, message)
		}
		isPossible := slices.ContainsFunc(possible, func(m Move) bool { return m.Label == label })
		isObvious := len(possible) > 0 && (allowed.verb == "restart" || allowed.verb == "resume") // The node is running.
		if label == "" || isPossible || isObvious {
			continue
		}
		// Translators: {reason} is a clause such as "S1 is down".
		sentence := say.Fill("“{move}” isn’t possible: {reason}.", label, reason)
		if allowed.Times > 0 && uses[i] >= allowed.Times {
			sentence = say.Count(allowed.Times, "“{move}” is used up: the challenge allows it only once.",
				"“{move}” is used up: the challenge allows it {n} times.", label)
		}
		if !slices.Contains(sentences, sentence) {
			sentences = append(sentences, sentence)
		}
	}
	return sentences
}

// obstacleAtMessage returns the label of the allowance's move for a message, and the reason to show if that move turns
// out to be unavailable. The label is "" if the allowance doesn't match the message.
func (a *allowance) obstacleAtMessage(c *core.Cluster, id core.MsgID) (label, reason say.Text) {
	for _, m := range c.InFlight() {
		if m.ID == id && a.matchesMessage(m) {
			label, _ = describeMessageMove(messageVerbs[a.verb](id).Kind(), m)
			return cmp.Or(a.Label, label), say.Fill("{node} is frozen", m.To())
		}
	}
	return "", ""
}

// obstacleAtNode is obstacleAtMessage for a node.
func (a *allowance) obstacleAtNode(c *core.Cluster, id core.NodeID) (label, reason say.Text) {
	n, err := c.Node(id)
	isMeant := slices.Contains(a.nodes, id) || a.nodes == nil && nodeOf(a.example) == id
	if err != nil || !isMeant {
		return "", ""
	}
	label, _ = describeMove(a.example, id)
	return cmp.Or(a.Label, label), a.describeObstacle(n)
}

// describeObstacle says why a node can't make the allowance's move. Its cases mirror those of isPossible.
func (a *allowance) describeObstacle(n *core.Node) say.Text {
	id := n.ID()
	needsLeader := a.leaderOnly || a.verb == "tick-heartbeat"
	needsDown := slices.Contains([]string{"restart", "wipe-disk", "restore-disk", "force-new-cluster"}, a.verb)
	switch {
	case needsDown && n.Up():
		return say.Fill("{node} has not crashed", id)
	case a.verb == "restore-disk":
		return "there is no backup"
	case !n.Up():
		return say.Fill("{node} is down", id)
	case a.verb == "resume":
		return say.Fill("{node} is not frozen", id)
	case n.Frozen():
		return say.Fill("{node} is frozen", id)
	case needsLeader && !n.IsLeader():
		return say.Fill("{node} is not a leader", id)
	case a.verb == "campaign" && n.IsLeader():
		return say.Fill("{node} leads already", id)
	case a.verb == "campaign" && !membership.IsVoter(n.Membership(), id):
		return say.Fill("{node} is not a voter", id)
	}
	return say.Fill("{node} has nothing new for it", id)
}

// nodeOf returns the node at which a command happens, or 0.
func nodeOf(action script.Action) core.NodeID {
	switch action := action.(type) {
	case script.Do:
		return core.NodeOf(action.Event)
	case script.TickTimeout:
		return action.Node
	}
	return 0
}
