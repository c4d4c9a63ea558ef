package narration

import (
	"bytes"
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/fsm"
	"glassraft/wasm/narration/stop"
)

// headline returns the headline for a group of acts, which must all have the same phrase.
func (t *teller) headline(group []*act) say.Text {
	nodes := nodesOf(group)
	text := t.phrase(group[0]).Say(len(nodes), t.subject(nodes))
	if slices.ContainsFunc(group, func(a *act) bool { return !a.Again || t.rivalsOf(a) != nil }) {
		return text
	}
	// Translators: {event} is a headline, such as "S2 times out and asks for votes".
	return say.Fill("{event} again", text)
}

// extend appends a clause about another group to a headline.
func (t *teller) extend(headline say.Text, group []*act) say.Text {
	nodes := nodesOf(group)
	return say.Fill("{first}; {second}", headline, t.phrase(group[0]).Say(len(nodes), names(nodes)))
}

// fixed returns a phrase that has a single template, to which Say adds no list of nodes.
func fixed(template say.Text, values ...any) *Phrase { return &Phrase{one: template, values: values} }

// Finished returns a phrase whose text is already complete.
func Finished(text string) *Phrase { return &Phrase{text: text} }

// phrase returns the phrase for an act's headline. It must work without the act's cause, which is set only for some
// acts.
func (t *teller) phrase(a *act) *Phrase {
	for _, describe := range [...]func(*act) *Phrase{t.electionPhrase, t.logPhrase, t.requestPhrase} {
		if phrase := describe(a); phrase != nil {
			return phrase
		}
	}
	if a.Item == nil {
		return t.handlingPhrase(a)
	}
	// The story names the violated property, Monotonic Term, which would wrongly suggest that a term decreased.
	if a.Item.VoteChanged {
		return fixed("A node has changed its vote")
	}
	return Finished(cmp.Or(t.ownCrashOrRestart(a), a.Item.Last.Text, a.Item.Text))
}

// handlingPhrase describes an event that has a stop only because the user caused it.
func (t *teller) handlingPhrase(a *act) *Phrase {
	switch mark := t.history.Mark(a.Event); {
	case mark.Lost:
		return fixed("{sender}’s message doesn’t reach {node}", a.Peer, mark.To)
	case a.Kind == stop.GetsDuplicate:
		return fixed("{node} gets the duplicate of {sender}’s message", a.Node, a.Peer)
	case isLateAppend(a.decision) && t.isSound(): // The node compares only indexes and terms.
		return fixed("{node} ignores the late append: it has these entries already", a.Node)
	case a.decision != nil && a.decision.Node == a.Node:
		return PhraseOf(a.decision)
	case a.Node == 0:
		return fixed("The nodes stay as they are")
	case a.Peer != 0 && a.Peer != a.Node:
		return fixed("{node} receives {sender}’s message", a.Node, a.Peer)
	}
	return fixed("{node} carries on", a.Node)
}

// isLateAppend reports whether a decision, which may be nil, is about a MsgApp whose entries the node already has.
func isLateAppend(d *view.Decision) bool {
	if d == nil || d.Kind != view.DecideAppend || d.Message.Entries == 0 {
		return false
	}
	if c := d.Decider(); c.Kind == view.CheckUncommitted {
		return d.Message.Index+core.Index(d.Message.Entries) <= c.Right.Index
	}
	return d.Outcome == view.Passed && d.Appended+d.Deleted == 0
}

// ownCrashOrRestart returns a headline for just this stop's crash or restart, if the story has merged it with those of
// earlier stops into one item. For any other act, it returns "".
func (t *teller) ownCrashOrRestart(a *act) say.Text {
	beganEarlier := t.stop.Previous != nil && a.Item.Event <= t.history.Depth(t.stop.Previous.Event)
	if a.Kind != stop.Action || a.count > 1 || !beganEarlier {
		return ""
	}
	switch t.history.Mark(a.Event).Kind {
	case core.KindCrash:
		return say.Fill("{nodes} crashed", a.Node)
	case core.KindRestart:
		return say.Fill("{nodes} restarted", a.Node)
	}
	return ""
}

