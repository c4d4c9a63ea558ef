package story

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// membershipState tracks the newest configuration. Each change is told once, when the first node applies it.
type membershipState struct {
	index  core.Index // the entry of the newest change
	latest core.Membership
}

// changeWords returns a change as "add S4 and remove S1". from is the configuration that it changes.
func changeWords(change core.ConfChange, from core.Membership) string {
	steps, err := raftpb.ConfChangesFromString(change.Changes)
	switch {
	case err != nil || len(steps) > namesMax:
		return "change the membership"
	case len(steps) == 0:
		return "leave the joint configuration"
	}
	words := make([]string, len(steps))
	for i, step := range steps {
		id := core.NodeID(step.GetNodeId())
		switch name := id.String(); step.GetType() {
		case raftpb.ConfChangeAddNode:
			words[i] = pick(slices.Contains(from.Learners, id), "promote ", "add ") + name
		case raftpb.ConfChangeAddLearnerNode:
			words[i] = pick(isVoter(from, id), "demote "+name, "add "+name+" as a learner")
		case raftpb.ConfChangeRemoveNode:
			words[i] = "remove " + name
		default:
			words[i] = "update " + name
		}
	}
	// "add S4 and add S5" becomes "add S4 and S5".
	for i := len(words) - 1; i > 0; i-- {
		before, now := strings.Fields(words[i-1]), strings.Fields(words[i])
		if len(before) == 2 && len(now) == 2 && before[0] == now[0] {
			words[i] = now[1]
		}
	}
	return english.List(words)
}

// checkChangeAccepted tells if the leader has appended an empty entry instead of a change.
func (n *Narrator) checkChangeAccepted(r *request) {
	leader := n.node(r.leader)
	unsaved := leader.Unsaved()
	if len(unsaved) == 0 {
		return
	}
	if last := unsaved[len(unsaved)-1]; entryID(last) != r.entry || last.GetType() != raftpb.EntryNormal {
		return
	}
	cause := "an earlier change may still be pending"
	switch joint := leader.Membership().Joint(); {
	case joint && r.text != "":
		cause = "the cluster is still in a joint configuration"
	case !joint && r.text == "":
		cause = "the configuration isn’t joint"
	}
	r.toldFate = true
	n.tellRequest(r, "was refused", cause)
}

func (n *Narrator) tellMembership(fx core.MembershipChanged) {
	s, m := &n.membership, fx.Membership
	n.recheck = true
	if fx.ID.Index <= s.index {
		return
	}
	before := s.latest
	if len(before.Voters) == 0 {
		before = n.node(fx.Node).Formed()
	}
	item := Item{Text: "The membership changed", Cause: votersText(m.Voters)}
	switch {
	case m.Joint():
		item.Text, item.Cause = "A joint configuration began", "it needs a majority of "+setOf(m.Outgoing).row()+" and one of "+setOf(m.Voters).row()
	case before.Joint():
		item.Text = "The joint configuration ended"
	case len(before.Voters) > 0:
		item.Text = differenceText(before, m)
	}
	s.index, s.latest = fx.ID.Index, m
	n.tell(item)
}

func votersText(voters []core.NodeID) string {
	switch {
	case len(voters) == 1:
		return voters[0].String() + " is the only voter"
	case len(voters) > namesMax+1:
		return fmt.Sprintf("there are %d voters", len(voters))
	}
	return "the voters are " + english.ListValues(voters)
}

// differenceText describes a change between two configurations that are not joint.
func differenceText(before, after core.Membership) string {
	var parts []string
	for _, id := range append(slices.Clip(before.Voters), before.Learners...) {
		if !isMember(after, id) {
			parts = append(parts, id.String()+" was removed")
		}
	}
	for _, id := range after.Voters {
		if !isVoter(before, id) {
			parts = append(parts, id.String()+" became a voter")
		}
	}
	for _, id := range after.Learners {
		if !slices.Contains(before.Learners, id) {
			parts = append(parts, id.String()+" became a learner")
		}
	}
	switch {
	case len(parts) == 0:
		return "A change left the members as they were"
	case len(parts) > 2:
		return "The membership changed"
	}
	return english.List(parts)
}
