package narration

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// Phrase is a sentence template with its values. It says what some nodes did, or why, but doesn't name them yet.
type Phrase struct {
	one, many  say.Text // the templates for a single node and for several; many is "" if one serves both
	values     []any    // must be comparable
	namesNodes bool     // the list of nodes comes before the values
	text       string   // the complete text, if there is no template
}

// NewPhrase returns a phrase whose first value is the list of nodes. one is for a single node, and many for several.
func NewPhrase(one, many say.Text, values ...any) *Phrase {
	return &Phrase{one: one, many: many, values: values, namesNodes: true}
}

// Say fills in the phrase. count is the number of nodes, and nodes lists their names.
func (p *Phrase) Say(count int, nodes say.Text) say.Text {
	one, many := p.one, p.many
	switch {
	case one == "":
		return p.text
	case many == "":
		return say.Fill(one, p.values...)
	case p.namesNodes:
		return say.Count(count, one, many, append([]any{nodes}, p.values...)...)
	}
	return say.Count(count, one, many, p.values...)
}

// equals compares templates and values. A Finished phrase has only its text to compare.
func (p *Phrase) equals(o *Phrase) bool {
	return p.one == o.one && p.text == o.text && slices.Equal(p.values, o.values)
}

// Title returns the title of a decision's card, which gives the outcome, such as "S2 votes for S1".
func Title(d *view.Decision) say.Text { return PhraseOf(d).Say(1, d.Node.String()) }

// PhraseOf returns the phrase for a decision's outcome. It is used for the card, and for a challenge's list of moves,
// which names all nodes that decided alike in one line.
func PhraseOf(d *view.Decision) *Phrase {
	decider := d.Decider()
	switch {
	case d.Ignored:
		return NewPhrase("{nodes} ignores {sender}’s message", "{nodes} ignore {sender}’s message", d.Peer)
	case decider.Kind == view.CheckTerm && d.Outcome == view.Failed:
		return NewPhrase("{nodes} rejects {sender}’s message", "{nodes} reject {sender}’s message", d.Peer)
	case decider.Kind == view.CheckMatched:
		// The node can't know whether its own entry is the one that the leader committed.
		return commitPhrase(view.Passed, d.Committed)
	case decider.Kind == view.CheckLeaderCommit:
		return LearnsCommit(d.Committed)
	}
	switch d.Kind {
	case view.DecideVote, view.DecidePreVote:
		return votePhrase(d.Kind == view.DecidePreVote, d.Outcome == view.Passed, d.Peer)
	case view.DecideElection, view.DecidePreElection:
		return electionPhrase(d)
	case view.DecideAppend:
		return appendPhrase(d)
	case view.DecideCommit:
		return commitPhrase(d.Outcome, d.Index)
	case view.DecideApply:
		return NewPhrase("{nodes} skips the entry at index {index}", "{nodes} skip the entry at index {index}", d.Index)
	case view.DecideRead, view.DecideProposal, view.DecideChange:
		return requestPhrase(d)
	case view.DecideSendSnapshot, view.DecideInstallSnapshot:
		return snapshotPhrase(d)
	}
	return rolePhrase(d)
}

// The following phrases are exported because callers also need them for events without a decision.

// LearnsCommit says that a follower's commit index has advanced.
func LearnsCommit(index core.Index) *Phrase {
	return NewPhrase("{nodes} learns that index {index} is committed", "{nodes} learn that index {index} is committed", index)
}

// StepsDown says that a leader has become a follower.
func StepsDown() *Phrase { return NewPhrase("{nodes} steps down", "{nodes} step down") }

// Follows says who a node's leader is.
func Follows(leader core.NodeID) *Phrase {
	return NewPhrase("{nodes} follows {leader}", "{nodes} follow {leader}", leader)
}

// EntersTerm says that a node's term has advanced.
func EntersTerm(term core.Term) *Phrase {
	return NewPhrase("{nodes} enters term {term}", "{nodes} enter term {term}", term)
}

func votePhrase(isPre, grants bool, candidate core.NodeID) *Phrase {
	switch {
	case isPre && grants:
		return NewPhrase("{nodes} would vote for {candidate}", "{nodes} would vote for {candidate}", candidate)
	case isPre:
		return NewPhrase("{nodes} wouldn’t vote for {candidate}", "{nodes} wouldn’t vote for {candidate}", candidate)
	case grants:
		return NewPhrase("{nodes} votes for {candidate}", "{nodes} vote for {candidate}", candidate)
	}
	return NewPhrase("{nodes} refuses to vote for {candidate}", "{nodes} refuse to vote for {candidate}", candidate)
}

