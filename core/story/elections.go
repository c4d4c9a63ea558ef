package story

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/votes"
	"glassraft/core/say"
)

// electionState tracks campaigns and leaders.
type electionState struct {
	nodes  [core.NodesMax + 1]contender
	votes  votes.Tracker
	split  votes.Split // the split vote that the current event completes
	leader core.NodeID // the node that won last; 0 before the first leader
	wins   int         // the number of elections won since the last action or request
}

// contender is what the story knows about a node's role.
type contender struct {
	_    incomparable
	role core.Role
	term core.Term
	span int // for a leader: the index of its span
	// voteless reports that the story has told that this leader is no voter.
	voteless bool

	// These describe a campaign, as things stood when it began.
	began    int // the event
	motive   string
	obstacle obstacle
	share    string   // for noMajority: "only 2 of 5"
	toldLoss obstacle // the obstacle of the previous campaign, if the story told its loss
}

// obstacle is the reason why a campaign can't succeed.
type obstacle uint8

const (
	noObstacle obstacle = iota
	noMajority
	oldLog
	leaderAlive
	shortLog // like oldLog, if voters lack core.RuleLastTermFirst
)

// winsMax is the number of elections in a row that are turning points. If leaders keep changing although nobody does
// anything, the later ones are repetitions.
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
	case c.role == core.PreCandidate && after.Role == core.Follower && c.obstacle != noObstacle:
		n.tellCampaignFailed(id, "pre-vote")
	}
	// A campaign keeps its motive through the pre-vote. Each timeout has a motive of its own.
	isPrompted := n.event.Kind() == core.KindCampaign || n.had(core.KindTimerFired) || orderedBy != 0
	if c.role == core.Follower || c.role == core.Leader || isPrompted {
		c.motive = ""
		if after.Role != core.Follower {
			c.motive = n.whyCampaigning(id, orderedBy)
		}
	}
	c.role, c.term = after.Role, after.Term
	switch after.Role {
	case core.Leader:
		n.tellElectionWon(id)
	case core.Candidate, core.PreCandidate:
		n.tellLateOrder(id, orderedBy)
		n.beginCampaign(id, orderedBy != 0)
	}
}

// onTimerFired notices a pre-candidate that starts again, which doesn't change its state.
func (n *Narrator) onTimerFired(fx core.TimerFired) {
	if fx.Election && n.elections.nodes[fx.Node].role == core.PreCandidate {
		n.tellCampaignFailed(fx.Node, "pre-vote")
		n.elections.nodes[fx.Node].motive = n.whyCampaigning(fx.Node, 0)
		n.beginCampaign(fx.Node, false)
	}
}

func (n *Narrator) onNodeDown(id core.NodeID) {
	if c := n.elections.nodes[id]; c.role == core.Leader {
		n.story.leaders = n.endSpan(n.story.leaders, c.span)
	}
	n.elections.nodes[id], n.recheck = contender{}, true
}

// beginCampaign records what stands in the way of a campaign.
func (n *Narrator) beginCampaign(id core.NodeID, isHandOver bool) {
	c, node := &n.elections.nodes[id], n.node(id)
	c.began, c.obstacle, c.share = n.cluster.Events(), noObstacle, ""
	if !node.Up() {
		return
	}
	r := n.reachOf(node, c.role == core.Candidate)
	if !r.elects(node, r.able) {
		c.obstacle, c.share = noMajority, pick(r.cutOff|r.lossy == 0, r.shortage(), r.share())
		return
	}
	var ahead, loyal nodeSet
	own := lastEntry(node)
	for _, peer := range r.able.without(id).ids() {
		voter := n.node(peer)
		if refusesLog(voter, own) {
			ahead = ahead.with(peer)
		}
		if leader := n.node(voter.State().Leader); voter.Options().CheckQuorum && leader != nil && leader.IsLeader() &&
			!leader.Frozen() && !n.isBlocked(leader.ID(), peer) && !n.isBlocked(peer, leader.ID()) {
			loyal = loyal.with(peer)
		}
	}
	switch {
	case !r.elects(node, r.able&^loyal) && !isHandOver:
		c.obstacle = leaderAlive // such voters don't even compare the logs
	case !r.elects(node, r.able&^ahead):
		c.obstacle = oldLog
		if slices.ContainsFunc(ahead.ids(), func(id core.NodeID) bool { return lacks(n.node(id), core.RuleLastTermFirst) }) {
			c.obstacle = shortLog
		}
	}
}

