package stop

import (
	"iter"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/story"
)

// Change is one thing that has happened, or has failed to. It is immutable.
type Change struct {
	Kind       Kind
	Again      bool        // the node has done this before, and has got nowhere
	IsRefused  bool        // for Skips: the state machine returned an error
	isNonVoter bool        // the node has no vote in its own configuration
	Node       core.NodeID // 0 for what concerns no single node
	Peer       core.NodeID // the sender of the message that caused it, or the receiver of what it sends
	Term       core.Term   // that of the message, or else the node's
	Event      history.EventID

	First, Last core.Index    // the entries that it is about; for a confirmation, Last numbers the read
	Entry       *raftpb.Entry // the one at Last; nil if it isn't at hand
	Hint        core.LogID    // for StepsBack: the follower's last entry that may still match, as its refusal names it

	Request core.HandleID
	Key     string      // of a read
	Read    int         // the leader's number for a read that it starts
	Item    *story.Item // nil unless it comes from the story

	older *Change
}

// Kind says what a Change is. Every kind must have a place in byRank.
type Kind uint8

const (
	Aside Kind = iota // the story's consequence of another change
	IgnoresRule
	EntersTerm
	VotesLate // the election is already over
	RefusesLate
	IgnoresLate // an election has overtaken the message
	StoresOwn   // a leader's own copy
	Handles     // the reader has caused an event that changes nothing worth telling
	LearnsCommit
	Applies
	Skips
	Reconfigures
	ConfirmsLeader // for a read
	Accepts        // the entries are only in memory
	Stores
	Ignores
	RefusesAppend
	GetsSnapshot
	Installs
	Overwrites
	RefusesSecondVote
	PreVotes
	Votes
	IgnoresCandidate // it sends no answer
	RefusesPreVote
	RefusesVote
	GetsDuplicate // of a message that the reader has duplicated
	TakesSnapshot
	Compacts
	DropsRequest
	Forwards
	StartsRead
	Appends
	ConfirmsRead
	AnswersRead
	LeavesJoint // a leader applies the entry that ends a joint configuration
	Answers
	ReportsFailure
	Commits
	LacksCopies // of a new leader's empty entry, which has no client whose fate the story would tell
	Yields      // a candidate has heard of a leader or a later term
	StepsBack
	SendsSnapshot
	WithholdsCommit // a majority has an entry of an earlier term
	LacksVotes      // all the answers that can come are in
	Loses
	Split
	AsksForPreVotes
	Campaigns
	HearsTooLate // an answer reaches a candidate that has started over
	Finding      // any other item of the story
	Stuck
	StepsDown
	Wins
	Begins // the run's first nodes
	Action // a fault, a repair or a command
	Broken
	kindCount
)

// These list the kinds from the least important to the most important.
var (
	// minor kinds mostly join the stop of something else.
	minor = []Kind{Aside, IgnoresRule, EntersTerm, VotesLate, RefusesLate, IgnoresLate, StoresOwn, Handles}
	// Changes of these two groups come in waves, which share a stop.
	waves     = []Kind{LearnsCommit, Applies, Skips, Reconfigures, ConfirmsLeader, Accepts, Stores, Ignores, RefusesAppend, GetsSnapshot, Installs, Overwrites}
	ballots   = []Kind{RefusesSecondVote, PreVotes, Votes, IgnoresCandidate, RefusesPreVote, RefusesVote}
	headlines = []Kind{
		GetsDuplicate, TakesSnapshot, Compacts, DropsRequest, Forwards, StartsRead, Appends, ConfirmsRead, AnswersRead, LeavesJoint, Answers, ReportsFailure,
		Commits, LacksCopies, Yields, StepsBack, SendsSnapshot, WithholdsCommit, LacksVotes, Loses, Split, AsksForPreVotes, Campaigns, HearsTooLate,
		Finding, Stuck, StepsDown, Wins, Begins, Action, Broken,
	}
	byRank = slices.Concat(minor, waves, ballots, headlines)
)

// Rank says how important a kind is. Of the changes in one stop, the one with the highest rank is the main change.
func (k Kind) Rank() int { return slices.Index(byRank, k) }

// IsHeadline reports whether a change of this kind deserves a stop of its own. It waits only for what headlineWaits lists.
func (k Kind) IsHeadline() bool { return slices.Contains(headlines, k) }

// IsBallot reports whether this kind is an answer to a candidate in an open election.
func (k Kind) IsBallot() bool { return slices.Contains(ballots, k) }

// IsAboutLogs reports whether a change of this kind means nothing without the logs.
func (k Kind) IsAboutLogs() bool {
	return slices.Contains([]Kind{
		StoresOwn, LearnsCommit, Applies, Accepts, Stores, RefusesAppend, Overwrites, Commits, LacksCopies, WithholdsCommit, StepsBack,
	}, k)
}

// outranks reports whether a change is more important than an earlier one, which may be nil.
func (c *Change) outranks(earlier *Change) bool {
	if earlier == nil {
		return true
	}
	onlyFollows := c.Kind == ReportsFailure && earlier.Kind == Overwrites && c.Node == earlier.Node
	hidesVoter := c.Kind == earlier.Kind && !c.Kind.IsHeadline() && c.isNonVoter && !earlier.isNonVoter
	return c.Kind.Rank() >= earlier.Kind.Rank() && !onlyFollows && !hidesVoter
}

// lookBackMax is the number of changes that Earlier looks back. It bounds the cost of a search.
const lookBackMax = 1000

// Earlier walks back from c, and returns the first change that matches, or nil. c may be nil.
func (c *Change) Earlier(matches func(*Change) bool) *Change {
	for left := lookBackMax; c != nil && left > 0; c, left = c.older, left-1 {
		if matches(c) {
			return c
		}
	}
	return nil
}

// backTo walks back from c, and stops before it reaches end.
func (c *Change) backTo(end *Change) iter.Seq[*Change] {
	return func(yield func(*Change) bool) {
		for at := c; at != end && yield(at); {
			at = at.older
		}
	}
}