func electionPhrase(d *view.Decision) *Phrase {
	switch isPre := d.Kind == view.DecidePreElection; {
	case isPre && d.Outcome == view.Passed:
		return NewPhrase("{nodes} may campaign", "{nodes} may campaign")
	case isPre && d.Outcome == view.Failed:
		return NewPhrase("{nodes} loses the pre-vote", "{nodes} lose the pre-vote")
	case isPre:
		return NewPhrase("{nodes} can’t campaign yet", "{nodes} can’t campaign yet")
	case d.Outcome == view.Passed:
		return NewPhrase("{nodes} wins term {term}", "{nodes} win term {term}", d.Term)
	case d.Outcome == view.Failed:
		return NewPhrase("{nodes} loses term {term}", "{nodes} lose term {term}", d.Term)
	}
	return NewPhrase("{nodes} hasn’t won term {term} yet", "{nodes} haven’t won term {term} yet", d.Term)
}

func entries(n int) say.Text { return say.Count(n, "{n} entry", "{n} entries") }

// appends says that a follower has accepted a number of entries.
func appends(n int) *Phrase {
	return NewPhrase("{nodes} appends {entries}", "{nodes} append {entries}", entries(n))
}

func appendPhrase(d *view.Decision) *Phrase {
	switch {
	case d.Decider().Kind == view.CheckUncommitted: // The follower only replies with its own commit index.
		return NewPhrase("{nodes} ignores {sender}’s append request", "{nodes} ignore {sender}’s append request", d.Peer)
	case d.Outcome == view.Failed:
		return NewPhrase("{nodes} refuses {sender}’s append request", "{nodes} refuse {sender}’s append request", d.Peer)
	case d.Deleted > 0 && d.Appended > 0:
		return NewPhrase("{nodes} deletes {entries} and appends {count}", "{nodes} delete {entries} and append {count}", entries(d.Deleted), d.Appended)
	case d.Deleted > 0:
		return NewPhrase("{nodes} deletes {entries}", "{nodes} delete {entries}", entries(d.Deleted))
	case d.Appended > 0:
		return appends(d.Appended)
	}
	return NewPhrase("{nodes} accepts, and keeps its log", "{nodes} accept, and keep their logs")
}

func commitPhrase(outcome view.Verdict, index core.Index) *Phrase {
	switch outcome {
	case view.Passed:
		return NewPhrase("{nodes} commits index {index}", "{nodes} commit index {index}", index)
	case view.Failed:
		return NewPhrase("{nodes} doesn’t commit index {index}", "{nodes} don’t commit index {index}", index)
	}
	return NewPhrase("{nodes} can’t commit index {index} yet", "{nodes} can’t commit index {index} yet", index)
}

func requestPhrase(d *view.Decision) *Phrase {
	switch agrees := d.Outcome == view.Passed; {
	case d.Kind == view.DecideRead && agrees:
		return NewPhrase("{nodes} may serve the read", "{nodes} may serve the read")
	case d.Kind == view.DecideRead:
		return NewPhrase("{nodes} can’t serve the read yet", "{nodes} can’t serve the read yet")
	case d.Kind == view.DecideChange && agrees:
		return NewPhrase("{nodes} starts the membership change", "{nodes} start the membership change")
	case d.Kind == view.DecideChange:
		return NewPhrase("{nodes} refuses the membership change", "{nodes} refuse the membership change")
	case d.Message != nil: // The request was forwarded, so the client isn't told.
		return NewPhrase("{nodes} drops the forwarded request", "{nodes} drop the forwarded request")
	}
	return NewPhrase("{nodes} refuses the request", "{nodes} refuse the request")
}

func snapshotPhrase(d *view.Decision) *Phrase {
	switch {
	case d.Kind == view.DecideSendSnapshot:
		return NewPhrase("{nodes} sends {follower} its snapshot", "{nodes} send {follower} their snapshots", d.Peer)
	case d.Outcome == view.Passed:
		return NewPhrase("{nodes} accepts {sender}’s snapshot", "{nodes} accept {sender}’s snapshot", d.Peer)
	case d.Committed > 0:
		return LearnsCommit(d.Committed)
	}
	return NewPhrase("{nodes} ignores {sender}’s snapshot", "{nodes} ignore {sender}’s snapshot", d.Peer)
}

// rolePhrase is for the decisions about who leads and who follows.
func rolePhrase(d *view.Decision) *Phrase {
	switch {
	case d.Kind == view.DecideHeartbeat:
		return Follows(d.Peer)
	case d.Kind == view.DecideTakeOver:
		return NewPhrase("{nodes} ignores the order to take over", "{nodes} ignore the order to take over")
	case d.Kind == view.DecideQuorum && d.Outcome == view.Passed:
		return NewPhrase("{nodes} stays the leader", "{nodes} stay leaders")
	case d.Role == core.Leader:
		return StepsDown()
	case d.Role == core.Follower:
		return EntersTerm(d.Term)
	}
	return NewPhrase("{nodes} stops campaigning", "{nodes} stop campaigning")
}
