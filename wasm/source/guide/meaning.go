package guide

import (
	"glassraft/core/say"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
)

// Meaning says in plain words what it means if a part of a condition holds, such as "That entry is from this term". It returns "" for
// most parts.
func Meaning(condition *probe.Site) string {
	if meaningOf == nil {
		meaningOf = map[*probe.Site]string{}
		for a, text := range meanings {
			meaningOf[a.part()] = text
		}
		delete(meaningOf, nil)
	}
	return meaningOf[condition]
}

var meaningOf map[*probe.Site]string

// Comparison formats a condition's operands with its operator, such as "1 ≥ 2", or returns "" if they were not
// recorded. The resulting statement is true exactly when the condition holds. If the condition calls a function that
// returns a comparison, that comparison is used, with the opposite operator if the call is negated.
func Comparison(c calls.Condition) string {
	holds := c.Holds
	for c.Inner != nil {
		c = *c.Inner
	}
	relation, known := relations[c.Site.Name]
	switch {
	case !known:
		return ""
	case c.Holds == holds:
		return c.Left + " " + relation.own + " " + c.Right
	}
	return c.Left + " " + relation.opposite + " " + c.Right
}

var relations = map[string]struct{ own, opposite string }{
	"==": {"=", "≠"}, "!=": {"≠", "="}, "<": {"<", "≥"}, "<=": {"≤", ">"}, ">": {">", "≤"}, ">=": {"≥", "<"},
}

