package logs

import (
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

// describeRollback describes members that restarted with no data or outdated data, and says whether the writes that
// they lost survive elsewhere.
func describeRollback(w *reportWriter, f *analysis.Finding, r *analysis.Rollback) description {
	var claims []Claim
	newClaim := w.risk
	if f.Over {
		newClaim = w.claim
	}
	for i, start := range f.Lines {
		how := "with older data"
		if start.IsRestoredStart() {
			how = "with data restored from a snapshot"
		} else if start.Last.Index == 0 {
			how = "without its data"
		}
		claims = append(claims, newClaim([]*fact.Fact{r.Proofs[i], start}, "%s came back %s%s, under its old member ID.", f.Members[i].Name, how, w.Span(f.Lines[i:i+1])))
	}
	who, holders := wording.NamesOf(f.Members), "the other members"
	if len(r.Holders) > 0 && w.Cluster.KnowsVoters {
		holders = wording.NamesOf(r.Holders)
	}
	switch {
	case r.Outcome == analysis.WritesGone:
		claims = append(claims, w.claim(nil, "The cluster may be missing writes that existed only in the previous data."))
	case f.Over: // Say nothing: logs cannot prove that every write survived.
	case r.Outcome == analysis.WritesKept:
		claims = append(claims, w.claim(nil, "The other members have a leader, and still have the writes that %s lost. In a new election, a vote from %[1]s could elect a leader that lacks those writes.", who))
	case r.Outcome == analysis.WritesUnknown:
		claims = append(claims, w.risk(nil, "These logs do not show whether the other members still have a leader. If they don't, acknowledged writes may be lost in the next election."))
	default:
		if l := r.Elected; l != nil {
			claims = append(claims, w.claim([]*fact.Fact{l.Began}, "%s then won the election for term %d with a vote from a member that had lost data.", l.Leader.Name, l.Term))
		}
		claims = append(claims, w.risk(nil, "Acknowledged writes may be lost: the most recent writes that %s had stored may now exist only on %s.", who, holders))
	}
	return evenIfNotMain(claims...)
}
