package logs

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/say"
)

// explainElection names the winner of a term and its voters.
func (w *reportWriter) explainElection(r *leadership) Claim {
	t := w.winningCandidacy(r)
	if t == nil || len(t.supporters()) == 0 {
		return w.claim([]*fact.Fact{r.began}, "%s led term %d from %s.", r.leader.name, r.term, w.formatStart(r))
	}
	proofs := []*fact.Fact{r.began}
	var names []string
	for _, v := range t.supporters() {
		names, proofs = append(names, v.voter.name), append(proofs, v.proof)
	}
	slices.Sort(names)
	return w.claim(proofs, "%s won term %d at %s. It had its own vote and %s of %s.", r.leader.name, r.term, w.formatStart(r), english.Choose(len(names), "that", "those"), say.List(names))
}

// explainLostElections explains the candidacies that failed after the leader was lost.
func (w *reportWriter) explainLostElections(g *leaderGap) (claims []Claim) {
	byMember := map[*member][]*candidacy{}
	for _, t := range g.failed {
		if t.at >= g.from {
			byMember[t.candidate] = append(byMember[t.candidate], t)
		}
	}
	for _, m := range w.members {
		if candidacies := byMember[m]; len(candidacies) > 0 {
			claims = append(claims, w.explainCandidacies(m, candidacies)...)
		}
	}
	splits := 0
	for _, e := range w.electionsFrom(g.before.term + 1) {
		if g.after != nil && e.term >= g.after.term {
			break
		}
		var names []string
		for _, t := range e.candidacies {
			if !t.won && t.at >= g.from {
				names = append(names, t.candidate.name)
			}
		}
		if len(names) < 2 {
			continue
		}
		if splits++; splits <= listedTermsMax {
			claims = append(claims, w.claim(nil, "In term %d, %s stood at the same time and split the votes.", e.term, say.List(names)))
		}
	}
	if splits > listedTermsMax {
		claims = append(claims, w.claim(nil, "The votes were split in %s.", english.CountInProse(splits-listedTermsMax, "more term")))
	}
	return claims
}

// explainCandidacies explains the failed candidacies of one member.
func (w *reportWriter) explainCandidacies(m *member, candidacies []*candidacy) []Claim {
	var terms, refusers []string
	var proofs []*fact.Fact
	reason := ""
	for _, t := range candidacies {
		terms = append(terms, fmt.Sprint(t.term))
		proofs = append(proofs, t.began)
		for _, v := range t.refusals {
			if !slices.Contains(refusers, v.voter.name) {
				refusers = append(refusers, v.voter.name)
				proofs = append(proofs, v.proof)
			}
			reason = cmp.Or(reason, w.refusalReason(m, v.voter, v.proof))
		}
	}
	noun := english.Choose(len(terms), "term", "terms")
	slices.Sort(refusers)
	if len(refusers) == 0 {
		return []Claim{w.claim(proofs, "%s stood for election in %s %s and got no majority.", m.name, noun, say.List(elideTerms(terms)))}
	}
	claims := []Claim{w.claim(proofs, "%s stood for election in %s %s and lost: %s refused%s.", m.name, noun, say.List(elideTerms(terms)), say.List(refusers), reason)}
	if len(candidacies) > 1 {
		claims = append(claims, w.claim(proofs, "Each attempt made the others wait again before they stood themselves."))
	}
	return claims
}
