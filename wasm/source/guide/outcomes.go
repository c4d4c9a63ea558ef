package guide

// outcome describes how to recognize one outcome of an event, and how to find its deciding line. The event has the
// outcome if a line matches the "when" field, and the last such line is the deciding one. If "at" is set, the deciding
// line is instead the last match of "at" up to that point; without such a match, the outcome doesn't apply.
type outcome struct{ when, at observation }

// outcomes is in order of priority: an event often has several outcomes, and the first one that applies wins. Rare and
// important outcomes come before the routine ones that accompany them.
var outcomes = []outcome{
	// A node starts.
	{when: ran("newRaft: r.loadState(")},
	{when: ran("newRaft: r.becomeFollower(")},

	// A message gets no further than the first checks.
	{when: holds("RawNode.Step: IsLocalMsg( → !IsLocalMsgTarget")},
	{when: holds("RawNode.Step: == nil")},
	{when: holds("raft.Step: inLease"), at: ran("raft.Step: inLease :=")},

	// A vote is refused because of the log, refused because the node has voted or knows a leader, or granted.
	{when: ran("raft.Step: isUpToDate( → rejected"), at: ran("raftLog.isUpToDate: return")},
	{when: fails("raft.Step: canVote"), at: ran("raft.Step: canVote :=")},
	{when: holds("raft.Step: isUpToDate(")},

	// An election is won or lost.
	{when: ran("stepCandidate: quorum.VoteWon"), at: holds("MajorityConfig.VoteResult: votedCnt >=")},
	{when: ran("stepCandidate: quorum.VoteLost"), at: fails("MajorityConfig.VoteResult: +missing")},

	// An election doesn't start, or starts.
	{when: holds("raft.hup: StateLeader")},
	{when: holds("raft.hup: promotable")},
	{when: holds("raft.hup: hasUnappliedConfChanges")},
	{when: holds("raft.tickElection: pastElectionTimeout")},
	{when: ran("stepFollower: case pb.MsgTimeoutNow")},
	{when: ran("raft.hup: r.campaign(")},

	// A leader steps down, or abandons a leadership transfer.
	{when: holds("stepLeader: QuorumActive")},
	{when: holds("raft.tickHeartbeat: leadTransferee")},

	// A snapshot is outdated, reaches a non-follower, doesn't list the node as a member, only advances the commit
	// index, or replaces the log.
	{when: holds("raft.restore: <= r.raftLog.committed")},
	{when: holds("raft.restore: StateFollower")},
	{when: holds("raft.restore: !found")},
	{when: holds("raft.restore: matchTerm")},
	{when: ran("raft.restore: raftLog.restore(")},

	// A membership change is applied.
	{when: ran("raft.switchToConfig: stepDownOnRemoval")},
	{when: ran("raft.applyConfChange: changer.LeaveJoint")},
	{when: ran("raft.applyConfChange: changer.EnterJoint")},
	{when: ran("raft.applyConfChange: changer.Simple")},
	{when: holds("raft.appliedTo: StateLeader")},

	// The target of a transfer has caught up.
	{when: holds("stepLeader: == r.leadTransferee → pr.Match")},

	// A leader commits, or doesn't because the entry is from an earlier term.
	{when: holds("raftLog.maybeCommit: matchTerm")},
	{when: fails("raftLog.maybeCommit: matchTerm")},

	// A leader sends a snapshot, because it has compacted the follower's next entry or the entry before it.
	{when: ran("raft.maybeSendSnapshot: r.send("), at: holds("raft.maybeSendAppend: prevTerm, err → err != nil")},
	{when: ran("raft.maybeSendSnapshot: r.send("), at: holds("raft.maybeSendAppend: !sendIfEmpty → err != nil")},

	// A follower rejects an append, finds a conflict, takes entries, or has committed further already.
	{when: holds("raftLog.maybeAppend: matchTerm")},
	{when: holds("raftLog.findConflict: lastIndex"), at: holds("raftLog.findConflict: matchTerm")},
	{when: ran("raftLog.maybeAppend: l.append("), at: ran("raftLog.maybeAppend: matchTerm")},
	{when: holds("raft.handleAppendEntries: a.prev.index")},

	// A node adopts a higher term, or a candidate accepts a leader.
	{when: ran("raft.Step: higher term"), at: holds("raft.Step: case m.GetTerm() > → r.Term")},
	{when: ran("stepCandidate: case pb.MsgApp → becomeFollower")},
	{when: ran("stepCandidate: case pb.MsgHeartbeat → becomeFollower")},
	{when: ran("stepCandidate: case pb.MsgSnap → becomeFollower")},

	// A follower commits, or learns nothing new.
	{when: holds("raftLog.commitTo: l.committed <")},
	{when: holds("raftLog.maybeAppend: ci == 0")},
	{when: ran("stepFollower: case pb.MsgHeartbeat → electionElapsed")},

	// The driver takes a Ready: with responses that must wait for its write, for the storage threads, or any other.
	{when: ran("RawNode.readyWithoutAccept: m.GetTo() → append(")},
	{when: ran("newStorageAppendMsg: = r.msgsAfterAppend")},
	{when: ran("RawNode.readyWithoutAccept: rd := Ready")},

	// A message is from an earlier term. This ranks below taking a Ready, because Advance may step a stale response
	// that the node sent to itself.
	{when: holds("raft.Step: < r.Term")},

	// A proposal is dropped, forwarded, replaced by an empty entry because its membership change is refused, or
	// appended.
	{when: holds("stepLeader: Progress[r.id]")},
	{when: holds("stepLeader: r.leadTransferee != None")},
	{when: holds("raft.increaseUncommittedSize: maxUncommittedSize")},
	{when: ran("stepCandidate: ErrProposalDropped")},
	{when: holds("stepFollower: case pb.MsgProp → r.lead")},
	{when: holds("stepFollower: disableProposalForwarding")},
	{when: ran("stepFollower: case pb.MsgProp → r.send(")},
	{when: holds("stepLeader: disableConfChangeValidation"), at: holds("stepLeader: r.pendingConfIndex >")},
	{when: holds("stepLeader: disableConfChangeValidation"), at: holds("stepLeader: !wantsLeaveJoint")},
	{when: holds("stepLeader: disableConfChangeValidation"), at: ran("stepLeader: !alreadyJoint")},
	{when: ran("stepLeader: r.pendingConfIndex ="), at: ran("stepLeader: disableConfChangeValidation")},
	{when: ran("raft.appendEntry: raftLog.append(")},

	// A read is answered at once, postponed, checked with the followers, confirmed, dropped or forwarded.
	{when: holds("stepLeader: IsSingleton")},
	{when: holds("stepLeader: committedEntryInCurrentTerm")},
	{when: ran("sendMsgReadIndexResponse: ReadOnlyLeaseBased")},
	{when: ran("sendMsgReadIndexResponse: ReadOnlySafe")},
	{when: ran("readOnly.maybeAdvance: <= ro.confirmedReads")},
	{when: holds("stepFollower: case pb.MsgReadIndex: → r.lead")},
	{when: ran("stepFollower: case pb.MsgReadIndex: → r.send(")},
	{when: ran("stepFollower: r.readStates")},

	// A transfer is ignored, starts, or is dropped or forwarded by a follower.
	{when: holds("stepLeader: pr.IsLearner")},
	{when: holds("stepLeader: lastLeadTransferee ==")},
	{when: holds("stepLeader: leadTransferee == r.id")},
	{when: ran("stepLeader: r.leadTransferee = → pr.Match")},
	{when: ran("stepFollower: case pb.MsgTransferLeader → r.lead")},

	// A follower is told to forget its leader.
	{when: holds("stepFollower: ReadOnlyLeaseBased")},
	{when: ran("stepFollower: r.lead != None")},

	// The acknowledgement of a write is stale, or the append or apply thread has finished its work.
	{when: holds("unstable.stableTo: !ok")},
	{when: holds("unstable.stableTo: < u.offset")},
	{when: ran("unstable.stableSnapTo: u.snapshot = nil"), at: ran("unstable.stableSnapTo: u.snapshot != nil")},
	{when: ran("unstable.stableTo: gt !=")},
	{when: ran("raftLog.appliedTo: l.applied =")},

	// An election is still undecided.
	{when: ran("stepCandidate: switch res"), at: fails("MajorityConfig.VoteResult: votedCnt >=")},

	// A leader can't send the snapshot that a follower needs.
	{when: holds("raft.maybeSendSnapshot: RecentActive")},
	{when: holds("raft.maybeSendSnapshot: ErrSnapshotTemporarilyUnavailable")},

	// A leader hears from a follower, or about one, and commits nothing.
	{when: holds("stepLeader: pr == nil")},
	{when: ran("stepLeader: MaybeDecrTo")},
	{when: ran("raftLog.maybeCommit: matchTerm")},
	{when: ran("stepLeader: MaybeUpdate")},
	{when: ran("stepLeader: pr.Match < ")},
	{when: holds("stepLeader: != tracker.StateSnapshot")},
	{when: ran("stepLeader: case pb.MsgSnapStatus → GetReject")},
	{when: ran("stepLeader: case pb.MsgUnreachable → pr.State")},

	// A heartbeat is due, or time only passes.
	{when: holds("raft.tickHeartbeat: heartbeatTimeout")},
	{when: ran("raft.tickHeartbeat: heartbeatTimeout")},
	{when: ran("raft.tickElection: pastElectionTimeout")},
}