func (t *teller) electionPhrase(a *act) *Phrase {
	switch a.Kind {
	case stop.Begins:
		return Finished(say.Count(len(t.frame.Nodes), "{n} node starts", "{n} nodes start"))
	case stop.Campaigns:
		if kind := t.history.Mark(a.Event).Kind; kind != core.KindTick && kind != core.KindCampaign {
			return NewPhrase("{nodes} asks for votes in term {term}", "{nodes} ask for votes in term {term}", a.Term)
		}
		return NewPhrase("{nodes} times out and asks for votes", "{nodes} time out and ask for votes")
	case stop.AsksForPreVotes:
		return NewPhrase("{nodes} times out and asks for pre-votes", "{nodes} time out and ask for pre-votes")
	case stop.Votes, stop.VotesLate:
		return votePhrase(false, true, a.Peer)
	case stop.RefusesVote, stop.RefusesSecondVote, stop.RefusesLate, stop.RefusesPreVote:
		return votePhrase(a.Kind == stop.RefusesPreVote, false, a.Peer)
	case stop.IgnoresCandidate:
		if t.history.Mark(a.Event).MsgType == raftpb.MsgPreVote {
			return NewPhrase("{nodes} ignores {candidate}’s request for a pre-vote", "{nodes} ignore {candidate}’s request for a pre-vote", a.Peer)
		}
		return NewPhrase("{nodes} ignores {candidate}’s request for a vote", "{nodes} ignore {candidate}’s request for a vote", a.Peer)
	case stop.PreVotes:
		return votePhrase(true, true, a.Peer)
	case stop.Wins:
		return NewPhrase("{nodes} wins term {term}", "{nodes} win term {term}", a.Term)
	case stop.HearsTooLate:
		return fixed("{voter}’s answer reaches {candidate} too late", a.Peer, a.Node)
	case stop.Loses:
		return NewPhrase("{nodes} gives up", "{nodes} give up")
	case stop.Yields:
		return NewPhrase("{nodes} gives up and follows {leader}", "{nodes} give up and follow {leader}", a.Peer)
	case stop.LacksVotes, stop.Split:
		if a.Kind == stop.Split || t.rivalsOf(a) != nil {
			return fixed("The votes are split")
		}
		return NewPhrase("{nodes} falls short of a majority", "{nodes} fall short of a majority")
	case stop.StepsDown:
		return StepsDown()
	case stop.EntersTerm:
		return EntersTerm(a.Term)
	case stop.Ignores, stop.IgnoresLate:
		if a.decision != nil {
			return PhraseOf(a.decision)
		}
		return NewPhrase("{nodes} ignores {sender}’s message", "{nodes} ignore {sender}’s message", a.Peer)
	}
	return nil
}

func (t *teller) logPhrase(a *act) *Phrase {
	switch a.Kind {
	case stop.Accepts:
		return NewPhrase("{nodes} receives {entries}", "{nodes} receive {entries}", a.entries())
	case stop.Stores, stop.StoresOwn:
		return NewPhrase("{nodes} stores {entries}", "{nodes} store {entries}", a.entries())
	case stop.Overwrites:
		return NewPhrase("{nodes} overwrites its log from index {index}", "{nodes} overwrite their logs from index {index}", a.First)
	case stop.RefusesAppend:
		return NewPhrase("{nodes} refuses {sender}’s append request", "{nodes} refuse {sender}’s append request", a.Peer)
	case stop.StepsBack:
		if a.moment != nil {
			return fixed("{leader} retries from index {index} for {follower}", a.Node, a.nextIndex(), a.Peer)
		}
		return fixed("{leader} retries earlier in {follower}’s log", a.Node, a.Peer)
	case stop.Commits:
		if a.hasEntryOfKind(view.KindNoOp) && !a.isRefusedChange() {
			return fixed("The new leader, {leader}, commits {entries}", a.Node, a.entries())
		}
		return fixed("{leader} commits {entries}", a.Node, a.entries())
	case stop.WithholdsCommit, stop.LacksCopies:
		return fixed("{leader} doesn’t commit {entries} yet", a.Node, a.entries())
	case stop.LearnsCommit:
		return LearnsCommit(a.Last)
	case stop.Applies, stop.Reconfigures:
		return NewPhrase("{nodes} applies {entries}", "{nodes} apply {entries}", a.entries())
	case stop.LeavesJoint:
		return fixed("{leader} leaves the joint configuration", a.Node)
	case stop.Skips:
		if a.original() != nil {
			return NewPhrase("{nodes} skips the duplicate of {request}", "{nodes} skip the duplicate of {request}", a.lastEntry())
		}
		return NewPhrase("{nodes} skips {entries}", "{nodes} skip {entries}", a.entries())
	case stop.TakesSnapshot:
		return fixed("{node} takes a snapshot", a.Node)
	case stop.Compacts:
		return fixed("{node} compacts its log", a.Node)
	case stop.SendsSnapshot:
		return fixed("{leader} sends {follower} a snapshot", a.Node, a.Peer)
	case stop.GetsSnapshot:
		if a.decision != nil {
			return PhraseOf(a.decision)
		}
		return fixed("{node} receives {leader}’s snapshot", a.Node, a.Peer)
	case stop.Installs:
		return fixed("{node} installs the snapshot", a.Node)
	}
	return nil
}

