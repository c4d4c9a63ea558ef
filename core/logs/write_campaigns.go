package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
)

// describeAddition describes a new voter that cost the majority.
func (w findingWriter) describeAddition(f *finding, a *addition) description {
	name := f.members[0].name
	if f.over {
		return summaryOnly(w.claim(f.lines, "Adding %s as a voter before it ran cost the cluster its majority for %s.", name, formatDuration(a.repaired.from-a.added.At)))
	}
	return summaryOnly(w.claim(f.lines, "Adding %s as a voter cost the cluster its majority, because the new member never answered.", name))
}

// describeIgnoredCandidate describes a member that keeps asking for the vote of one that has a leader.
func (w findingWriter) describeIgnoredCandidate(f *finding) description {
	const text = "%s heard from no leader and kept asking for votes%s, although %s had one."
	return summaryOnly(w.claim(f.lines, text, f.members[0].name, w.span(f.lines), w.byID[f.lines[0].Member].name))
}

// describeCampaign describes a campaign in vain.
func (w findingWriter) describeCampaign(c *campaign) description {
	name, proofs := c.member.name, []*fact.Fact{c.attempts[0]}
	for _, s := range c.silences {
		proofs = append(proofs, s.line)
	}
	var clauses []string
	peers, reasons := c.peersBy()
	for _, reason := range reasons {
		clauses = append(clauses, w.listPeers(peers[reason])+" "+silencePhrases[reason])
	}
	result := fmt.Sprintf("got no majority in %d attempts to be elected", len(c.attempts))
	switch {
	case c.ended:
		result = "got no majority for " + formatDuration(c.to-c.from)
	case len(c.attempts) == 1:
		result = "got no majority when it stood for election"
	}
	verdict := w.claim(proofs, "%s, so %s %s.", strings.Join(clauses, ", and "), name, result)
	if len(clauses) == 0 {
		verdict = w.claim(proofs, "%s %s; the lines do not say why.", name, result)
	}
	return description{summary: []Claim{verdict}, incident: w.campaignIncident(c)}
}

func (w findingWriter) campaignIncident(c *campaign) Incident {
	tried := "It stood for election %s%s."
	own := factsBetween(c.member.facts, c.from, c.attempts[len(c.attempts)-1].At)
	if w.preVote && !slices.ContainsFunc(own, func(f *fact.Fact) bool { return f.Kind == fact.BecameCandidate }) {
		tried = "It asked %s%s whether it could win an election (pre-vote)."
	}
	claims := []Claim{w.claim(c.attempts, tried, formatOccurrences(len(c.attempts)), w.span(c.attempts))}
	for _, s := range c.silences {
		claims = append(claims, w.explainSilence(c, s))
	}
	if c.found != nil {
		claims = append(claims, w.claim([]*fact.Fact{c.found}, "It had a leader at %s.", w.when(c.found)))
	}
	return Incident{When: w.when(c.attempts[0]), Title: c.member.name + " campaigned in vain", Claims: claims}
}

// silencePhrases say what a peer did instead of voting.
var silencePhrases = [...]string{
	silenceStopped:  "had stopped",
	silenceRefused:  "refused connections",
	silenceTimedOut: "could not be reached",
	silenceObstacle: "could not be contacted",
	silenceIgnored:  "had a leader and ignored the requests for votes",
	silenceRejected: "rejected the requests for votes",
	silenceUnknown:  "did not answer",
	silenceVoted:    "voted for it",
}

// explainSilence says why a candidate did not get the vote of one peer.
func (w findingWriter) explainSilence(c *campaign, s silence) Claim {
	lines, peer := []*fact.Fact{s.line}, cmp.Or(w.memberName(s.peer), "A peer")
	if address := w.addressOf(w.byID[s.peer]); address != "" {
		peer += " at " + address
	}
	text := peer + " " + silencePhrases[s.reason()]
	switch s.reason() {
	case silenceObstacle:
		return w.claim(lines, "No vote came from %s. %s.", peer, w.placeholders(lines)(s.line.Cause().Clause(w.isEtcd())))
	case silenceStopped:
		lines = append(lines, s.absence.stopEvidence())
	case silenceRejected:
		text += w.refusalReason(c.member, w.byID[s.peer], s.line)
	case silenceUnknown:
		text += "; the log doesn't say why"
	}
	return w.claim(lines, "%s.", text)
}
