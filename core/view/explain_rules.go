package view

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// This file explains decisions that depend on a rule of Raft that is switched off (core.Options.Without), or that a replay has
// switched on again (core.Cluster.RestoredRules).

// Lacks reports whether a rule of Raft is switched off on the node.
func (n *Node) Lacks(r core.Rule) bool { return slices.Contains(n.Without, r.String()) }

// ignored returns the effect that says that the rule would have changed a decision in this event; false if there is none.
func (s *explainer) ignored(r core.Rule) (core.RuleIgnored, bool) {
	for _, fx := range s.effects {
		if fx, ok := fx.(core.RuleIgnored); ok && fx.Rule == r {
			return fx, true
		}
	}
	return core.RuleIgnored{}, false
}

func (s *explainer) ignores(r core.Rule) bool {
	_, ok := s.ignored(r)
	return ok
}

// describeIgnoredRules says what each rule that is switched off would have prevented in this event.
func (s *explainer) describeIgnoredRules() string {
	if s.effects.First(core.KindRuleIgnored) == nil {
		return ""
	}
	text := ""
	for _, r := range core.AllRules() {
		if fx, ok := s.ignored(r); ok {
			text += fmt.Sprintf(" The rule “%s” is off. With it, %v %s.", r.Title(), fx.Node, s.decisionWithRule(fx))
		}
	}
	return text
}

// decisionWithRule says what the node would have done, as a phrase that follows its name.
func (s *explainer) decisionWithRule(fx core.RuleIgnored) string {
	switch fx.Rule {
	case core.RuleLastTermFirst:
		if s.raftLogged(fx.Node, "rejected %s from", s.message().Type) {
			return "would have agreed"
		}
	case core.RuleOwnTermCommit:
		return "would have waited until a majority had an entry of its own term"
	case core.RuleConflictOnlyCut:
		return "would have kept its whole log"
	case core.RuleCommitWithinMatch:
		return fmt.Sprintf("wouldn’t have committed index %d, because nobody had checked that its entry there is the leader’s", fx.Index)
	case core.RuleReadMajority:
		return "would have asked a majority whether it still leads before it served a read"
	case core.RuleReadAfterCommit:
		return "would have held the read back until it had committed an entry of its own term"
	case core.RuleOneChange:
		return "would have refused the change, because it may not have applied an earlier one yet"
	case core.RuleMajorityVote:
		return "would have had to wait for a majority"
	}
	return "would have refused"
}

// explainVoteWithoutRule explains the answer to a vote or pre-vote request that a rule would have changed; "" for any other.
func (d deliveryExplainer) explainVoteWithoutRule(pre bool) string {
	m, again := d.m, d.ignores(core.RuleOneVote)
	stale := d.ignores(core.RuleVoteLogCheck) || d.ignores(core.RuleLastTermFirst)
	if !again && !stale || !d.raftLogged(m.To, "cast %s for", m.Type) {
		return ""
	}
	var against []string
	if again {
		against = append(against, d.describeSpentVote())
	}
	if stale {
		against = append(against, "its own log is more up to date")
	}
	if pre {
		return fmt.Sprintf("%v would vote for %v in term %d, although %s.", m.To, m.From, m.Term, listPhrases(against))
	}
	return fmt.Sprintf("%v votes for %v in term %d, although %s.", m.To, m.From, m.Term, listPhrases(against))
}

// describeMinorityWin says how a node wins an election or a pre-vote without a majority; "" if none does in this event.
func (s *explainer) describeMinorityWin() string {
	fx, ok := s.ignored(core.RuleMajorityVote)
	if !ok {
		return ""
	}
	n, _ := s.after.Node(fx.Node)
	if n.Role == core.Leader.String() {
		return fmt.Sprintf(" With only %s, %v is the leader for term %d. Like every new leader, it starts with an empty entry.", english.Count(fx.Votes, "vote"), n.ID, n.Term)
	}
	return fmt.Sprintf(" With only %s, %v becomes a candidate in term %d and votes for itself.", english.Count(fx.Votes, "pre-vote"), n.ID, n.Term)
}

