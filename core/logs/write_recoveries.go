package logs

import (
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
)

// describeForcedCluster describes a start with --force-new-cluster.
func (w findingWriter) describeForcedCluster(forced *forcedCluster) description {
	lines, result := []*fact.Fact{forced.start}, "makes a member the only one of its cluster"
	if forced.dropped {
		result = "dropped all other members"
	}
	return always(
		w.claim(lines, "%s was started with `--force-new-cluster`%s, which %s.", w.byID[forced.start.Member].name, w.span(lines), result),
		w.risk(nil, "Committed writes may exist only on the dropped members, so keep their data folders."),
	)
}

// describeLostMajority describes the absences before a new cluster was forced.
func (w findingWriter) describeLostMajority(absences lostMajority) description {
	var gone []*member
	var proofs []*fact.Fact
	for _, a := range absences {
		gone, proofs = append(gone, a.member), append(proofs, a.stopEvidence())
	}
	return summaryOnly(w.claim(proofs, "The cluster lost its majority with %s, so no write could succeed until a new cluster was forced.", namesOf(gone)))
}

// describeSeparateClusters describes servers that won the same term with the same id.
func (w findingWriter) describeSeparateClusters(f *finding, names separateClusters) description {
	who := listNames(slices.Clone(names))
	if w.anonymous || slices.ContainsFunc(names, func(name string) bool { return !isName(name) }) {
		who = english.CountInProse(len(names), "server")
	}
	return always(
		w.claim(f.lines, "%s are separate clusters: each won term %d, with the same member id.", who, f.lines[0].Term),
		w.claim(nil, "The rest of this report cannot tell them apart, and takes them for one member."),
	)
}