// refusesLog reports whether a voter refuses a candidate whose log ends with this entry.
func refusesLog(voter *core.Node, candidate core.LogID) bool {
	last := lastEntry(voter)
	switch {
	case lacks(voter, core.RuleVoteLogCheck):
		return false
	case lacks(voter, core.RuleLastTermFirst), last.Term == candidate.Term:
		return last.Index > candidate.Index
	}
	return last.Term > candidate.Term
}

func lacks(node *core.Node, r core.Rule) bool { return node.Options().Without.Has(r) }

// lastEntry returns the last entry in the log of a node.
func lastEntry(node *core.Node) core.LogID {
	if unsaved := node.Unsaved(); len(unsaved) > 0 {
		return entryID(unsaved[len(unsaved)-1])
	}
	_, last := node.Disk().LogState()
	return last
}

// whyCampaigning says why a node starts to campaign in the current event. orderedBy is the result of senderOfOrder.
func (n *Narrator) whyCampaigning(id, orderedBy core.NodeID) string {
	old := n.node(n.elections.leader)
	switch {
	case orderedBy != 0:
		return say.Fill("{leader} handed over to it", orderedBy)
	case old == nil || old.ID() == id || !n.had(core.KindTimerFired):
		return ""
	case !old.Up():
		return say.Fill("it timed out, because {leader} was down", old.ID())
	case old.Paused():
		return say.Fill("it timed out, because {leader} was paused", old.ID())
	case old.Stuck():
		return say.Fill("it timed out, because {leader} was stuck", old.ID())
	case old.IsLeader() && n.isBlocked(old.ID(), id):
		return say.Fill("it timed out, because {leader} couldn’t reach it", old.ID())
	}
	return ""
}

func (n *Narrator) tellElectionWon(id core.NodeID) {
	s := &n.elections
	c := &s.nodes[id]
	var others, voters nodeSet
	for _, node := range n.cluster.Nodes() {
		switch state := node.State(); {
		case node.ID() == id:
		case node.IsLeader():
			others = others.with(node.ID())
		case state.Term == c.term && state.Vote == id:
			voters = voters.with(node.ID())
		}
	}
	cause := c.motive
	switch {
	case s.leader == 0:
		cause = say.Text("the first leader")
	case others != 0:
		cause = others.choose("{node} still thinks that it leads", "{nodes} still think that they lead")
	case cause == "" && voters != 0:
		cause = say.Fill("{voters} voted for it", voters)
	case cause == "" && shortList(n.node(id).Membership(), nodeSet(0).with(id)) == nil:
		cause = say.Text("its own vote is a majority")
	}
	item := Item{Text: say.Fill("{node} won term {term}", id, c.term), Term: c.term, Cause: cause}
	if s.wins++; s.wins <= winsMax {
		n.closeFolds()
		n.tell(item)
	} else {
		f := n.repeat(foldKey{subject: "won"}, id)
		if f.count > 1 {
			item = Item{Text: say.Fill("{nodes} won {count} more elections", f.nodes, f.count), Cause: say.Fill("the last: {event}", item.Text)}
		}
		n.retell(f, item)
	}
	c.span, c.toldLoss, c.voteless, s.leader = n.story.leaders.len(), noObstacle, false, id
	n.story.leaders = n.beginSpan(n.story.leaders, Span{Node: id, Term: c.term})
}

func (n *Narrator) tellSteppedDown(id core.NodeID, term core.Term, after core.State) {
	cause := n.whySteppedDown(id, term, after, false)
	if d, delivered := n.event.(core.Deliver); n.elections.wins >= winsMax && delivered && after.Term > term && d.Msg.From != id {
		f := n.repeat(foldKey{subject: "deposed"}, d.Msg.From)
		item := Item{Text: say.Fill("{nodes} stepped down", id), Cause: cause}
		if f.count > 1 {
			item.Text, item.Cause = say.Fill("Leaders stepped down {count} more times", f.count), say.Fill("they heard of later terms from {nodes}", f.nodes)
		}
		n.retell(f, item)
		return
	}
	f := n.repeat(foldKey{subject: "stepped down", detail: cause}, id)
	item := Item{Text: say.Fill("{nodes} stepped down", f.nodes), Cause: cause}
	if f.count > f.nodes.len() {
		item.Text = say.Fill("{nodes} stepped down {count} times", f.nodes, f.count)
	}
	if f.nodes.len() > 1 {
		item.Cause = n.whySteppedDown(id, term, after, true)
	}
	n.retell(f, item)
}

