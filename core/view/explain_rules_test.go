package view_test

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/view"
	"glassraft/tools/suite"
)

var ruleSeeds = flag.Uint64("rule-seeds", 3, "the number of random runs without each rule, in the full suite")

// The first decision that a rule would have changed in its script, and the same event in a replay with the rule.
func TestSentencesWithoutAndWithARule(t *testing.T) {
	t.Parallel()
	want := map[core.Rule]struct{ without, with string }{
		core.RuleOneVote: {
			"S3 votes for S2 in term 1, although it has already voted for S1. The rule “One vote per term” is off. With it, S3 would have refused.",
			"S3 refuses to vote for S2 in term 1: it has already voted for S1.",
		},
		core.RuleVoteLogCheck: {
			"S3’s vote request is from term 2, so S2 moves on to that term. S2 votes for S3 in term 2, although its own log is more up to date. The rule “Voters check the log” is off. With it, S2 would have refused.",
			"S3’s vote request is from term 2, so S2 moves on to that term. S2 refuses to vote for S3 in term 2: its own log is more up to date, and ends with entry 2 (term 1).",
		},
		core.RuleLastTermFirst: {
			"S1’s vote request is from term 3, so S3 moves on to that term. S3 votes for S1 in term 3, although its own log is more up to date. The rule “Last term before length” is off. With it, S3 would have refused.",
			"S1’s vote request is from term 3, so S3 moves on to that term. S3 refuses to vote for S1 in term 3: its own log is more up to date, and ends with entry 3 (term 2).",
		},
		core.RuleOwnTermCommit: {
			"S2’s acknowledgement of index 2 arrives. A majority (S1 and S2) now has index 2 on disk. That entry is from an earlier term, but S1 commits it all the same. The rule “Commit only in your own term” is off. With it, S1 would have waited until a majority had an entry of its own term.",
			"S2’s acknowledgement arrives: S2 has everything up to index 2 on disk. A majority has acknowledged entry 2 (term 1), but S1 leads term 3, so it doesn’t commit that entry. That’s the rule “Commit only in your own term”.",
		},
		core.RuleConsistencyCheck: {
			"S1 learns from S3’s append request that S3 is the leader for term 3. The request continues after index 2, where S1 has a different entry. S1 accepts it all the same, and appends entry 3 (empty). S1 also learns that everything up to index 2 is committed and can be applied. The rule “The consistency check” is off. With it, S1 would have refused.",
			"S1 learns from S3’s append request that S3 is the leader for term 3. The request continues after index 2, but S1 has a different entry there, from term 1. So S1 refuses it, and will send an index and a term from its own log as a hint.",
		},
		core.RuleConflictOnlyCut: {
			"S1’s append request brings nothing new, and nothing in it conflicts. Yet S2 deletes everything after index 2. The rule “Delete only on conflict” is off. With it, S2 would have kept its whole log.",
			"S1’s append request brings nothing new: S2 already has these entries. Nothing conflicts, so S2 keeps its entries after index 2. That’s the rule “Delete only on conflict”.",
		},
		core.RuleCommitWithinMatch: {
			"S2’s heartbeat is from term 2, so S1 steps down as the leader for term 1 and follows S2. S1 restarts its election timer. S1 also learns that everything up to index 2 is committed and can be applied. The rule “Commit only what matches” is off. With it, S1 wouldn’t have committed index 2, because nobody had checked that its entry there is the leader’s.",
			"S2’s heartbeat is from term 2, so S1 steps down as the leader for term 1 and follows S2. S1 restarts its election timer. S2 has committed index 2, but its heartbeat names only what it knew to match. So S1 doesn’t commit its own entry 2. That’s the rule “Commit only what matches”.",
		},
		core.RuleReadMajority: {
			"A client asks S1 for x. S1 takes it for granted that it’s still the leader, and will reply without asking anybody. The rule “Ask a majority before a read” is off. With it, S1 would have asked a majority whether it still leads before it served a read.",
			"A client asks S1 for x. S1 is the leader, but before it replies, it checks with the others that it still is. This is read 1 of its term.",
		},
		core.RuleReadAfterCommit: {
			"A client asks S2 for x. S2 has committed nothing in term 2 yet, but takes the read all the same, as of index 1. S2 is the leader, but before it replies, it checks with the others that it still is. This is read 1 of its term. The rule “Commit before the first read” is off. With it, S2 would have held the read back until it had committed an entry of its own term.",
			"A client asks S2 for x. S2 has committed nothing in term 2 yet, so the read has to wait until it does.",
		},
		core.RuleOneChange: {
			"A client asks S1 for a new configuration (remove S3). S1 is the leader, so it appends the request to its log as entry 3 (term 1), for now only in memory. The rule “One change at a time” is off. With it, S1 would have refused the change, because it may not have applied an earlier one yet.",
			"A client asks S1 for a new configuration (remove S3). S1 is the leader, but it may not have applied an earlier change yet. So raft appends an empty entry instead: entry 3 (term 1).",
		},
		core.RuleMajorityVote: {
			"S2’s vote arrives. With only 2 votes, S1 is the leader for term 1. Like every new leader, it starts with an empty entry. The rule “A majority elects” is off. With it, S1 would have had to wait for a majority.",
			"S2’s vote arrives. S1 has 2 of the 3 votes it needs.",
		},
	}
	for _, r := range core.AllRules() {
		var s *stage
		var events []core.Event
		without := ""
		coretest.RunWithout(t, "..", r, 0, 0, func(config core.Config) *core.Cluster { s = newStage(t, config); return s.C }, func(e core.Event) {
			if without == "" {
				events = append(events, e)
				if s.Do(e).First(core.KindRuleIgnored) != nil {
					without = s.last.Sentence
				}
			}
		})
		s = newStage(t, s.C.Config())
		s.Do(core.Mend{})
		require.Contains(t, s.last.Sentence, "every rule of Raft is on")
		for _, e := range events {
			s.Do(e)
		}
		require.Equal(t, want[r].without, without)
		require.Equal(t, want[r].with, s.last.Sentence)
	}
}

