package story

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/votes"
	"glassraft/core/say"
)

// electionState tracks campaigns and leaders.
type electionState struct {
	nodes   [core.NodesMax + 1]electionNode
	votes   votes.Tracker
	split   votes.Split // the split vote that the current event completes
	leader  core.NodeID // the node that won last; 0 before the first leader
	wins    int         // the number of elections won since the last action or request
	deadEnd say.Text    // the text of the latest dead end told since an election was won; may be empty
}

// electionNode is what the story knows about a node's role.
type electionNode struct {
	role core.Role
	term core.Term
	span int // for a leader: its index in Story.leaders
	// toldVoteless is set once the story has said that this leader is not a voter.
	toldVoteless bool
	order        campaignOrder // for a leader
	forwarded    *core.Message // the latest MsgTransferLeader that the node has forwarded

	// withheld holds the followers for which the story has already said that this leader is withholding a snapshot.
	withheld nodeset.Set

	// These describe the node's latest campaign.
	began   int    // the event number
	motive  string // why the node campaigned; may be empty
	canvass canvass
}

// winsMax is the number of consecutive election wins that count as turning points. If the leader keeps changing without
// any action or request, further wins are merged into one item.
const winsMax = 3

func (n *Narrator) onStateChanged(fx core.StateChanged) {
	if fx.Before.Role == fx.After.Role && fx.Before.Term == fx.After.Term {
		return
	}
	id, after := fx.Node, fx.After
	c := &n.elections.nodes[id]
	n.recheck = true
	orderedBy := n.senderOfOrder(fx)
	switch {
	case c.role == core.Leader:
		n.story.leaders = n.endSpan(n.story.leaders, c.span)
		n.tellSteppedDown(id, c.term, after)
	case c.role == core.Candidate && after.Role != core.Leader:
		n.tellElectionLost(id)
	case c.role == core.PreCandidate && after.Role == core.Follower && !n.decisiveSetbacks(id).isEmpty():
		n.tellCampaignFailed(id, core.PreCandidate)
	}
	// A node keeps its motive when it moves from the pre-vote to the election. A new timeout or order replaces it.
	isPrompted := n.event.Kind() == core.KindCampaign || n.hadEffect(core.KindTimerFired) || orderedBy != 0
	if c.role == core.Follower || c.role == core.Leader || isPrompted {
		c.motive = ""
		if after.Role != core.Follower {
			c.motive = n.whyCampaigning(id, orderedBy)
		}
	}
	c.role, c.term = after.Role, after.Term
	switch after.Role {
	case core.Leader:
		n.elections.deadEnd = ""
		n.tellElectionWon(id)
	case core.Candidate, core.PreCandidate:
		n.tellLateOrder(id, orderedBy)
		n.beginCampaign(id)
	}
}

// onTimerFired handles a pre-candidate that times out and starts another pre-vote. That causes no core.StateChanged.
func (n *Narrator) onTimerFired(fx core.TimerFired) {
	if fx.Election && n.elections.nodes[fx.Node].role == core.PreCandidate {
		n.tellCampaignFailed(fx.Node, core.PreCandidate)
		n.elections.nodes[fx.Node].motive = n.whyCampaigning(fx.Node, 0)
		n.beginCampaign(fx.Node)
	}
}

func (n *Narrator) onNodeDown(id core.NodeID) {
	if c := n.elections.nodes[id]; c.role == core.Leader {
		n.story.leaders = n.endSpan(n.story.leaders, c.span)
	}
	n.elections.nodes[id], n.recheck = electionNode{}, true
	n.losses.missed[id] = 0
}

func (n *Narrator) beginCampaign(id core.NodeID) {
	c := &n.elections.nodes[id]
	c.began, c.canvass = n.cluster.Events(), canvass{}
}

func lacksRule(node *core.Node, r core.Rule) bool { return node.Options().Without.Has(r) }

