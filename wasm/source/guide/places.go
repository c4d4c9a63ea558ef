package guide

import "glassraft/wasm/source/probe"

// RulesAt returns the IDs of the Raft rules that a line implements. The rules are listed in wasm/app/reference.
func RulesAt(line *probe.Site) (ids []string) {
	if rulesAt == nil {
		rulesAt = map[*probe.Site][]string{}
		for _, r := range rules {
			for _, a := range r.lines {
				rulesAt[a.line()] = append(rulesAt[a.line()], r.id)
			}
		}
		delete(rulesAt, nil)
	}
	return rulesAt[line]
}

var rulesAt map[*probe.Site][]string

// LineOf returns the main line that implements a rule, or nil if there is no such rule. If the rule is the driver's
// responsibility, this is the line that hands the work to the driver.
func LineOf(rule string) *probe.Site {
	for _, r := range rules {
		if r.id == rule {
			return r.lines[0].line()
		}
	}
	return nil
}

const findsMajorityIndex anchor = "MajorityConfig.CommittedIndex: pos :="

// MajorityLine returns the line that computes the highest index that is replicated on a majority.
func MajorityLine() *probe.Site { return findsMajorityIndex.line() }

// rules has the lines that implement each rule. The main one comes first.
var rules = []struct {
	id    string
	lines []anchor
}{
	{"one-vote", []anchor{"raft.Step: canVote :=", "raft.Step: isUpToDate(", "raft.Step: r.Vote = m"}},
	{"vote-log", []anchor{"raftLog.isUpToDate: return", "raft.Step: isUpToDate("}},
	{"append-check", []anchor{"raftLog.maybeAppend: matchTerm"}},
	{"append-conflict", []anchor{"raftLog.findConflict: matchTerm", "raftLog.maybeAppend: findConflict", "raftLog.maybeAppend: ci == 0"}},
	{"append-new", []anchor{"raftLog.maybeAppend: l.append("}},
	{"append-commit", []anchor{"raftLog.maybeAppend: commitTo", "raft.handleHeartbeat: commitTo", "raft.sendHeartbeat: min("}},
	{"higher-term", []anchor{"raft.Step: case m.GetTerm() >", "raft.reset: r.Term != term"}},
	{"lower-term", []anchor{"raft.Step: < r.Term"}},
	{"persist", []anchor{"raft.send: msgsAfterAppend", "RawNode.readyWithoutAccept: m.GetTo() → append(", "newStorageAppendMsg: = r.msgsAfterAppend", "MustSync: return"}},
	{"apply", []anchor{"raftLog.nextCommittedEnts: l.applying+1", "raftLog.appliedTo: l.applied ="}},
	{"restart", []anchor{"newRaft: r.loadState("}},
	{"reset-timer", []anchor{
		"stepFollower: case pb.MsgApp → electionElapsed", "stepFollower: case pb.MsgHeartbeat → electionElapsed",
		"stepFollower: case pb.MsgSnap → electionElapsed", "raft.Step: electionElapsed = 0",
	}},
	{"timeout", []anchor{"raft.tickElection: pastElectionTimeout"}},
	{"campaign", []anchor{"raft.becomeCandidate: r.reset(", "raft.becomeCandidate: r.Vote", "raft.campaign: voteMsg.Enum()", "raft.hup: r.campaign("}},
	{"win", []anchor{"MajorityConfig.VoteResult: votedCnt >=", "stepCandidate: becomeLeader"}},
	{"yield", []anchor{"stepCandidate: case pb.MsgApp → becomeFollower", "stepCandidate: case pb.MsgHeartbeat → becomeFollower", "stepCandidate: case pb.MsgSnap → becomeFollower"}},
	{"retry", []anchor{"raft.tickElection: pastElectionTimeout", "raft.becomeCandidate: tickElection"}},
	{"take-over", []anchor{"raft.reset: tracker.Progress{", "stepCandidate: bcastAppend"}},
	{"heartbeat", []anchor{"raft.tickHeartbeat: heartbeatTimeout", "stepLeader: bcastHeartbeat"}},
	{"accept", []anchor{"raft.appendEntry: raftLog.append(", "stepLeader: appendEntry"}},
	{"replicate", []anchor{"raft.maybeSendAppend: r.send(", "stepLeader: pr.Match < "}},
	{"acknowledged", []anchor{"Progress.MaybeUpdate: pr.Match =", "stepLeader: MaybeUpdate"}},
	{"back-up", []anchor{"stepLeader: MaybeDecrTo", "Progress.MaybeDecrTo: matchHint+1"}},
	{"commit", []anchor{"raftLog.maybeCommit: matchTerm", findsMajorityIndex}},
	{"read", []anchor{"readOnly.maybeAdvance: <= ro.confirmedReads", "sendMsgReadIndexResponse: ReadOnlySafe"}},
	{"first-read", []anchor{"stepLeader: committedEntryInCurrentTerm"}},
	{"membership", []anchor{"stepLeader: r.pendingConfIndex >", "stepLeader: disableConfChangeValidation", "raft.becomeLeader: pendingConfIndex"}},
	{"joint", []anchor{"JointConfig.CommittedIndex: idx0 < idx1", "JointConfig.VoteResult: r1 == r2"}},
	{"snapshot", []anchor{"raft.maybeSendAppend: prevTerm, err → err != nil", "raft.maybeSendSnapshot: r.send("}},
}
