package logs

import (
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say/english"
)

// description is what a report can say about a finding.
type description struct {
	ifMain    []Claim  // the summary's sentences if the finding is a main one; the first names the cause
	ifNotMain []Claim  // the summary's sentences otherwise
	incident  Incident // the evidence; omitted if its title is empty, as when other incidents cover it
}

// describeFindings describes each finding, for the summary and the incidents.
func (w *reportWriter) describeFindings() {
	for _, f := range w.Cluster.Findings {
		w.descriptions = append(w.descriptions, w.describe(f))
	}
}

// onlyIfMain returns a description whose claims appear in the summary only if the finding is a main one.
func onlyIfMain(claims ...Claim) description { return description{ifMain: claims} }

// evenIfNotMain returns a description whose claims appear in the summary even if the finding is not a main one.
func evenIfNotMain(claims ...Claim) description {
	return description{ifMain: claims, ifNotMain: claims}
}

func (w *reportWriter) describe(f *analysis.Finding) description {
	switch details := f.Details.(type) {
	case *analysis.KnownCause:
		return w.describeCause(f, details)
	case analysis.FullDatabase:
		return w.describeFullDatabase(f)
	case *analysis.Lifeline:
		return w.describeFatalError(f.Lines[0], details)
	case *analysis.RestartLoop:
		return w.describeRestartLoop(f, details)
	case *analysis.Addition:
		return w.describeAddition(f, details)
	case *analysis.Campaign:
		return w.describeCampaign(details)
	case analysis.IgnoredCandidate:
		return w.describeIgnoredCandidate(f)
	case *analysis.LeaderGap:
		return w.describeLostLeader(details)
	case *analysis.Downtime:
		return w.describeDowntime(details)
	case *analysis.LeaderlessPeriod:
		return w.describeIsolation(details)
	case *analysis.ForcedCluster:
		return w.describeForcedCluster(details)
	case *analysis.Rollback:
		return describeRollback(w, f, details)
	case analysis.LostMajority:
		return w.describeLostMajority(details)
	case analysis.Split:
		return w.describeSplit(f, details)
	}
	switch f.ID {
	case analysis.IDMemberFrozen:
		return evenIfNotMain(w.guess(f.Lines, "%s probably froze for a while: the connections to all peers timed out together%s, and then recovered immediately.", wording.NamesOf(w.Cluster.WritersOf(f.Lines)), w.Span(f.Lines)))
	case analysis.IDRestored, analysis.IDPartlyRestored, analysis.IDNewCluster:
		return w.describeOrigin(f)
	case analysis.IDDefragmentation:
		text := english.Choose(len(f.Lines), "A defragmentation on {member} took {took}", "Defragmentations on {member} took up to {took}")
		return evenIfNotMain(w.claim(f.Lines, "%s and blocked requests.", w.Placeholders(f.Lines)(text)))
	case analysis.IDRequestsFailed:
		return evenIfNotMain(w.summariseOutages())
	case analysis.IDTermsSkipped:
		line := f.Lines[0]
		return onlyIfMain(w.guess(f.Lines, "%s started an election %d terms after the term of its last Raft entry. This probably means that a member had been cut off, or that the cluster had lost quorum.", w.Cluster.ByID[line.Member].Name, line.Term-line.Last.Term))
	}
	return description{}
}