// meanings describes parts of conditions. Each sentence must be true exactly when its part, including any leading !, is
// true.
var meanings = map[anchor]say.Text{
	// Terms
	"RawNode.Step: IsLocalMsg(":                        "This type of message never crosses the network",
	"RawNode.Step: IsLocalMsg( → !IsLocalMsgTarget":    "It doesn’t come from a storage thread",
	"RawNode.Step: IsResponseMsg(":                     "The message is a response",
	"RawNode.Step: IsResponseMsg( → !IsLocalMsgTarget": "It doesn’t come from a storage thread",
	"RawNode.Step: == nil":                             "Its sender is not a member",
	"raft.Step: m.GetTerm() == 0":                      "The message has no term",
	"raft.Step: case m.GetTerm() > → r.Term":           "The message is from a later term",
	"raft.Step: < r.Term":                              "The message is from an earlier term",
	"raft.reset: r.Term != term":                       "The term changes",

	// Votes
	"raft.Step: inLease := → r.checkQuorum":        "CheckQuorum is on",
	"raft.Step: inLease := → r.lead":               "This node knows a leader",
	"raft.Step: inLease := → electionElapsed":      "Its timer restarted less than the shortest election timeout ago",
	"raft.Step: !force":                            "The election is not part of a leadership transfer",
	"raft.Step: inLease":                           "This node still trusts its leader",
	"raft.Step: r.Vote == m.GetFrom()":             "This node has already voted for this candidate",
	"raft.Step: r.Vote == None":                    "It hasn’t voted in its current term",
	"raft.Step: r.lead == None":                    "It knows no leader in its current term",
	"raft.Step: canVote := → MsgPreVote":           "The request is only a pre-vote",
	"raft.Step: canVote := → > r.Term":             "The request is for a later term",
	"raft.Step: canVote":                           "This node is free to vote for this candidate",
	"raft.Step: isUpToDate(":                       "The candidate’s log is at least as up to date",
	"raftLog.isUpToDate: their.term >":             "The candidate’s last entry is from a later term than this node’s",
	"raftLog.isUpToDate: their.term ==":            "Both last entries are from the same term",
	"raftLog.isUpToDate: their.index":              "The candidate’s log is at least as long",
	"MajorityConfig.VoteResult: len(c) == 0":       "This set of voters is empty",
	"MajorityConfig.VoteResult: votedCnt >=":       "A majority has said yes",
	"MajorityConfig.VoteResult: +missing":          "With those who haven’t answered, there could be a majority",
	"stepCandidate: quorum.VoteWon → PreCandidate": "That was only the pre-vote",
	"raft.tickElection: promotable":                "This node is a voter, and has no snapshot waiting to be written",
	"raft.tickElection: pastElectionTimeout":       "Its election timeout has run out",
	"raft.pastElectionTimeout: electionElapsed":    "The election timeout has run out",
	"raft.hup: StateLeader":                        "This node is the leader already",
	"raft.hup: promotable":                         "This node is not a voter, or has a snapshot waiting to be written",
	"raft.hup: hasUnappliedConfChanges":            "A committed membership change is not applied yet",
	"raft.campaign: campaignPreElection":           "This round is only a pre-vote",
	"raft.tickHeartbeat: electionTimeout":          "An election timeout has passed since this timer restarted",
	"raft.tickHeartbeat: heartbeatTimeout":         "A heartbeat is due",
	"raft.tickHeartbeat: != StateLeader":           "This node has stepped down",
	"raft.tickHeartbeat: r.state == StateLeader":   "This node still leads",
	"raft.tickHeartbeat: leadTransferee":           "A leadership transfer is still not finished",
	"stepLeader: QuorumActive":                     "No majority has been active since the last check",

	// Appends
	"raft.handleAppendEntries: a.prev.index": "The request starts within what this node has committed",
	"raft.handleAppendEntries: ok":           "The logs match just before the new entries",
	"raftLog.maybeAppend: matchTerm":         "This log lacks the entry before the new ones, or has another term there",
	"raftLog.maybeAppend: ci == 0":           "The request has no entry that this log lacks",
	"raftLog.maybeAppend: ci <=":             "The first entry that differs is committed here",
	"raftLog.findConflict: matchTerm":        "This log lacks that entry, or has another term there",
	"raftLog.findConflict: lastIndex":        "This log has another entry at that index",
	"raftLog.matchTerm: err != nil":          "This log has no entry at that index",
	"raftLog.matchTerm: id.term":             "The entry at that index has the expected term",
	"raft.maybeSendAppend: IsPaused":         "Sending to this follower is paused",
	"raft.maybeSendAppend: pr.State !=":      "The leader is only probing this follower",
	"raft.maybeSendAppend: Inflights.Full":   "The window of unacknowledged requests has room",
	"raft.maybeSendAppend: len(ents)":        "There are no entries that can be sent",
	"raft.maybeSendAppend: !sendIfEmpty":     "The caller wants no empty request",

	// Responses and commits
	"stepLeader: pr == nil":                      "The node that the message is from, or about, is not a member",
	"stepLeader: case pb.MsgAppResp → GetReject": "The follower has rejected the request",
	"stepLeader: MaybeDecrTo":                    "The rejection is not outdated, so the leader backs up",
	"stepLeader: MaybeUpdate":                    "The sender has more of the log than the leader knew",
	"stepLeader: MaybeUpdate → pr.Match":         "It confirms exactly what the leader knew",
	"stepLeader: MaybeUpdate → StateProbe":       "The leader is still probing this follower",
	"stepLeader: maybeCommit":                    "The commit index has advanced",
	"stepLeader: pr.Match < ":                    "The follower is not known to have the whole log",
	"stepLeader: pr.Match < → StateProbe":        "The leader is still probing this follower",
	"Progress.MaybeUpdate: pr.Match":             "The leader knew that much already",
	"Progress.MaybeDecrTo: rejected <=":          "The rejected index is known to match",
	"Progress.MaybeDecrTo: != rejected":          "The rejection is about another index than the one being probed",
	"raftLog.maybeCommit: at.term":               "The leader has a term",
	"raftLog.maybeCommit: at.index":              "A majority is past the commit index",
	"raftLog.maybeCommit: matchTerm":             "That entry is from this term",
	"raftLog.commitTo: l.committed <":            "The new commit index is higher",
	"raftLog.commitTo: lastIndex":                "The log ends before the new commit index",

	// Proposals and membership
	"stepLeader: Progress[r.id]":                        "The leader has been removed from the cluster",
	"stepLeader: r.leadTransferee != None":              "A leadership transfer is in progress",
	"stepFollower: case pb.MsgProp → r.lead":            "This node knows no leader",
	"stepFollower: disableProposalForwarding":           "Forwarding to the leader is switched off",
	"raft.increaseUncommittedSize: uncommittedSize > 0": "Earlier proposals still count against the limit",
	"raft.increaseUncommittedSize: s > 0":               "The new entries carry data",
	"raft.increaseUncommittedSize: maxUncommittedSize":  "With them, the limit would be exceeded",
	"stepLeader: r.pendingConfIndex >":                  "An entry that may be a membership change is not applied yet",
	"stepLeader: !wantsLeaveJoint → alreadyJoint":       "The configuration is joint",
	"stepLeader: !wantsLeaveJoint":                      "The change doesn’t leave it",
	"stepLeader: !alreadyJoint":                         "The configuration is not joint",
	"stepLeader: !alreadyJoint → wantsLeaveJoint":       "The change asks to leave a joint configuration",
	"stepLeader: failedCheck !=":                        "The change has failed one of the checks",
	"stepLeader: disableConfChangeValidation":           "Those checks are on",
	"raft.appliedTo: AutoLeave":                         "The joint configuration is to be left automatically",
	"raft.appliedTo: pendingConfIndex":                  "No membership change is known to be pending",
	"raft.appliedTo: StateLeader":                       "This node leads",
	"raft.switchToConfig: !ok":                          "This node is not in the new configuration",
	"raft.switchToConfig: r.isLearner":                  "It is a learner in the new configuration",
	"raft.switchToConfig: == StateLeader":               "It leads",
	"raft.switchToConfig: stepDownOnRemoval":            "A leader that is no voter any more has to step down",

	// Snapshots
	"raft.maybeSendAppend: prevTerm, err → err != nil": "The leader’s log lacks the entry before the follower’s next one",
	"raft.maybeSendAppend: !sendIfEmpty → err != nil":  "The leader has discarded the entries that the follower needs",
	"raft.maybeSendSnapshot: RecentActive":             "The follower has not been heard from recently",
	"raft.restore: <= r.raftLog.committed":             "This node has committed all that the snapshot covers",
	"raft.restore: StateFollower":                      "This node is not a follower",
	"raft.restore: !found":                             "This node is not in the snapshot’s configuration",
	"raft.restore: matchTerm":                          "This log already has the snapshot’s last entry",
	"stepLeader: != tracker.StateSnapshot":             "The leader is not waiting for a snapshot to reach this follower",
	"stepLeader: case pb.MsgSnapStatus → GetReject":    "The driver reports that the snapshot has arrived",
	"stepLeader: case pb.MsgUnreachable → pr.State":    "The leader was sending to this follower without waiting",

	// Reads and transfers
	"stepLeader: IsSingleton":                          "There is only one voter",
	"stepLeader: committedEntryInCurrentTerm":          "The leader has committed nothing in its own term yet",
	"readOnly.maybeAdvance: <= ro.confirmedReads":      "A majority has confirmed no further read",
	"stepFollower: case pb.MsgReadIndex: → r.lead":     "This node knows no leader",
	"stepFollower: case pb.MsgTransferLeader → r.lead": "This node knows no leader",
	"stepLeader: pr.IsLearner":                         "The chosen node is a learner",
	"stepLeader: lastLeadTransferee ==":                "A transfer to that node is already in progress",
	"stepLeader: leadTransferee == r.id":               "The chosen node is the leader itself",
	"stepLeader: r.leadTransferee = → pr.Match":        "The chosen node is known to have the whole log",
	"stepLeader: == r.leadTransferee":                  "The sender is the node that is to take over",
	"stepLeader: == r.leadTransferee → pr.Match":       "It has the whole log",

	// Storage
	"raft.send: msgsAfterAppend → m.GetTo()": "The message is addressed to this node",
	"MustSync: entsnum":                      "There are entries to write",
	"MustSync: GetVote":                      "The vote has changed",
	"MustSync: GetTerm":                      "The term has changed",
	"RawNode.readyWithoutAccept: m.GetTo()":  "The response is for another node",
	"unstable.stableTo: !ok":                 "No entry at that index is waiting to be written",
	"unstable.stableTo: < u.offset":          "That index is the end of a snapshot that is waiting to be written",
	"unstable.stableTo: gt !=":               "Another entry has replaced the one that was written",
	"raft.loadState: < r.raftLog.committed":  "The saved commit index is before the start of the log",
	"raft.loadState: lastIndex":              "The saved commit index is beyond the end of the log",
	"raftLog.appliedTo: l.committed <":       "That index is not committed",
	"raftLog.appliedTo: < l.applied":         "Later entries are applied already",
}
