package logs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// explainElection names the winner of a term and its voters.
func (w *reportWriter) explainElection(r *analysis.Leadership) Claim {
	t := w.Cluster.WinningCandidacy(r)
	if t == nil || len(t.Supporters()) == 0 {
		return w.claim([]*fact.Fact{r.Began}, "%s was the leader of term %d from %s.", r.Leader.Name, r.Term, w.FormatStart(r))
	}
	proofs := []*fact.Fact{r.Began}
	var names []string
	for _, v := range t.Supporters() {
		names, proofs = append(names, v.Voter.Name), append(proofs, v.Proof)
	}
	slices.Sort(names)
	return w.claim(proofs, "%s won the election for term %d at %s, with votes from %s.", r.Leader.Name, r.Term, w.FormatStart(r), say.List(append([]string{"itself"}, names...)))
}

// explainLostElections explains the candidacies that failed after the leader was lost.
func (w *reportWriter) explainLostElections(g *analysis.LeaderGap) (claims []Claim) {
	byMember := map[*analysis.Member][]*analysis.Candidacy{}
	rivals := map[uint64][]string{} // the candidates of each term
	for _, t := range g.Failed {
		if t.At >= g.From {
			byMember[t.Candidate] = append(byMember[t.Candidate], t)
			rivals[t.Term] = append(rivals[t.Term], t.Candidate.Name)
		}
	}
	for _, m := range w.Cluster.Members {
		if candidacies := byMember[m]; len(candidacies) > 0 {
			claims = append(claims, w.explainCandidacies(m, candidacies)...)
		}
	}
	splits := analysis.Filter(slices.Sorted(maps.Keys(rivals)), func(term uint64) bool { return len(rivals[term]) > 1 })
	for _, term := range splits[:min(len(splits), wording.ListedTermsMax)] {
		claims = append(claims, w.claim(nil, "In term %d, %s campaigned at the same time and split the vote.", term, say.List(rivals[term])))
	}
	if more := len(splits) - wording.ListedTermsMax; more > 0 {
		claims = append(claims, w.claim(nil, "The vote was split in %s.", english.CountInProse(more, "more term")))
	}
	return claims
}

// explainCandidacies explains the failed candidacies of one member.
func (w *reportWriter) explainCandidacies(m *analysis.Member, candidacies []*analysis.Candidacy) []Claim {
	var terms, refusers []string
	var proofs []*fact.Fact
	reason := ""
	for _, t := range candidacies {
		terms = append(terms, fmt.Sprint(t.Term))
		proofs = append(proofs, t.Began)
		for _, v := range t.Refusals {
			if !slices.Contains(refusers, v.Voter.Name) {
				refusers = append(refusers, v.Voter.Name)
				proofs = append(proofs, v.Proof)
			}
			reason = cmp.Or(reason, w.RefusalReason(m, v.Voter, v.Proof))
		}
	}
	noun := english.Choose(len(terms), "term", "terms")
	slices.Sort(refusers)
	if len(refusers) == 0 {
		return []Claim{w.claim(proofs, "%s campaigned in %s %s but did not get a majority of the votes.", m.Name, noun, say.List(wording.ElideTerms(terms)))}
	}
	return []Claim{w.claim(proofs, "%s campaigned in %s %s and lost: %s refused to vote for it%s.", m.Name, noun, say.List(wording.ElideTerms(terms)), say.List(refusers), reason)}
}