// whyCampaigning says why a node starts to campaign in the current event. orderedBy is the result of senderOfOrder.
func (n *Narrator) whyCampaigning(id, orderedBy core.NodeID) string {
	old := n.node(n.elections.leader)
	switch {
	case orderedBy != 0:
		return say.Fill("{leader} handed over to it", orderedBy)
	case old == nil || old.ID() == id || !n.hadEffect(core.KindTimerFired):
		return ""
	case !n.cluster.IsSound(): // A term may have had several leaders, and the node may have followed another one.
		return ""
	}
	var reasons []string
	if n.losses.missed[id].Has(old.ID()) {
		reasons = append(reasons, say.Fill("messages from {leader} were lost", old.ID()))
	}
	switch {
	case !old.Up():
		reasons = append(reasons, say.Fill("{node} was down", old.ID()))
	case old.Paused():
		reasons = append(reasons, say.Fill("{node} was frozen", old.ID()))
	case old.Stuck():
		reasons = append(reasons, say.Fill("{node}’s disk hung", old.ID()))
	case !old.IsLeader(), reasons == nil:
		return ""
	}
	return say.Fill("it timed out, because {reason}", say.Join("{clause} and {next}", reasons...))
}

func (n *Narrator) tellElectionWon(id core.NodeID) {
	s := &n.elections
	c := &s.nodes[id]
	var others, voters nodeset.Set
	for _, node := range n.cluster.Nodes() {
		switch state := node.State(); {
		case node.ID() == id:
		case node.IsLeader() && state.Term <= c.term:
			others = others.With(node.ID())
		case state.Term == c.term && state.Vote == id && n.winningVotes(id).Has(node.ID()):
			voters = voters.With(node.ID())
		}
	}
	cause := c.motive
	switch {
	case s.leader == 0:
		cause = say.Text("the first leader")
	case others != 0:
		cause = fillFor(others, "{node} still thinks that it leads", "{nodes} still think that they lead")
	case cause == "" && voters != 0 && n.cluster.IsSound(): // Otherwise its voters may have voted again since.
		cause = say.Fill("{voters} voted for it", listOf(voters))
	case cause == "" && membership.VotersOf(n.node(id).Membership()).WithoutMajority(nodeset.Of(id)) == 0:
		cause = say.Text("its own vote is a majority")
	}
	item := Item{Text: say.Fill("{node} won term {term}", id, c.term), Term: c.term, Cause: cause}
	s.wins++
	if s.wins <= winsMax {
		n.closeFolds()
		n.tellVotesForStranger(id, voters)
		n.tell(item.as(KindPlain))
	} else {
		f := n.addToFold(foldKey{subject: "won"}, id)
		if f.count > 1 {
			item = Item{
				Text:  say.Fill("{nodes} won {count} more elections", listOf(f.nodes), f.count),
				Cause: say.Fill("the last: {event}", item.Text),
			}
		}
		n.tellFold(f, item.as(KindPlain))
	}
	s.leader = id
	c.span, c.toldVoteless = n.story.leaders.len(), false
	c.order, c.withheld = campaignOrder{}, 0
	n.story.leaders = n.beginSpan(n.story.leaders, Span{Node: id, Term: c.term})
}

// tellVotesForStranger adds an item if some voters helped to elect a node that is not in their configuration.
func (n *Narrator) tellVotesForStranger(winner core.NodeID, voters nodeset.Set) {
	var unaware nodeset.Set
	for id := range voters.All() {
		if m := n.node(id).Membership(); len(m.Voters) > 0 && !membership.IsMember(m, winner) {
			unaware = unaware.With(id)
		}
	}
	if unaware != 0 {
		n.tell(Item{
			Text:  say.Fill("{nodes} voted for an unknown node, {candidate}", listOf(unaware), winner),
			Cause: "the library doesn’t check that a candidate is in the voter’s configuration",
		})
	}
}

func (n *Narrator) tellSteppedDown(id core.NodeID, term core.Term, after core.State) {
	cause := n.whySteppedDown(id, term, after, false)
	d, delivered := n.event.(core.Deliver)
	heardOfLaterTerm := delivered && after.Term > term && d.Msg.From != id
	if heardOfLaterTerm && n.elections.wins >= winsMax {
		f := n.addToFold(foldKey{subject: "deposed"}, d.Msg.From)
		item := Item{Text: say.Fill("{nodes} stepped down", id), Cause: cause}
		if f.count > 1 {
			item.Text = say.Fill("Leaders stepped down {count} more times", f.count)
			item.Cause = say.Fill("they heard of later terms from {nodes}", listOf(f.nodes))
		}
		n.tellFold(f, item.as(KindPlain))
		return
	}
	f := n.addToFold(foldKey{subject: "stepped down", detail: cause}, id)
	item := Item{Text: say.Fill("{nodes} stepped down", listOf(f.nodes)), Cause: cause}
	if f.count > f.nodes.Len() {
		item.Text = say.Fill("{nodes} stepped down {count} times", listOf(f.nodes), f.count)
	}
	if f.nodes.Len() > 1 {
		item.Cause = n.whySteppedDown(id, term, after, true)
	}
	n.tellFold(f, item.as(KindPlain))
}

