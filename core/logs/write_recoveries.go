package logs

import (
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

// describeForcedCluster describes a start with --force-new-cluster.
func (w findingWriter) describeForcedCluster(forced *analysis.ForcedCluster) description {
	lines, result := []*fact.Fact{forced.Start}, "makes a member the only one of its cluster"
	if forced.Dropped {
		result = "dropped all other members"
	}
	return always(
		w.claim(lines, "%s was started with `--force-new-cluster`%s, which %s.", w.ByID[forced.Start.Member].Name, w.Span(lines), result),
		w.risk(nil, "Committed writes may exist only on the dropped members, so keep their data folders."),
	)
}

// describeLostMajority describes the absences before a new cluster was forced.
func (w findingWriter) describeLostMajority(absences analysis.LostMajority) description {
	var gone []*analysis.Member
	var proofs []*fact.Fact
	for _, a := range absences {
		gone, proofs = append(gone, a.Member), append(proofs, a.StopEvidence())
	}
	return summaryOnly(w.claim(proofs, "The cluster lost its majority with %s, so no write could succeed until a new cluster was forced.", wording.NamesOf(gone)))
}

// describeSeparateClusters describes servers that won the same term with the same id.
func (w findingWriter) describeSeparateClusters(f *analysis.Finding, names analysis.SeparateClusters) description {
	who := wording.ListNames(slices.Clone(names))
	if w.Anonymous || slices.ContainsFunc(names, func(name string) bool { return !analysis.IsName(name) }) {
		who = english.CountInProse(len(names), "server")
	}
	return always(
		w.claim(f.Lines, "%s are separate clusters: each won term %d, with the same member id.", who, f.Lines[0].Term),
		w.claim(nil, "The rest of this report cannot tell them apart, and takes them for one member."),
	)
}
