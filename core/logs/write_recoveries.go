package logs

import (
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
)

// describeForcedCluster describes a start with --force-new-cluster.
func (w *reportWriter) describeForcedCluster(forced *analysis.ForcedCluster) description {
	lines, result := []*fact.Fact{forced.Start}, "makes a member the only one of its cluster"
	if forced.Dropped {
		result = "dropped all other members"
	}
	name := w.Cluster.ByID[forced.Start.Member].Name
	claims := []Claim{w.claim(lines, "%s was started with `--force-new-cluster`%s, which %s.", name, w.Span(lines), result)}
	if forced.StillRun != nil {
		claims = append(claims, w.risk(nil, "%s still run as the old cluster, so there are two that may accept writes.", wording.NamesOf(forced.StillRun)))
	}
	loss := "Committed writes may exist only on the dropped members, so keep their data folders."
	if forced.LeftBehind {
		loss = "The others had gone on without " + name + ": committed writes may exist only on the dropped members, so keep their data folders."
	}
	if forced.Dropped || w.Cluster.ProvenVoters() == nil {
		claims = append(claims, w.risk(nil, "%s", loss))
	}
	return always(claims...)
}

// describeLostMajority describes the absences before a new cluster was forced.
func (w *reportWriter) describeLostMajority(absences analysis.LostMajority) description {
	var gone []*analysis.Member
	var proofs []*fact.Fact
	for _, a := range absences {
		gone, proofs = append(gone, a.Member), append(proofs, a.StopEvidence())
	}
	return summaryOnly(w.claim(proofs, "The cluster lost its majority with %s, so no write could succeed until a new cluster was forced.", wording.NamesOf(gone)))
}

// describeSplit describes servers that run as separate clusters. Only the report about the first of them has the details.
func (w *reportWriter) describeSplit(f *analysis.Finding, all analysis.Split) description {
	strays, restored := all.Strays()
	switch {
	case slices.Contains(strays, w.Cluster):
		return always(w.claim(f.Lines, "This report is about %s after the restore; the first report says what to do.", serversOf(w.Cluster)))
	case all[0] != w.Cluster:
		return always(w.claim(f.Lines, "%s ran as one of these separate clusters; the first report says what to do.", serversOf(w.Cluster)))
	case len(strays) > 0:
		return w.describeStrays(f, strays, restored)
	}
	names := analysis.Map(all, serversOf)
	slices.SortFunc(names, analysis.CompareNames)
	who := "The servers run as " + wording.SpellNumber(len(names)) + " separate clusters"
	if !w.Anonymous {
		who += " (" + strings.Join(wording.ShortenList(names, "other"), "; ") + ")"
	}
	reason := ", although they were one before"
	if len(w.Cluster.Members) > 0 && all[1].ByID[w.Cluster.Members[0].ID] != nil {
		reason = " with the same member id, as after a restore without `--initial-cluster`"
	}
	return always(
		w.claim(f.Lines, "%s%s.", who, reason),
		w.risk(nil, "Each that has a majority accepts writes by itself, so clients can read different values for one key."),
	)
}

// describeStrays describes members that were restored while the rest of their cluster went on.
func (w *reportWriter) describeStrays(f *analysis.Finding, strays []*analysis.Cluster, restored []*analysis.Member) description {
	starts := analysis.Map(restored, func(m *analysis.Member) *fact.Fact { return analysis.First(m.Facts, (*fact.Fact).IsRestoredStart) })
	who := wording.NamesOf(restored) + english.Choose(len(restored), " was", " were")
	if w.Anonymous { // Each cluster numbers its members by itself.
		who = "A part of the cluster was"
	}
	risk := "The restored data lacks the writes that the cluster accepted after the snapshot."
	if slices.ContainsFunc(strays, func(c *analysis.Cluster) bool { return len(c.Leaderships) > 0 }) {
		risk = "The restored data has had a leader, too, so each side may have writes that the other lacks."
	}
	return always(
		w.claim(slices.Concat(starts, f.Lines), "%s restored from a snapshot, but the other members kept their data and still have a leader.", who),
		w.risk(nil, "%s", risk),
	)
}

// serversOf lists the members of a cluster whose logs were read.
func serversOf(cluster *analysis.Cluster) string {
	return wording.NamesOf(analysis.Filter(cluster.Members, func(m *analysis.Member) bool { return m.HasLog }))
}

// describeOrigin describes a cluster that comes from a restore, or has started without data in place of another.
func (w *reportWriter) describeOrigin(f *analysis.Finding) description {
	switch f.ID {
	case analysis.IDRestored:
		return always(w.claim(f.Lines, "The cluster started from a restored snapshot%s, so it lacks any writes that came after that snapshot.", w.Span(f.Lines)))
	case analysis.IDPartlyRestored:
		return always(
			w.guess(f.Lines, "Probably only a part of the cluster was restored%s: %s joined it with the data from before.", w.Span(f.Lines), wording.NamesOf(f.Members)),
			w.risk(nil, "The members' data may differ, although all look healthy, or the old data may have undone the restore."),
		)
	}
	risk := w.risk(nil, "It has none of the earlier cluster's keys.")
	if len(f.Members) > 0 {
		risk = w.risk(nil, "%s joined it with the earlier cluster's data, so the members' data may differ.", wording.NamesOf(f.Members))
	}
	return always(w.claim(f.Lines, "The members started without data%s, and founded a new cluster in place of the earlier one.", w.Span(f.Lines)), risk)
}

// markReplaced makes the report about a cluster that no longer runs a matter of the past.
func (w *reportWriter) markReplaced() {
	if w.out.Replaced = w.Cluster.Successor != nil; !w.out.Replaced {
		return
	}
	for i := range w.out.Summary {
		w.out.Summary[i].Status = recording.NoStatus
	}
	w.out.Summary = slices.Insert(w.out.Summary, 0, w.claim(nil, "This cluster no longer runs: later lines show its servers in another one."))
}
