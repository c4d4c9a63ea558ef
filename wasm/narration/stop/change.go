package stop

import (
	"iter"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/story"
)

// Change is something worth explaining that has happened, or has failed to happen. It is immutable, and links to all
// earlier changes of its branch.
type Change struct {
	Kind       Kind
	Again      bool        // the node is repeating an attempt that failed
	IsRefused  bool        // for Skips: the state machine returned an error
	isNonVoter bool        // the node has no vote in its own configuration
	Node       core.NodeID // 0 if the change isn't about a single node
	Peer       core.NodeID // the sender of the message that caused the change, or the receiver of what Node sends
	Term       core.Term   // the term of that message, or else Node's term
	Event      history.EventID

	First, Last core.Index    // the range of entries; for ConfirmsLeader and ConfirmsRead, Last is a read's number
	Entry       *raftpb.Entry // the entry at Last; nil if it isn't available
	Hint        core.LogID    // for StepsBack: the follower's hint at its last entry that may still match

	Request core.HandleID
	Key     string      // the key that a read asks for
	Read    int         // for StartsRead: the read's number; a leader numbers the reads of its term from 1
	Item    *story.Item // nil unless the change comes from the story

	older *Change
}

// Kind says what a Change is. Most names describe what Change.Node does. Every kind must appear in byRank.
type Kind uint8

const (
	Aside       Kind = iota // a story item that only reports a consequence of another change
	IgnoresRule             // a Raft rule that is switched off has made its first difference
	EntersTerm
	VotesLate // the election is already over
	RefusesLate
	IgnoresLate // ignores a leader's message that an election has made obsolete
	StoresOwn   // a leader saves entries to its own disk
	Handles     // an event that the user caused, but that has no other change; see ForUserEvent
	LearnsCommit
	Applies
	Skips          // the state machine skips a retried request, or rejects an entry
	Reconfigures   // applies a membership change
	ConfirmsLeader // answers a heartbeat that the leader sent for a read
	Accepts        // a follower has appended entries, so far only in memory
	Stores
	Ignores // ignores a message from an outdated leader, or a MsgTimeoutNow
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
	GetsDuplicate // receives a message that the user duplicated
	TakesSnapshot
	Compacts
	DropsRequest
	Forwards
	StartsRead
	Appends
	ConfirmsRead
	AnswersRead
	LeavesJoint    // a leader applies the entry that ends a joint configuration
	Answers        // replies to a client's write or membership change
	ReportsFailure // tells a client that its entry was overwritten, or that its membership change was refused
	Commits
	LacksCopies // a new leader's empty entry lacks a majority; the story only reports this for requests
	Yields      // a candidate becomes the follower of a leader
	StepsBack   // a leader lowers a follower's Next after a rejection
	SendsSnapshot
	WithholdsCommit // a majority has the entry, but it is from an earlier term
	LacksVotes      // a candidate has no majority, and no more responses are coming
	Loses
	Split // a split vote
	AsksForPreVotes
	Campaigns
	HearsTooLate // a vote response reaches a candidate that has already started its next election
	Finding      // any other item of the story
	Stuck        // a request can't make progress
	StepsDown
	Wins
	Begins // one of the run's first nodes starts
	Action // a fault, a repair or a command
	Broken // a violation, a driver bug or a panic
	kindCount
)

// These list the kinds from the least important to the most important.
var (
	// Minor changes usually become part of a more important change's stop.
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

// IsHeadline reports whether a change of this kind deserves a stop of its own. headlineWaits lists the few cases in
// which that stop is delayed.
func (k Kind) IsHeadline() bool { return slices.Contains(headlines, k) }

// IsBallot reports whether this kind is a voter's reaction to a candidate whose election is still open.
func (k Kind) IsBallot() bool { return slices.Contains(ballots, k) }

// IsAboutLogs reports whether a change of this kind makes no sense to a user who can't see the logs.
func (k Kind) IsAboutLogs() bool {
	return slices.Contains([]Kind{
		StoresOwn, LearnsCommit, Applies, Accepts, Stores, RefusesAppend, Overwrites, Commits, LacksCopies, WithholdsCommit, StepsBack,
	}, k)
}

// outranks reports whether c should replace an earlier change, which may be nil, as the main change. On equal rank the
// later change wins, but within a wave a non-voter doesn't replace a voter. A ReportsFailure doesn't replace an
// Overwrites of the same node either, because it only follows from that change.
func (c *Change) outranks(earlier *Change) bool {
	if earlier == nil {
		return true
	}
	onlyFollows := c.Kind == ReportsFailure && earlier.Kind == Overwrites && c.Node == earlier.Node
	hidesVoter := c.Kind == earlier.Kind && !c.Kind.IsHeadline() && c.isNonVoter && !earlier.isNonVoter
	return c.Kind.Rank() >= earlier.Kind.Rank() && !onlyFollows && !hidesVoter
}

// lookBackMax limits the number of changes that Earlier examines, and so bounds the cost of a search.
const lookBackMax = 1000

// Earlier returns the newest change that matches, starting at c itself, or nil. c may be nil.
func (c *Change) Earlier(matches func(*Change) bool) *Change {
	for left := lookBackMax; c != nil && left > 0; c, left = c.older, left-1 {
		if matches(c) {
			return c
		}
	}
	return nil
}

// backTo yields c and the changes before it, up to but not including end.
func (c *Change) backTo(end *Change) iter.Seq[*Change] {
	return func(yield func(*Change) bool) {
		for at := c; at != end && yield(at); {
			at = at.older
		}
	}
}
