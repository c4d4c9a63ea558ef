package view

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// Decision is what a node compared or counted in one event, and what came of it. It holds no words, and must not be modified.
type Decision struct {
	Kind    DecisionKind
	Node    core.NodeID // the node that decided
	Outcome Verdict     // Passed if the library agreed; if it didn't, NotYet where more may follow, or else Failed
	Checks  []Check     // in the order in which the node makes them

	Message *Message    // the request that the node decided about; nil for a count, and for a snapshot that it sends
	Peer    core.NodeID // the sender of Message, or the receiver of the snapshot
	Term    core.Term   // the term of a vote or an election
	Index   core.Index  // the index to commit, or the last one of a snapshot

	Appended, Deleted int // the numbers of entries that an append request added and removed

	// Routine is set for what happens all the time and changes little, such as a heartbeat or a late message.
	Routine bool
}

// DecisionKind says what a Decision is about.
type DecisionKind uint8

const (
	DecideVote            DecisionKind = iota + 1 // whether to vote for a candidate
	DecidePreVote                                 // whether the node would vote for it
	DecideElection                                // whether a candidate has won
	DecidePreElection                             // whether a pre-candidate may campaign
	DecideAppend                                  // whether to accept an append request
	DecideHeartbeat                               // whether to follow the sender of a heartbeat
	DecideStale                                   // whether to heed any other message; only for one from an earlier term
	DecideCommit                                  // whether a leader commits an index
	DecideRead                                    // whether a leader may serve a read
	DecideSendSnapshot                            // whether a follower needs a snapshot in place of entries
	DecideInstallSnapshot                         // whether to install a snapshot
	DecideQuorum                                  // whether a leader stays in office (CheckQuorum)
)

// Verdict is the result of a Check or a Decision.
type Verdict uint8

const (
	NotReached Verdict = iota // an earlier check has decided
	Passed
	Failed
	NotYet // not enough so far
)

// Check is one comparison or count of a Decision.
type Check struct {
	Kind    CheckKind
	Verdict Verdict
	Decides bool // set on exactly one check of a decision
	RuleOff bool // the node lacks the rule, and goes on whatever the verdict is

	// Left and Right are the compared values; each CheckKind says what they are. A missing entry has the term 0.
	Left, Right core.LogID
	Holder      core.NodeID // the node that has the vote or the lease
	Tally       *Tally      // nil unless the check counts
}

// CheckKind says what a Check compares or counts.
type CheckKind uint8

const (
	CheckLease       CheckKind = iota + 1 // the node has not just heard from a leader, Holder
	CheckTerm                             // the message's term, and the node's
	CheckVoteFree                         // the node's vote in the term of Left; Holder has it
	CheckNoLeader                         // in place of CheckVoteFree: the node already follows Holder in that term
	CheckLastTerm                         // the candidate's last entry and the node's, by term
	CheckLength                           // the same entries, by index
	CheckUncommitted                      // the index that the message starts or ends at, and the node's commit index
	CheckPrevious                         // the entry before those in the request, and the node's there; if it has none, its last index
	CheckConflict                         // the first entry in the request that differs from the node's, and that one; zero if none does
	CheckVotes                            // counts votes
	CheckCopies                           // counts the copies of the entry Left
	CheckOwnTerm                          // the entry to commit, and the leader's term
	CheckTermCommit                       // the leader's last committed entry, and its term
	CheckConfirmed                        // counts the voters that have confirmed the leader since the read arrived
	CheckReadLease                        // in place of CheckConfirmed: the leader trusts its lease
	CheckApplied                          // the index that the read needs, and the applied index
	CheckBehind                           // the index up to which the follower may match, and the leader's last index
	CheckKept                             // the index that the follower needs next, and the first one in the leader's log
	CheckActive                           // counts the voters that the leader has heard from
)

// Tally counts the voters of one list. A joint configuration has two lists, and so two checks.
type Tally struct {
	Voters           []core.NodeID
	Counted, Refused []core.NodeID // among Voters
	Needed           int
	Lowered          bool // Needed is less than a majority, because that rule is off
	Joint, Outgoing  bool // there are two lists, and this is the old one
}

// Decider returns the check that decided.
func (d *Decision) Decider() Check {
	return d.Checks[slices.IndexFunc(d.Checks, func(c Check) bool { return c.Decides })]
}

// Decide returns the decision that a node made in an event. before and after are the frames around the event. It returns nil if
// there was none, or if the frames don't tell why the library acted as it did, as can happen with a broken driver.
func Decide(e core.Event, effects core.Effects, before, after *Frame) *Decision {
	d, expected := decide(&step{event: e, effects: effects, before: before, after: after})
	if d == nil || d.Outcome != expected {
		return nil
	}
	return d
}

// decide returns a decision with the library's outcome, and the outcome that its checks lead to.
func decide(s *step) (d *Decision, expected Verdict) {
	id, m := core.NodeOf(s.event), (*Message)(nil)
	if _, delivers := s.event.(core.Deliver); delivers {
		if m = s.message(); m == nil || s.effects.First(core.KindMessageRefused) != nil || s.lost(m) {
			return nil, NotReached
		}
		id = m.To
	}
	n := s.at(id)
	isRunning := n.was != nil && n.was.Up && n.now.Up
	if !isRunning || n.was.Unknown != nil {
		return nil, NotReached
	}
	if m != nil && m.Local {
		m = nil // A thread's response counts like any other work of the node.
	}
	isStale := m != nil && m.Term != 0 && m.Term < n.was.Term
	if isStale || m != nil && m.isRequest() {
		return decideRequest(n, m)
	}
	for _, count := range counts {
		if d, expected := count(n, m); d != nil {
			return d, expected
		}
	}
	return nil, NotReached
}

// isRequest reports whether the receiver compares the message with its own state, and then answers.
func (m *Message) isRequest() bool {
	return m.isLeaderMessage() || m.is(raftpb.MsgVote) || m.is(raftpb.MsgPreVote)
}

// checklist holds checks, each with the verdict that it would have on its own.
type checklist []Check

// settle marks the first check that doesn't pass as the one that decides, or else the last one whose rule is on. The checks after
// it become NotReached. It returns the outcome. The two tallies of a joint configuration count together.
func (list checklist) settle() Verdict {
	decider := -1
	for i, c := range list {
		if c.RuleOff || c.Verdict == NotReached {
			continue
		}
		if decider < 0 || list[decider].Verdict == Passed {
			decider = i
		} else if c.Kind != list[decider].Kind {
			list[i].Verdict = NotReached
		} else if c.Verdict == Failed {
			decider = i
		}
	}
	if decider < 0 { // Every rule is off.
		list[0].Decides = true
		return Passed
	}
	list[decider].Decides = true
	return list[decider].Verdict
}

// find returns the check of a kind; the zero value if there is none.
func (list checklist) find(kind CheckKind) Check {
	if i := slices.IndexFunc(list, func(c Check) bool { return c.Kind == kind }); i >= 0 {
		return list[i]
	}
	return Check{}
}

// passedIf returns Passed if a condition holds, and otherwise another verdict.
func passedIf(holds bool, otherwise Verdict) Verdict {
	if holds {
		return Passed
	}
	return otherwise
}