// whySteppedDown says why a leader steps down. If several is true, the same holds for other leaders.
func (n *Narrator) whySteppedDown(id core.NodeID, term core.Term, after core.State, several bool) string {
	d, delivered := n.event.(core.Deliver)
	switch node := n.node(id); {
	case after.Term > term && delivered && d.Msg.From != id:
		return say.Fill(pick(several, "each heard of term {term} from {sender}", "it heard of term {term} from {sender}"), after.Term, d.Msg.From)
	case after.Term > term || !node.Up():
		return ""
	case n.had(core.KindMembershipChanged) && !isVoter(node.Membership(), id):
		return pick(several, "each is no longer a voter", "it is no longer a voter")
	case !delivered && node.Options().CheckQuorum:
		return pick(several, "each hadn’t heard from a majority (CheckQuorum)", "it hadn’t heard from a majority (CheckQuorum)")
	}
	return ""
}

func (n *Narrator) tellElectionLost(id core.NodeID) {
	s := &n.elections
	c := &s.nodes[id]
	switch winner := s.votes.Winner(c.term); {
	case c.obstacle != noObstacle:
		n.tellCampaignFailed(id, "election")
	case s.split.Last == id:
		f := n.repeat(foldKey{subject: "split"}, 0)
		f.nodes |= setOf(s.split.Rivals)
		// Translators: follows "The votes were split".
		item := Item{Text: say.Fill("The votes of term {term} were split", c.term), Term: c.term, Cause: say.Fill("between {candidates}", f.nodes)}
		if f.count > 1 {
			item.Text, item.Term = say.Fill("The votes were split {count} times", f.count), 0
		}
		n.retell(f, item)
	case winner != 0 && s.wins <= winsMax:
		f := n.repeat(foldKey{subject: "beaten", detail: fmt.Sprint(c.term)}, id)
		// Translators: "it" is the election.
		// Translators: to lose the election of that term.
		n.retell(f, Item{Text: say.Fill("{nodes} lost term {term}", f.nodes, c.term), Term: c.term, Cause: say.Fill("{winner} won it", winner)})
	case !votes.HasCandidate(n.cluster, c.term): // otherwise that candidate may still win, or it reports the split
		n.tellCampaignFailed(id, "election")
	}
}

// tellCampaignFailed tells that a node's campaign, an "election" or a "pre-vote", is over.
func (n *Narrator) tellCampaignFailed(id core.NodeID, campaign string) {
	c := &n.elections.nodes[id]
	if c.obstacle != noObstacle && c.obstacle == c.toldLoss && c.began < n.actions.event {
		return // the last of a series; after the action, its cause would read as if it still held
	}
	c.toldLoss = c.obstacle
	f := n.repeat(foldKey{subject: campaign, detail: c.share, node: core.NodeID(c.obstacle)}, id)
	var item Item
	switch {
	case f.count > 1:
		item.Text = say.Fill(pick(campaign == "election", "{nodes} lost {count} elections", "{nodes} lost {count} pre-votes"), f.nodes, f.count)
	case campaign == "election":
		item.Text, item.Term = say.Fill("{nodes} lost term {term}", id, c.term), c.term
	default:
		item.Text = say.Fill("{node} lost a pre-vote", id)
	}
	switch c.obstacle {
	case noMajority:
		// Translators: {share} is, for example, "only 2 of 5", which counts voters.
		item.Cause = say.Fill(pick(f.nodes.len() == 1, "it reached {share}", "each reached {share}"), c.share)
		if f.count == 1 && c.began < n.actions.event {
			item.Cause = say.Fill("when it began, it reached {share}", c.share)
		}
	case oldLog:
		item.Cause = f.nodes.choose("its log was not up to date", "their logs were not up to date")
	case shortLog:
		item.Cause = f.nodes.choose("its log was too short", "their logs were too short")
	case leaderAlive:
		item.Cause = "the others still heard from their leader"
	}
	n.retell(f, item)
}
