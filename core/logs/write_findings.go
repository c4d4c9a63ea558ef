package logs

import "slices"

// description is what a report can say about a finding.
type description struct {
	summary  []Claim  // for a main finding; the first sentence names the cause
	effect   []Claim  // what the summary says instead if it is not a main finding
	incident Incident // the evidence; it has no title if other incidents give that
	aside    []Claim  // what the incident says first if it is not a main finding
}

// findingWriter describes findings.
type findingWriter struct{ *reportWriter }

// describeFindings describes each finding, for the summary and the incidents.
func (w *reportWriter) describeFindings() {
	for _, f := range w.findings {
		d := findingWriter{w}.describe(f)
		if !f.main {
			d.incident.Claims = slices.Concat(d.aside, d.incident.Claims)
		}
		w.descriptions = append(w.descriptions, d)
	}
}

// summaryOnly describes a finding that the report leaves out unless it is a main one.
func summaryOnly(claims ...Claim) description { return description{summary: claims} }

// always describes a finding that the summary names even if it is not a main one.
func always(claims ...Claim) description { return description{summary: claims, effect: claims} }

func (w findingWriter) describe(f *finding) description {
	switch details := f.details.(type) {
	case *knownCause:
		return w.describeCause(f, details)
	case fullDatabase:
		return w.describeFullDatabase(f)
	case *lifeline:
		return w.describeFatalError(f.lines[0], details)
	case *restartLoop:
		return w.describeLoop(f, details)
	case *addition:
		return w.describeAddition(f, details)
	case *campaign:
		return w.describeCampaign(details)
	case ignoredCandidate:
		return w.describeIgnoredCandidate(f)
	case *leaderGap:
		return w.describeLostLeader(details)
	case *downtime:
		return w.describeDowntime(details)
	case *leaderlessPeriod:
		return w.describeIsolation(details)
	case *forcedCluster:
		return w.describeForcedCluster(details)
	case lostMajority:
		return w.describeLostMajority(details)
	case separateClusters:
		return w.describeSeparateClusters(f, details)
	}
	switch f.id {
	case idMemberFrozen:
		return always(w.guess(f.lines, "Probably %s froze for a while: the connections to all peers timed out together%s, and worked again at once.", namesOf(w.writersOf(f.lines)), w.span(f.lines)))
	case idRequestsFailed:
		return always(w.summariseOutages()[0])
	case idTermsSkipped:
		line := f.lines[0]
		return summaryOnly(w.guess(f.lines, "%s stood for election %d terms after its last entry, so probably a member had been cut off, or the majority had been missing.", w.byID[line.Member].name, line.Term-line.Last.Term))
	}
	return description{}
}
