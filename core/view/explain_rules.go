package view

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

// This file explains decisions that depend on a rule of Raft that is switched off (core.Options.Without), or that has
// been restored. A run can be replayed with a core.Mend event, which restores all the rules that its options switch off
// (core.Cluster.RestoredRules).

// describeIgnoredRules says what each rule that is switched off would have prevented in this event.
func describeIgnoredRules(s *step) string {
	if s.effects.First(core.KindRuleIgnored) == nil {
		return ""
	}
	text := ""
	for _, r := range core.AllRules() {
		if fx, ok := s.ignoredRule(r); ok {
			text = say.Sentences(text, say.Fill("The rule “{rule}” is off. With it, {node} {decision}.", r.Title(), fx.Node, decisionWithRule(s.forNode(fx.Node), fx)))
		}
	}
	return text
}

// decisionWithRule says what the node would have done if the rule were on, as a phrase that follows the node's name.
func decisionWithRule(s nodeStep, fx core.RuleIgnored) say.Text {
	switch fx.Rule {
	case core.RuleLastTermFirst:
		if logged.Contains(s.effects, "rejected %s from", s.message().Type) {
			return "would have agreed" // Translators: The {decision} after "With it, S2".
		}
	case core.RuleOwnTermCommit:
		return "would have waited until a majority had an entry of its own term" // Translators: The {decision} after "With it, S2".
	case core.RuleConflictOnlyCut:
		return "would have kept its whole log" // Translators: The {decision} after "With it, S2".
	case core.RuleCommitWithinMatch:
		return say.Fill("wouldn’t have committed index {index}, because nobody had checked that its entry there is the leader’s", fx.Index) // Translators: The {decision} after "With it, S2".
	case core.RuleReadMajority:
		return "would have asked a majority whether it still leads before it served a read" // Translators: The {decision} after "With it, S2".
	case core.RuleReadAfterCommit:
		return "would have held the read back until it had committed an entry of its own term" // Translators: The {decision} after "With it, S2".
	case core.RuleOneChange:
		return "would have refused the change, because it may not have applied an earlier one yet" // Translators: The {decision} after "With it, S2".
	case core.RuleMajorityVote:
		return "would have had to wait for a majority" // Translators: The {decision} after "With it, S2".
	}
	return "would have refused" // Translators: The {decision} after "With it, S2".
}

// describeRestoredRules points out what a restored rule prevented in this event. It covers only the cases in which the
// rule makes a node do nothing, which the other explanations would not mention.
func describeRestoredRules(s *step) string {
	text := ""
	for _, r := range s.after.restoredRules.List() {
		for i := range s.before.Nodes {
			if prevented := describePrevented(s.forNode(s.before.Nodes[i].ID), r); prevented != "" {
				text = say.Sentences(text, fullStop(prevented), say.Fill("That’s the rule “{rule}”.", r.Title()))
			}
		}
	}
	return text
}

// describePrevented says what a rule has just kept a node from doing; "" if nothing.
func describePrevented(s nodeStep, r core.Rule) string {
	was, now := s.was, s.now
	if !was.Up || !now.Up {
		return ""
	}
	last := now.Log.Last().Index
	switch r {
	case core.RuleOwnTermCommit:
		if d, expected := decideCommit(s, nil); expected == Failed && d.Outcome == Failed {
			return say.Fill("A majority has acknowledged entry {entry}, but {node} leads term {term}, so it doesn’t commit that entry", logIDText(d.Decider().Left), s.id, now.Term)
		}
	case core.RuleConflictOnlyCut:
		m, received := s.fromLeader(raftpb.MsgApp)
		if received && m.Entries > 0 && m.Index >= was.Commit && !s.rejectedAppend() {
			if end := m.Index + core.Index(m.Entries); end < last {
				return say.Fill("Nothing conflicts, so {node} keeps its entries after index {index}", s.id, end)
			}
		}
	case core.RuleCommitWithinMatch:
		if m, received := s.fromLeader(raftpb.MsgHeartbeat); received {
			if leader, _ := s.after.Node(m.From); min(leader.Commit, last) > now.Commit {
				return say.Fill("{sender} has committed index {index}, but its heartbeat names only what it knew to match. So {node} doesn’t commit its own entry {next}", m.From, leader.Commit, s.id, now.Commit+1)
			}
		}
	case core.RuleReadMajority:
		if now.Commit > was.Commit && now.unconfirmedReads > was.unconfirmedReads {
			return say.Fill("Before {node} serves the reads that have been waiting, it checks with the others that it’s still the leader", s.id)
		}
	case core.RuleMajorityVote:
		isCampaigning := was.Campaign != nil && now.Campaign != nil
		if s.event.Kind() == core.KindReady && isCampaigning && len(now.Campaign.Granted) > len(was.Campaign.Granted) {
			return now.voteCountText()
		}
	}
	return ""
}
