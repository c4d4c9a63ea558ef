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
	Kind  Kind
	Again bool        // the node has done this before, and has got nowhere
	Node  core.NodeID // 0 for what concerns no single node
	Peer  core.NodeID // the sender of the message that caused it, or the receiver of what it sends
	Term  core.Term   // that of the message, or else the node's
	Event history.EventID

	First, Last core.Index    // the entries that it is about; for a confirmation, Last numbers the read
	Entry       *raftpb.Entry // the one at Last; nil if it isn't at hand

	Request core.HandleID
	Key     string      // of a read
	Item    *story.Item // nil unless it comes from the story

	older *Change
}

// Kind says what a Change is. Of the changes in one stop, the one whose kind comes last is the subject.
type Kind uint8

const (
	// These mostly join the stop of something else.

	Aside Kind = iota // the story's consequence of another change
	IgnoresRule
	EntersTerm
	VotesLate // the election is already over
	RefusesLate
	IgnoresLate // an election has overtaken the message
	StoresOwn   // a leader's own copy

	// These come in waves, which share a stop.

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

	// These are headlines: they don't wait for a wave.

	TakesSnapshot
	Compacts
	DropsRequest
	Forwards
	StartsRead
	Appends
	ConfirmsRead
	AnswersRead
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
	Finding // any other item of the story
	Stuck
	StepsDown
	Wins
	Begins // the run's first nodes
	Action // a fault, a repair or a command
	Broken
)

// IsHeadline reports whether a change of this kind gets a stop without waiting for other nodes.
func (k Kind) IsHeadline() bool { return k >= TakesSnapshot }

// IsBallot reports whether this kind is an answer to a candidate in an open election.
func (k Kind) IsBallot() bool { return k >= RefusesSecondVote && k <= RefusesVote }

// IsAboutLogs reports whether a change of this kind means nothing without the logs.
func (k Kind) IsAboutLogs() bool {
	return slices.Contains([]Kind{
		StoresOwn, LearnsCommit, Applies, Accepts, Stores, RefusesAppend, Overwrites, Commits, LacksCopies, WithholdsCommit, StepsBack,
	}, k)
}

// outranks reports whether a change is a better subject than an earlier one, which may be nil.
func (c *Change) outranks(earlier *Change) bool {
	if earlier == nil {
		return true
	}
	onlyFollows := c.Kind == ReportsFailure && earlier.Kind == Overwrites && c.Node == earlier.Node
	return c.Kind >= earlier.Kind && !onlyFollows
}

// memoryMax is the number of changes that Earlier looks back. It bounds the cost of a search.
const memoryMax = 1000

// Earlier returns the newest change that matches, from c back, or nil. c may be nil.
func (c *Change) Earlier(matches func(*Change) bool) *Change {
	for left := memoryMax; c != nil && left > 0; c, left = c.older, left-1 {
		if matches(c) {
			return c
		}
	}
	return nil
}

// backTo returns the changes from c back, without end and those before it.
func (c *Change) backTo(end *Change) iter.Seq[*Change] {
	return func(yield func(*Change) bool) {
		for at := c; at != end && yield(at); {
			at = at.older
		}
	}
}
