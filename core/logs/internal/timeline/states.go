package timeline

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
	"glassraft/core/say/english"
)

// apply updates a node's state, and returns the sentence about the change. It returns "" if there is
// nothing to show.
func (r *recorder) apply(s *recording.State, n core.NodeID, event timelineEvent) string {
	name := event.member.Name
	switch {
	case event.peerReport != nil:
		return r.applyPeerReport(s, n, name, event.peerReport)
	case event.absenceStart != nil && event.absenceStart.TimedOut():
		return fmt.Sprintf("%s can no longer be reached.", name)
	case event.absenceStart != nil:
		r.applyStop(s, event.absenceStart)
		return fmt.Sprintf("%s stops.", name)
	case event.absenceEnd != nil && event.absenceEnd.TimedOut():
		return fmt.Sprintf("%s can be reached again.", name)
	case event.absenceEnd != nil:
		s.Up, s.Why = true, ""
		r.replaying[event.member] = true
		return fmt.Sprintf("%s restarts.", name)
	case event.stallStart != nil && event.stallStart.Kind == fact.SlowDisk:
		s.DiskHangs = true
		return fmt.Sprintf("%s begins a disk write that will take %s.", name, wording.FormatDuration(event.stallStart.Took))
	case event.stallStart != nil:
		s.Paused = true
		return fmt.Sprintf("%s is frozen for %s.", name, wording.FormatDuration(event.stallStart.Took))
	}
	f := event.fact
	if text := r.applyRoleFact(s, name, f); text != "" {
		return text
	}
	if text := r.applyVoteFact(s, n, name, f); text != "" {
		return text
	}
	return r.applyClusterFact(s, name, f)
}

// applyPeerReport updates a node whose log is missing, from another member's fact about it.
func (r *recorder) applyPeerReport(s *recording.State, n core.NodeID, name string, f *fact.Fact) string {
	before := *s
	enter := func(term uint64, role core.Role) {
		if core.Term(term) > s.Term {
			*s = recording.State{Up: s.Up, Term: core.Term(term), Last: s.Last, Voters: s.Voters, Learners: s.Learners}
		}
		s.KnowsRole, s.Role = true, role
	}
	text := ""
	switch {
	case f.Kind == fact.LearnedLeader || f.Kind == fact.ChangedLeader:
		enter(f.Term, core.Leader)
		s.KnowsLeader, s.Leader = true, n
		text = fmt.Sprintf("%s is the leader of term %d.", name, f.Term)
	case f.PreVote:
	case f.Kind == fact.GotVote:
		enter(f.Term, core.Follower)
		s.KnowsVote, s.Vote = true, r.nodeIDs[f.Member]
		text = fmt.Sprintf("%s has voted for %s.", name, r.Cluster.ByID[f.Member].Name)
	case f.Kind == fact.Voted || f.Kind == fact.RefusedVote && core.Term(f.Term) > s.Term:
		enter(f.Term, core.Candidate)
		s.KnowsVote, s.Vote = true, n
		text = fmt.Sprintf("%s starts an election in term %d.", name, f.Term)
	}
	if *s == before {
		return ""
	}
	return text
}

// applyStop clears the volatile state of a node whose process has ended.
func (r *recorder) applyStop(s *recording.State, a *analysis.Absence) {
	why := ""
	switch {
	case a.Failed() && r.Anonymous:
		why = "an error"
	case a.Failed():
		why = r.Sanitise(a.Exit.Text)
	}
	*s = recording.State{Why: why, Term: s.Term, KnowsVote: s.KnowsVote, Vote: s.Vote, Last: s.Last, Voters: s.Voters, Learners: s.Learners}
}

// applyRoleFact handles the facts about a node's own role and term.
func (r *recorder) applyRoleFact(s *recording.State, name string, f *fact.Fact) string {
	become := func(role core.Role) {
		if term := core.Term(f.Term); s.Term != term {
			s.Term, s.KnowsVote, s.Vote, s.KnowsLeader, s.Leader = term, role != core.Follower, 0, true, 0
		}
		s.KnowsRole, s.Role, s.Granted, s.Refused = true, role, 0, 0
		s.Needed = r.Cluster.MembershipAt(f.At).Quorum()
	}
	switch f.Kind {
	case fact.Started:
		s.Up, s.Why, s.Term, s.KnowsRole, s.Role = true, "", core.Term(f.Term), true, core.Follower
		r.replaying[r.Cluster.ByID[f.Member]] = true
		if f.Last != (fact.Entry{}) {
			s.Last = toLogID(f.Last)
		}
		if f.Term == 0 {
			return fmt.Sprintf("%s starts for the first time.", name)
		}
		return fmt.Sprintf("%s loads its state from disk, and is in term %d.", name, f.Term)
	case fact.BecameFollower:
		become(core.Follower)
		return fmt.Sprintf("%s is a follower in term %d.", name, f.Term)
	case fact.BecamePreCandidate:
		become(core.PreCandidate)
		return fmt.Sprintf("%s starts a pre-vote, to find out whether it could win an election.", name)
	case fact.BecameCandidate:
		become(core.Candidate)
		return fmt.Sprintf("%s starts an election in term %d.", name, f.Term)
	case fact.BecameLeader:
		become(core.Leader)
		s.KnowsLeader, s.Leader = true, r.nodeIDs[f.Member]
		return fmt.Sprintf("%s wins the election for term %d.", name, f.Term)
	case fact.StartedElection:
		return fmt.Sprintf("%s has not heard from a leader for an election timeout.", name)
	case fact.LostQuorum:
		return fmt.Sprintf("%s cannot reach a quorum and steps down.", name)
	}
	return ""
}