// explainAppendWithoutRule explains an append request that a rule would have handled otherwise; "" for any other. request names
// it.
func (d deliveryExplainer) explainAppendWithoutRule(request string) string {
	m, text := d.m, ""
	cut, cuts := d.ignored(core.RuleConflictOnlyCut)
	switch {
	case d.ignores(core.RuleConsistencyCheck):
		text = fmt.Sprintf("%s continues after index %d, where %v has a different entry. %v accepts it all the same", request, m.Index, m.To, m.To)
		if added := d.appendedEntries(); len(added) > 0 {
			text += ", and appends " + entryRangeText(added[0], added[len(added)-1])
		}
	case cuts:
		text = request + " brings nothing new, and nothing in it conflicts"
	default:
		return ""
	}
	if cuts {
		text += fmt.Sprintf(". Yet %v deletes everything after index %d", m.To, cut.Index)
	}
	return text + "." + newCommitSentence(m.To, d.describeNewCommit())
}

// describeRestoredRules points out where a rule acts that a replay has switched on again. It covers only those decisions that
// other explanations pass over, because the rule makes a node do nothing.
func (s *explainer) describeRestoredRules() string {
	text := ""
	for _, r := range s.after.restoredRules.List() {
		for i := range s.before.Nodes {
			if was, now := &s.before.Nodes[i], &s.after.Nodes[i]; was.Up && now.Up {
				if what := s.describeRestraint(r, was, now); what != "" {
					text += fmt.Sprintf(" %s. That’s the rule “%s”.", what, r.Title())
				}
			}
		}
	}
	return text
}

// describeRestraint says what a rule has just kept a node from doing; "" if nothing.
func (s *explainer) describeRestraint(r core.Rule, was, now *Node) string {
	m := s.message()
	heeded := m != nil && s.event.Kind() == core.KindDeliver && m.To == now.ID && m.Term == now.Term && m.From == now.Leader &&
		s.effects.First(core.KindMessageLost) == nil
	last := now.Log.Last().Index
	switch r {
	case core.RuleOwnTermCommit:
		if i := now.majorityIndex(); i > now.Commit && i > was.majorityIndex() {
			if e, ok := now.Log.At(i); ok && e.ID.Term < now.Term {
				return fmt.Sprintf("A majority has entry %s, but %v leads term %d, so it doesn’t commit that entry", logIDText(e.ID), now.ID, now.Term)
			}
		}
	case core.RuleConflictOnlyCut:
		if heeded && m.Type == raftpb.MsgApp.String() && m.Entries > 0 && m.Index >= was.Commit && !s.raftLogged(now.ID, "rejected MsgApp") {
			if end := m.Index + core.Index(m.Entries); end < last {
				return fmt.Sprintf("Nothing conflicts, so %v keeps its entries after index %d", now.ID, end)
			}
		}
	case core.RuleCommitWithinMatch:
		if heeded && m.Type == raftpb.MsgHeartbeat.String() {
			if leader, _ := s.after.Node(m.From); min(leader.Commit, last) > now.Commit {
				return fmt.Sprintf("%v has committed index %d, but its heartbeat names only what it knew to match. So %v doesn’t commit its own entry %d",
					m.From, leader.Commit, now.ID, now.Commit+1)
			}
		}
	case core.RuleReadMajority:
		if now.Commit > was.Commit && now.unconfirmedReads > was.unconfirmedReads {
			return fmt.Sprintf("Before %v serves the reads that have been waiting, it checks with the others that it’s still the leader", now.ID)
		}
	case core.RuleMajorityVote:
		if c := now.Campaign; s.event.Kind() == core.KindReady && c != nil && was.Campaign != nil && len(c.Granted) > len(was.Campaign.Granted) {
			return now.voteCountText()
		}
	}
	return ""
}

// majorityIndex returns the highest index that a majority of each list of voters has acknowledged to a leader; 0 for other nodes.
func (n *Node) majorityIndex() core.Index {
	highest := core.Index(0)
	for _, p := range n.Progress {
		if p.Match > highest && n.majorityHas(n.Membership.Voters, p.Match) && n.majorityHas(n.Membership.Outgoing, p.Match) {
			highest = p.Match
		}
	}
	return highest
}

// majorityHas reports whether a majority of the voters has acknowledged an index to a leader. It is true for no voters.
func (n *Node) majorityHas(voters []core.NodeID, i core.Index) bool {
	holders := 0
	for _, id := range voters {
		if n.progressOf(id).Match >= i {
			holders++
		}
	}
	return len(voters) == 0 || 2*holders > len(voters)
}