// whySteppedDown says why a leader steps down. If several is true, it words the reason for an item about several
// leaders.
func (n *Narrator) whySteppedDown(id core.NodeID, term core.Term, after core.State, several bool) string {
	d, delivered := n.event.(core.Deliver)
	switch node := n.node(id); {
	case after.Term > term && delivered && d.Msg.From != id:
		return say.Fill(pick(several, "each heard of term {term} from {sender}", "it heard of term {term} from {sender}"), after.Term, d.Msg.From)
	case after.Term > term || !node.Up():
		return ""
	case n.hadEffect(core.KindMembershipChanged) && !membership.IsVoter(node.Membership(), id):
		return pick(several, "each is no longer a voter (StepDownOnRemoval)", "it is no longer a voter (StepDownOnRemoval)")
	case !delivered && node.Options().CheckQuorum:
		return pick(several, "each hadn’t heard from a majority (CheckQuorum)", "it hadn’t heard from a majority (CheckQuorum)")
	}
	return ""
}

// tellElectionLost handles a candidate whose election has ended without a win.
func (n *Narrator) tellElectionLost(id core.NodeID) {
	s := &n.elections
	c := &s.nodes[id]
	why := n.decisiveSetbacks(id)
	switch winner := s.votes.Winner(c.term); {
	case !why.isEmpty() && why[voteTaken] == 0:
		n.tellCampaignFailed(id, core.Candidate)
	case s.split.Last == id:
		f := n.addToFold(foldKey{subject: "split"}, 0)
		f.nodes |= nodeset.Of(s.split.Rivals...)
		// Translators: follows "The votes were split".
		item := Item{Text: say.Fill("The votes of term {term} were split", c.term), Term: c.term, Cause: say.Fill("between {candidates}", listOf(f.nodes))}
		if f.count > 1 {
			item.Text, item.Term = say.Fill("The votes were split {count} times", f.count), 0
		}
		n.tellFold(f, item.as(KindSplitVote))
	case winner != 0 && s.wins <= winsMax:
		f := n.addToFold(foldKey{subject: "beaten", detail: fmt.Sprint(c.term)}, id)
		// Translators: to lose the election of that term.
		text := say.Fill("{nodes} lost term {term}", listOf(f.nodes), c.term)
		item := Item{Text: text, Term: c.term}
		if !f.nodes.Has(winner) { // A winner that has lost its disk may campaign in the same term again.
			item.Cause = say.Fill("{winner} won it", winner) // Translators: "it" is the election.
		}
		n.tellFold(f, item.as(KindPlain))
	case !votes.HasCandidate(n.cluster, c.term): // A remaining candidate may still win, or will report the split.
		n.tellCampaignFailed(id, core.Candidate)
	}
}

// tellCampaignFailed tells that a node's campaign is over. role is core.Candidate for an election, and core.PreCandidate for a
// pre-vote.
func (n *Narrator) tellCampaignFailed(id core.NodeID, role core.Role) {
	c := &n.elections.nodes[id]
	why := n.decisiveSetbacks(id)
	f := n.addToFold(foldKey{subject: "campaign", role: role, setbacks: why.kinds()}, id)
	for i := range why {
		f.setbacks[i] |= why[i]
	}
	item := Item{Cause: f.setbacks.describe(f.nodes)}
	switch {
	case f.count > 1:
		item.Text = say.Fill(pick(role == core.Candidate, "{nodes} lost {count} elections", "{nodes} lost {count} pre-votes"), listOf(f.nodes), f.count)
	case role == core.Candidate:
		item.Text, item.Term = say.Fill("{nodes} lost term {term}", id, c.term), c.term
	default:
		item.Text = say.Fill("{node} lost a pre-vote", id)
	}
	n.tellFold(f, item.as(KindPlain))
}