// applyVoteFact handles vote requests and their responses.
func (r *recorder) applyVoteFact(s *recording.State, n core.NodeID, name string, f *fact.Fact) string {
	peer := r.Cluster.ByID[f.Peer]
	if peer == nil {
		return ""
	}
	if f.Last != (fact.Entry{}) {
		s.Last = toLogID(f.Last)
	}
	own := f.Peer == f.Member
	switch f.Kind {
	case fact.AskedForVote:
		return fmt.Sprintf("%s asks %s for its vote%s.", name, peer.Name, preVoteSuffix(f))
	case fact.GotVote:
		s.Granted |= history.NodeSet(1) << r.nodeIDs[f.Peer]
		if own && !f.PreVote {
			s.KnowsVote, s.Vote = true, n
		}
		if own {
			return fmt.Sprintf("%s votes for itself%s.", name, preVoteSuffix(f))
		}
		return fmt.Sprintf("%s gets a vote from %s%s.", name, peer.Name, preVoteSuffix(f))
	case fact.GotRefusal:
		s.Refused |= history.NodeSet(1) << r.nodeIDs[f.Peer]
		return fmt.Sprintf("%s learns that %s refuses to vote for it%s.", name, peer.Name, preVoteSuffix(f))
	case fact.Voted:
		if !f.PreVote {
			s.KnowsVote, s.Vote = true, r.nodeIDs[f.Peer]
		}
		return fmt.Sprintf("%s votes for %s%s.", name, peer.Name, preVoteSuffix(f))
	case fact.RefusedVote:
		return fmt.Sprintf("%s refuses to vote for %s%s%s.", name, peer.Name, preVoteSuffix(f), r.RefusalReason(peer, r.Cluster.ByID[f.Member], f))
	case fact.IgnoredVoteRequest:
		return fmt.Sprintf("%s ignores the vote request from %s, because it still has a leader.", name, peer.Name)
	}
	return ""
}

func preVoteSuffix(f *fact.Fact) string {
	if f.PreVote {
		return " in a pre-vote"
	}
	return ""
}

// applyClusterFact handles the facts that are not about the node's own role or a vote: those about its
// leader, the membership, disks, requests, connections and stop signals.
func (r *recorder) applyClusterFact(s *recording.State, name string, f *fact.Fact) string {
	peer := "another member"
	if m := r.Cluster.ByID[f.Peer]; m != nil {
		peer = m.Name
	}
	switch f.Kind {
	case fact.LearnedLeader, fact.ChangedLeader:
		s.KnowsLeader, s.Leader = true, r.nodeIDs[f.Peer]
		if f.Peer == f.Member {
			return ""
		}
		return fmt.Sprintf("%s follows %s.", name, peer)
	case fact.LostLeader:
		s.KnowsLeader, s.Leader = true, 0
		return fmt.Sprintf("%s no longer has a leader.", name)
	case fact.HeardHigherTerm:
		return fmt.Sprintf("%s learns of term %d from %s.", name, f.PeerTerm, peer)
	case fact.TransferStarted:
		return fmt.Sprintf("%s transfers leadership to %s.", name, peer)
	case fact.GotTimeoutNow:
		return fmt.Sprintf("%s is told by %s to start an election.", name, peer)
	case fact.Published:
		r.replaying[r.Cluster.ByID[f.Member]] = false
	case fact.SwitchedConfig:
		voters, learners := r.nodeSet(f.Voters), r.nodeSet(f.Learners)
		if voters == s.Voters && learners == s.Learners {
			return ""
		}
		s.Voters, s.Learners = voters, learners
		if r.replaying[r.Cluster.ByID[f.Member]] {
			return ""
		}
		return fmt.Sprintf("%s knows of %s.", name, english.CountInProse(len(f.Voters), "voter"))
	case fact.RestoredSnapshot:
		s.Last = toLogID(f.Last)
		return fmt.Sprintf("%s installs a snapshot.", name)
	case fact.SlowDisk:
		s.DiskHangs = false
		return fmt.Sprintf("The disk write on %s finishes after %s.", name, wording.FormatDuration(f.Took))
	case fact.LateHeartbeat:
		if s.Paused {
			s.Paused = false
			return fmt.Sprintf("%s resumes.", name)
		}
	case fact.FailedRequest, fact.FailedRead, fact.FailedWrite:
		text := fmt.Sprintf("A %s through %s fails", wording.RequestNoun([]*fact.Fact{f}), name)
		if f.Took > 0 {
			text += " after " + wording.FormatDuration(f.Took)
		}
		return text + "."
	case fact.PeerInactive:
		return fmt.Sprintf("%s can no longer reach %s.", name, peer)
	case fact.Signal:
		return fmt.Sprintf("%s receives a stop signal.", name)
	}
	return ""
}

func (r *recorder) nodeSet(members []fact.ID) (set history.NodeSet) {
	for _, id := range members {
		if n := r.nodeIDs[id]; n > 0 {
			set |= 1 << n
		}
	}
	return set
}

func toLogID(e fact.Entry) core.LogID {
	return core.LogID{Term: core.Term(e.Term), Index: core.Index(e.Index)}
}
