package guide

import (
	"glassraft/core/say"
	"glassraft/wasm/source/probe"
)

// Landmark is a line that answers a question about the library.
type Landmark struct {
	Topic    string // such as "Elections"; landmarks with the same topic are next to each other
	Question string
	Answer   string // short, to be read next to the line
	Line     *probe.Site
}

// Landmarks returns good places to start reading.
func Landmarks() (list []Landmark) {
	for _, topic := range landmarks {
		for _, l := range topic.list {
			if line := l.at.line(); line != nil {
				list = append(list, Landmark{topic.name, l.question, l.answer, line})
			}
		}
	}
	return list
}

type landmark struct {
	question say.Text
	at       anchor
	answer   say.Text
}

var landmarks = []struct {
	name say.Text
	list []landmark
}{
	{"Elections", []landmark{
		{"When does a node start an election?", "raft.tickElection: pastElectionTimeout",
			"When it has heard from no leader and granted no vote for a whole election timeout, which is random. Only a voter starts one, never a learner."},
		{"What stops a node from voting twice?", "raft.Step: canVote :=",
			"r.Vote holds the node’s vote in this term. Only the same candidate can get it again, and a new term clears it."},
		{"Where is a vote refused because of the log?", "raftLog.isUpToDate: return",
			"Here. The candidate’s last entry needs a later term than the voter’s, or the same term and at least the same index. Otherwise raft.Step sends a refusal."},
		{"Where are the votes counted?", "MajorityConfig.VoteResult: votedCnt >=",
			"Here, each time a response arrives. The candidate wins with a majority of the voters, and loses once it can no longer get one."},
		{"What does a higher term do to a node?", "raft.Step: case m.GetTerm() >",
			"The node takes that term and becomes a follower. The exceptions are pre-vote requests, granted pre-votes, and vote requests that it ignores."},
		{"When does a node ignore a request for its vote?", "raft.Step: inLease :=",
			"With CheckQuorum, if the request has a higher term, the node knows a leader, and its election timer restarted less than an election timeout ago. This doesn’t apply to a request that is part of a leadership transfer."},
		{"How does a leader notice that it is cut off?", "stepLeader: QuorumActive",
			"With CheckQuorum, it checks once per election timeout that a majority has answered since the last check. If not, it steps down."},
		{"How does a leader hand over to another node?", "stepLeader: r.leadTransferee = → pr.Match",
			"It stops taking proposals, and brings that node’s log up to date. Then it sends MsgTimeoutNow, which makes the node start an election at once."},
	}},
	{"Replication", []landmark{
		{"Where does a proposal enter the log?", "raft.appendEntry: raftLog.append(",
			"Here, on the leader, with its term and the next index. The entry is only in memory until the driver writes it."},
		{"What keeps a leader from flooding a follower?", "raft.maybeSendAppend: IsPaused",
			"The leader pauses after a probe until the follower responds, and while a snapshot or too many appends are on their way."},
		{"Where does a follower check that its log matches?", "raftLog.maybeAppend: matchTerm",
			"Here. An append names the index and term of the entry just before the new ones. A follower that lacks that entry rejects the append."},
		{"How does a follower find the entries to delete?", "raftLog.findConflict: matchTerm",
			"It looks for the first new entry that is missing from its log, or has a different term there. Its own entries from that index on are replaced."},
		{"Who sends the response to an append?", "raft.handleAppendEntries: maybeAppend → r.send(",
			"The follower makes it here, but raft.send only puts it into r.msgsAfterAppend. The driver gets it in a Ready, and sends it after writing the entries. Otherwise the leader could commit an entry that a crash then erases."},
		{"How does a leader back up after a rejection?", "stepLeader: MaybeDecrTo",
			"It lowers the follower’s next index and probes from there. If it was already probing, it uses the rejection’s hint. Otherwise it goes back to just after the match index."},
		{"How does a leader find the index that a majority has reached?", findsMajorityIndex,
			"The leader sorts the voters’ match indexes, and takes the highest one that a majority has reached."},
		{"Why doesn’t a leader directly commit an entry from an earlier term?", "raftLog.maybeCommit: matchTerm",
			"A later leader can sometimes overwrite such an entry, even though a majority has it, as in Figure 8 of the paper. So matchTerm must find the leader’s own term at that index. Earlier entries are committed along with such an entry."},
	}},
	{"The driver and the disk", []landmark{
		{"Where does a response wait for the write?", "raft.send: msgsAfterAppend",
			"In this slice. A vote or an acknowledgement is a promise that must survive a crash, so the driver may only send it after the write."},
		{"How do entries and messages get out of the library?", "RawNode.readyWithoutAccept: rd := Ready",
			"The driver asks for a Ready, which holds what it must write, send and apply. The library does none of that itself."},
		{"Which writes have to be synced?", "MustSync: return",
			"MustSync asks for it with entries, a new term or a new vote, but not for a commit index alone. A snapshot needs a sync too, though MustSync doesn’t say so."},
		{"When does a node count its own vote or entry?", "RawNode.Advance: raft.Step(",
			"Once it is on disk. The node sends itself a response, which it handles here in Advance or, with asynchronous writes, when that write is done."},
		{"What does a node read back after a restart?", "newRaft: r.loadState(",
			"Its term, its vote and its commit index, besides its log and its configuration. It always starts as a follower."},
	}},
	{"Snapshots", []landmark{
		{"What makes a leader send a snapshot?", "raft.maybeSendAppend: prevTerm, err → err != nil",
			"The follower needs entries that the leader has compacted away. The leader can’t look up the term of the entry before the follower’s next index, so it calls maybeSendSnapshot."},
		{"Where does a snapshot replace a follower’s log?", "raft.restore: raftLog.restore(",
			"Here, if the snapshot goes beyond the follower’s commit index, and the follower’s log lacks the snapshot’s last entry."},
	}},
	{"Reads", []landmark{
		{"Why does a new leader hold reads back?", "stepLeader: committedEntryInCurrentTerm",
			"Until it commits an entry of its own term, its commit index may be behind that of an earlier leader. A read could then miss a confirmed write."},
		{"When is a read confirmed?", "readOnly.maybeAdvance: <= ro.confirmedReads",
			"By default, when a majority has answered a heartbeat that the leader sent after the read arrived. That proves that it was still the leader."},
	}},
	{"Membership", []landmark{
		{"What allows only one membership change at a time?", "stepLeader: r.pendingConfIndex >",
			"No pending change lies beyond r.pendingConfIndex. Until the leader has applied that index, any further change becomes an empty entry."},
		{"When does a new configuration take effect?", "raft.switchToConfig: r.trk.Config = ",
			"When the driver applies the committed change and calls ApplyConfChange. In the paper, it takes effect as soon as it is in the log."},
		{"How does a joint configuration end by itself?", "raft.appliedTo: AutoLeave",
			"With AutoLeave, the leader proposes an empty change as soon as it has applied the joint one. Applying that change ends the joint configuration."},
	}},
}