// What a sentence claims because of a rule is compared with the frames.
func TestSentencesStayTrueWithoutARule(t *testing.T) {
	t.Parallel()
	for _, r := range core.AllRules() {
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			for seed := range suite.Size(1, *ruleSeeds) {
				var c *core.Cluster
				var after *view.Frame
				start := func(config core.Config) *core.Cluster {
					c = coretest.New(t, config).C
					after = view.Capture(c)
					return c
				}
				coretest.RunWithout(t, "..", r, seed, 400, start, func(e core.Event) {
					var m *raftpb.Message
					if i := slices.IndexFunc(c.InFlight(), func(m *core.Message) bool { return e == core.Event(core.Deliver{Msg: m.ID}) }); i >= 0 {
						m = c.InFlight()[i].Raft
					}
					effects, err := c.Do(e)
					if err != nil {
						return
					}
					before := after
					after = view.CaptureAfter(before, c)
					text := view.Explain(e, effects, before, after).Sentence
					about := fmt.Sprintf("seed %d, event %d: %s", seed, c.Events(), text)
					require.NotContains(t, text, "%!", about)
					require.Equal(t, effects.First(core.KindRuleIgnored) != nil, strings.Contains(text, "” is off. With it, "), about)
					for claim, holds := range ruleClaims(m, effects, before, after) {
						require.True(t, !strings.Contains(text, claim) || holds, "%q is false: %s", claim, about)
					}
				})
			}
		})
	}
}

// ruleClaims says for phrases of explanations whether they would be true of an event. m is the delivered message, or nil.
func ruleClaims(m *raftpb.Message, effects core.Effects, before, after *view.Frame) map[string]bool {
	claims := map[string]bool{}
	id := core.NodeID(m.GetTo())
	if changed, ok := effects.First(core.KindStateChanged).(core.StateChanged); ok {
		id = changed.Node
	} else if read, ok := effects.First(core.KindRuleIgnored).(core.RuleIgnored); ok {
		id = read.Node
	}
	was, known := before.Node(id)
	now, _ := after.Node(id)
	if !known || !now.Up || was.Commit > was.Log.Last().Index { // the frame doesn't show a snapshot that is not on disk
		return nil
	}
	if was.Campaign != nil && len(was.Membership.Outgoing) == 0 {
		votes := len(was.Campaign.Granted) + 1
		majority := 2*votes > len(was.Membership.Voters)
		claims["has a majority, and is the leader"], claims["So would a majority"], claims["would win with its own vote"] = majority, majority, majority
		claims["With only "] = !majority
	}
	if e, ok := now.Log.At(now.Commit); ok {
		claims["own term, so it’s committed"], claims["from an earlier term, but"] = e.ID.Term == now.Term, e.ID.Term < now.Term
		claims["so the read has to wait"] = e.ID.Term < now.Term && !now.Lacks(core.RuleReadAfterCommit)
	}
	claims["checks with the others that it still is"] = !now.Lacks(core.RuleReadMajority)
	if m == nil {
		return claims
	}
	last, term, index := was.Log.Last(), core.Term(m.GetLogTerm()), core.Index(m.GetIndex())
	upToDate := term > last.Term || term == last.Term && index >= last.Index
	claims["is at least as up to date"], claims["its own log is more up to date"] = upToDate, !upToDate
	claims["its own log is longer"] = last.Index > index
	spent := was.Term == core.Term(m.GetTerm()) && was.Vote != 0 && was.Vote != core.NodeID(m.GetFrom())
	claims["it remembers no other vote"], claims["it has already voted for"] = !spent, spent
	claims[": it has already voted for"] = !was.Lacks(core.RuleOneVote)
	if previous, ok := was.Log.At(index); ok {
		claims["has a different entry"] = previous.ID.Term != term
		claims["The two logs match"], claims["have the same term at"] = previous.ID.Term == term, previous.ID.Term == term
	}
	claims["conflicts with"] = slices.ContainsFunc(m.GetEntries(), func(e *raftpb.Entry) bool {
		own, ok := was.Log.At(core.Index(e.GetIndex()))
		return ok && own.ID.Term != core.Term(e.GetTerm())
	})
	claims["deletes everything after"] = now.Log.Last().Index < last.Index
	claims["already has these entries"] = now.Log.Last() == last
	return claims
}