func (t *teller) requestPhrase(a *act) *Phrase {
	switch a.Kind {
	case stop.Appends:
		if t.hasSent(a) {
			return fixed("{leader} appends and sends {entries}", a.Node, a.entries())
		}
		return fixed("{leader} appends {entries}", a.Node, a.entries())
	case stop.Forwards:
		if a.Key != "" {
			return fixed("{node} asks {leader} before it reads {key}", a.Node, a.Peer, userText(a.Key))
		}
		return fixed("{node} forwards a request to {leader}", a.Node, a.Peer)
	case stop.DropsRequest:
		return fixed("{node} drops a client’s request", a.Node)
	case stop.StartsRead:
		return fixed("{leader} gets a read of {key}", a.Node, userText(a.Key))
	case stop.ConfirmsLeader:
		return NewPhrase("{nodes} answers {leader}’s heartbeat", "{nodes} answer {leader}’s heartbeat", a.Peer)
	case stop.ConfirmsRead:
		return fixed("{leader} confirms the read", a.Node)
	case stop.AnswersRead:
		return t.readPhrase(a)
	case stop.Answers:
		switch {
		case a.count > 1:
			return fixed("{node} answers {requests}", a.Node, t.requests(a))
		case t.isSkipped(a) && t.find(stop.Skips, a.Node).original() != nil:
			return fixed("{node} skips the duplicate of {request} and answers", a.Node, a.lastEntry())
		case t.isSkipped(a):
			return fixed("{node} skips {request} and answers", a.Node, a.lastEntry())
		}
		return fixed("{node} applies {request} and answers", a.Node, a.lastEntry())
	case stop.ReportsFailure:
		if a.count > 1 {
			return fixed("{node} reports that {requests} failed", a.Node, t.requests(a))
		}
		return fixed("{node} tells the client that {request} failed", a.Node, t.lastRequest(a))
	case stop.Stuck:
		isReplyStuck := func(c *stop.Change) bool { return c.Kind == a.Kind && c.Node == a.Node && c.Item.Last.ReplyStuck }
		if a.count > 1 && slices.ContainsFunc(t.stop.Changes(), isReplyStuck) {
			return fixed("The replies to {count} requests are stuck at {node}", a.count, a.Node)
		}
		if a.count > 1 {
			return fixed("{count} requests are stuck at {node}", a.count, a.Node)
		}
	}
	return nil
}

func (t *teller) readPhrase(a *act) *Phrase {
	if a.count > 1 {
		return fixed("{node} answers {count} reads", a.Node, a.count)
	}
	if m := t.moments[a.Event]; m != nil {
		for _, fx := range m.Effects {
			done, _ := fx.(core.RequestDone)
			if answer := done.Result.Response; done.Handle == a.Request && answer.Status == fsm.StatusValue {
				return fixed("{node} answers the read: {key}={value}", a.Node, userText(a.Key), userText(answer.Value))
			}
		}
		return fixed("{node} answers the read: {key} has no value", a.Node, userText(a.Key))
	}
	return fixed("{node} answers the read of {key}", a.Node, userText(a.Key))
}

// isSkipped reports whether the state machine skipped the request that an act answers.
func (t *teller) isSkipped(a *act) bool {
	skip := t.find(stop.Skips, a.Node)
	return skip != nil && skip.Last == a.Last
}

// original returns the change that applied a skipped request at an earlier index, or nil. Not every skipped request is
// a duplicate: a client session also skips one that arrives after a higher sequence number, or that reuses a number.
func (a *act) original() *stop.Change {
	if a.IsRefused {
		return nil
	}
	return a.Earlier(func(o *stop.Change) bool {
		return o.Kind == stop.Applies && o.Last < a.Last && bytes.Equal(o.Entry.GetData(), a.Entry.GetData())
	})
}

// hasSent reports whether the last entry of an act is on its way to a follower.
func (t *teller) hasSent(a *act) bool {
	return slices.ContainsFunc(t.frame.Messages, func(m view.Message) bool { return m.From == a.Node && carries(&m, a.Last) })
}

// nextIndex returns the follower's Next after a StepsBack act.
func (a *act) nextIndex() core.Index {
	return ProgressOf(&a.moment.After.Nodes[a.Node-1], a.Peer).Next
}
