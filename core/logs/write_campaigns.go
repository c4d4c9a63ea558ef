package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

// describeAddition describes how adding a voter cost the cluster its quorum.
func (w *reportWriter) describeAddition(f *analysis.Finding, a *analysis.Addition) description {
	name := f.Members[0].Name
	if f.Over {
		return onlyIfMain(w.claim(f.Lines, "Adding %s as a voter before it was running cost the cluster its quorum for %s.", name, wording.FormatDuration(a.Repaired.From-a.Added.At)))
	}
	return onlyIfMain(w.claim(f.Lines, "Adding %s as a voter cost the cluster its quorum, because the new member never responded.", name))
}

// describeIgnoredCandidate describes a candidate whose vote requests are ignored because the recipient still has a
// leader.
func (w *reportWriter) describeIgnoredCandidate(f *analysis.Finding) description {
	const text = "%s had no contact with a leader and kept asking for votes%s, although %s had a leader."
	return onlyIfMain(w.claim(f.Lines, text, f.Members[0].Name, w.Span(f.Lines), w.Cluster.ByID[f.Lines[0].Member].Name))
}

// describeCampaign describes a member's failure to win an election, in one or more attempts.
func (w *reportWriter) describeCampaign(c *analysis.Campaign) description {
	name, proofs := c.Member.Name, []*fact.Fact{c.Attempts[0]}
	for _, s := range c.Silences {
		proofs = append(proofs, s.Line)
	}
	peers, reasons := c.PeersByReason()
	clauses := analysis.Map(reasons, func(r analysis.SilenceReason) string { return w.ListPeers(peers[r]) + " " + silencePhrases[r] })
	result := fmt.Sprintf("could not win an election in %d attempts", len(c.Attempts))
	switch {
	case c.Ended:
		result = "could not win an election for " + wording.FormatDuration(c.To-c.From)
	case len(c.Attempts) == 1:
		result = "could not win the election that it started"
	}
	if w.Cluster.LackedQuorum(c) {
		result = "had no quorum and " + result
	}
	verdict := w.claim(proofs, "%s, so %s %s.", strings.Join(clauses, ", and "), name, result)
	if len(clauses) == 0 {
		verdict = w.claim(proofs, "%s %s. The logs do not show why.", name, result)
	}
	return description{ifMain: []Claim{verdict}, incident: w.campaignIncident(c)}
}

func (w *reportWriter) campaignIncident(c *analysis.Campaign) Incident {
	tried := "%s started an election %s%s."
	own := analysis.FactsBetween(c.Member.Facts, c.From, c.Attempts[len(c.Attempts)-1].At)
	if w.Cluster.PreVote && !slices.ContainsFunc(own, func(f *fact.Fact) bool { return f.Kind == fact.BecameCandidate }) {
		tried = "%s asked for pre-votes %s%s, to find out whether it could win an election."
	}
	claims := []Claim{w.claim(c.Attempts, tried, c.Member.Name, wording.FormatOccurrences(len(c.Attempts)), w.Span(c.Attempts))}
	for _, s := range c.Silences {
		claims = append(claims, w.explainMissingVote(c, s))
	}
	if c.Found != nil {
		claims = append(claims, w.claim([]*fact.Fact{c.Found}, "%s had a leader at %s.", c.Member.Name, w.When(c.Found)))
	}
	return Incident{When: w.When(c.Attempts[0]), Title: c.Member.Name + " could not win an election", Claims: claims}
}

// silencePhrases say what became of a candidate's vote requests to a peer. Each phrase follows the peer's name.
var silencePhrases = [...]string{
	analysis.SilenceStopped:  "had stopped",
	analysis.SilenceRefused:  "refused connections",
	analysis.SilenceTimedOut: "could not be reached",
	analysis.SilenceObstacle: "could not be contacted",
	analysis.SilenceIgnored:  "had a leader and ignored the vote requests",
	analysis.SilenceRejected: "rejected the vote requests",
	analysis.SilenceUnknown:  "did not respond",
	analysis.SilenceVoted:    "voted for the candidate",
}

// explainMissingVote says why a candidate did not get the vote of one peer.
func (w *reportWriter) explainMissingVote(c *analysis.Campaign, s analysis.Silence) Claim {
	lines, peer := []*fact.Fact{s.Line}, cmp.Or(w.MemberName(s.Peer), "A peer")
	if address := w.AddressOf(w.Cluster.ByID[s.Peer]); address != "" {
		peer += " at " + address
	}
	text := peer + " " + silencePhrases[s.Reason()]
	switch s.Reason() {
	case analysis.SilenceObstacle:
		return w.claim(lines, "%s got no vote from %s: %s.", c.Member.Name, peer, s.Line.Cause().Label)
	case analysis.SilenceStopped:
		lines = append(lines, s.Absence.StopEvidence())
	case analysis.SilenceRejected:
		text += w.RefusalReason(c.Member, w.Cluster.ByID[s.Peer], s.Line)
	case analysis.SilenceUnknown:
		text += ". The log does not show why"
	}
	return w.claim(lines, "%s.", text)
}
