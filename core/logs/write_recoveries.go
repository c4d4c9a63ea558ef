package logs

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
	"glassraft/core/say/english"
)

// describeForcedCluster describes a start with --force-new-cluster.
func (w *reportWriter) describeForcedCluster(forced *analysis.ForcedCluster) description {
	lines, result := []*fact.Fact{forced.Start}, "makes a member the only member of its cluster"
	if forced.Dropped {
		result = "dropped all other members"
	}
	name := w.Cluster.ByID[forced.Start.Member].Name
	claims := []Claim{w.claim(lines, "%s was started with `--force-new-cluster`%s, which %s.", name, w.Span(lines), result)}
	if forced.StillRun != nil {
		claims = append(claims, w.risk(nil, "%s are still running as the old cluster, so there are now two clusters that may accept writes.", wording.NamesOf(forced.StillRun)))
	}
	loss := "Committed writes may exist only on the dropped members, so keep their data directories."
	if forced.LeftBehind {
		loss = "The other members had continued without " + name + ". Committed writes may exist only on the dropped members, so keep their data directories."
	}
	if forced.Dropped || w.Cluster.ProvenVoters() == nil {
		claims = append(claims, w.risk(nil, "%s", loss))
	}
	return evenIfNotMain(claims...)
}

// describeLostMajority describes the absences that cost the cluster its quorum before a member was started with
// --force-new-cluster.
func (w *reportWriter) describeLostMajority(absences analysis.LostMajority) description {
	var gone []*analysis.Member
	var proofs []*fact.Fact
	for _, a := range absences {
		gone, proofs = append(gone, a.Member), append(proofs, a.StopEvidence())
	}
	return onlyIfMain(w.claim(proofs, "The cluster lost quorum when it lost %s, so no write could succeed until a new cluster was forced.", wording.NamesOf(gone)))
}

// describeSplit describes servers that run as separate clusters. Each of these clusters gets a report, but only the
// first report has the details.
func (w *reportWriter) describeSplit(f *analysis.Finding, all analysis.Split) description {
	strays, restored := all.Strays()
	switch {
	case slices.Contains(strays, w.Cluster):
		return evenIfNotMain(w.claim(f.Lines, "This report is about %s after the restore. See the first report for what to do.", serversOf(w.Cluster)))
	case all[0] != w.Cluster:
		return evenIfNotMain(w.claim(f.Lines, "%s ran as one of several separate clusters. See the first report for what to do.", serversOf(w.Cluster)))
	case len(strays) > 0:
		return w.describeRestoredApart(f, strays, restored)
	}
	names := analysis.Map(all, serversOf)
	slices.SortFunc(names, analysis.CompareNames)
	who := "The servers are running as " + wording.SpellNumber(len(names)) + " separate clusters"
	if !w.Anonymous {
		who += " (" + strings.Join(wording.ShortenList(names, "other"), "; ") + ")"
	}
	reason := ", although they used to be one cluster"
	if len(w.Cluster.Members) > 0 && all[1].ByID[w.Cluster.Members[0].ID] != nil {
		reason = " with the same member ID, as happens after a restore without `--initial-cluster`"
	}
	return evenIfNotMain(
		w.claim(f.Lines, "%s%s.", who, reason),
		w.risk(nil, "Each cluster that has a quorum accepts writes independently, so clients can read different values for the same key."),
	)
}

// describeRestoredApart describes members that were restored from a snapshot into separate clusters (the strays), while
// the rest of the original cluster kept running.
func (w *reportWriter) describeRestoredApart(f *analysis.Finding, strays []*analysis.Cluster, restored []*analysis.Member) description {
	starts := analysis.Map(restored, func(m *analysis.Member) *fact.Fact { return analysis.First(m.Facts, (*fact.Fact).IsRestoredStart) })
	who := wording.NamesOf(restored) + english.Choose(len(restored), " was", " were")
	if w.Anonymous { // Anonymous names such as S1 mean different members in each cluster.
		who = "Part of the cluster was"
	}
	risk := "The restored data lacks the writes that the cluster accepted after the snapshot."
	if slices.ContainsFunc(strays, func(c *analysis.Cluster) bool { return len(c.Leaderships) > 0 }) {
		risk = "The restored side has also had a leader, so each side may have writes that the other lacks."
	}
	return evenIfNotMain(
		w.claim(slices.Concat(starts, f.Lines), "%s restored from a snapshot, but the other members kept their data and still have a leader.", who),
		w.risk(nil, "%s", risk),
	)
}

// serversOf lists the members of a cluster whose logs were read.
func serversOf(cluster *analysis.Cluster) string {
	return wording.NamesOf(analysis.Filter(cluster.Members, func(m *analysis.Member) bool { return m.HasLog }))
}

// describeOrigin describes a cluster that was restored from a snapshot, or whose members started without data and
// replaced an earlier cluster.
func (w *reportWriter) describeOrigin(f *analysis.Finding) description {
	switch f.ID {
	case analysis.IDRestored:
		return evenIfNotMain(w.claim(f.Lines, "The cluster started from a restored snapshot%s, so it lacks any writes made after the snapshot was taken.", w.Span(f.Lines)))
	case analysis.IDPartlyRestored:
		return evenIfNotMain(
			w.guess(f.Lines, "Probably only part of the cluster was restored%s: %s joined the restored cluster with data from before the restore.", w.Span(f.Lines), wording.NamesOf(f.Members)),
			w.risk(nil, "The members' data may differ even though they all look healthy, or the old data may have undone the restore."),
		)
	}
	risk := w.risk(nil, "The new cluster has none of the previous cluster's keys.")
	if len(f.Members) > 0 {
		risk = w.risk(nil, "%s joined the new cluster with the previous cluster's data, so the members' data may differ.", wording.NamesOf(f.Members))
	}
	return evenIfNotMain(w.claim(f.Lines, "The members started without data%s, and bootstrapped a new cluster in place of the previous one.", w.Span(f.Lines)), risk)
}

// markReplaced handles a cluster that another has replaced. It says so at the top of the summary, and clears the
// statuses, which no longer apply.
func (w *reportWriter) markReplaced() {
	if w.out.Replaced = w.Cluster.Successor != nil; !w.out.Replaced {
		return
	}
	for i := range w.out.Summary {
		w.out.Summary[i].Status = recording.NoStatus
	}
	w.out.Summary = slices.Insert(w.out.Summary, 0, w.claim(nil, "This cluster is no longer running: later log lines show its servers in a different cluster."))
}
