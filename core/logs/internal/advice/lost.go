package advice

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// serversWithLostData returns the lost servers: those whose data is damaged, rolled back or from another cluster, so
// that no restart or setting can bring them back.
func serversWithLostData(cluster *analysis.Cluster) []analysis.Casualty {
	lost := slices.DeleteFunc(cluster.Casualties(), func(c analysis.Casualty) bool { return !hasDamagedData(c) })
	add := func(m *analysis.Member, line *fact.Fact) {
		if !isLost(m, lost) && !cluster.WasRemoved(m) {
			settings := cluster.Logs.ProcessOf(line).Settings.Or(m.Settings)
			lost = append(lost, analysis.Casualty{Member: m, Name: m.OwnName, Line: line, Settings: settings})
		}
	}
	for _, f := range cluster.Findings {
		switch details := f.Details.(type) {
		case *analysis.Rollback:
			for i, m := range f.Members {
				mayCatchUp := details.Outcome != analysis.WritesAtRisk && !f.Lines[i].IsRestoredStart() && !slices.Contains(cluster.MissingMembers(), m)
				if !f.Over && !mayCatchUp {
					add(m, f.Lines[i])
				}
			}
		case analysis.Split:
			for _, c := range restoredApart(details) {
				add(c.Member, c.Line)
			}
		case *analysis.KnownCause:
			if details.Founder == nil || f.Over {
				continue
			}
			for _, a := range cluster.LastAbsences() {
				if start := cluster.OwnClusterStartDuring(a); start != nil && !a.Returned && !cluster.NeverJoined(a) {
					add(a.Member, start)
				}
			}
		}
	}
	return lost
}

// restoredApart returns the members that are missing from the split's first cluster because they were restored from a
// snapshot into separate clusters. It returns nil if the split also has any other cause.
func restoredApart(split analysis.Split) (all []analysis.Casualty) {
	missing := split[0].MissingMembers()
	for _, cluster := range split[1:] {
		for _, stray := range analysis.Filter(cluster.Members, func(m *analysis.Member) bool { return m.HasLog }) {
			start := slices.IndexFunc(stray.Facts, (*fact.Fact).IsRestoredStart)
			i := slices.IndexFunc(missing, func(m *analysis.Member) bool {
				return m.OwnName == stray.OwnName && m.OwnName != "" || m.ID == stray.ID && !m.HasLog
			})
			if start < 0 || i < 0 {
				return nil
			}
			all = append(all, analysis.Casualty{Member: missing[i], Line: stray.Facts[start]})
		}
	}
	return all
}

// hasDamagedData reports whether no restart, upgrade or setting can make a server use its data again.
func hasDamagedData(c analysis.Casualty) bool {
	switch c.Line.Cause().MayNeed {
	case cause.ReplaceData, cause.ReplaceLog:
		return !isFixedByPatchRelease(c.Line, c.Settings.Release)
	case cause.ReplaceIfAgain:
		return c.Repeats
	case cause.ReplaceIfKnown:
		return c.Member != nil && slices.ContainsFunc(c.Member.Facts, func(f *fact.Fact) bool { return f.Kind == fact.Published })
	}
	return false
}

// isFixedByPatchRelease reports whether upgrading to a later patch release repairs the damage that a line shows. That
// is the case for a torn WAL record in etcd 3.5.0 to 3.5.6. If the release is unknown (0), the message decides: only
// 3.5.5 and later log "recBytes", and 3.5.7 and later also log "unexpected EOF".
func isFixedByPatchRelease(line *fact.Fact, release fact.Release) bool {
	if !strings.Contains(line.Quote, cause.TornRecord) || strings.Contains(line.Quote, "unexpected EOF") {
		return false
	}
	if release == 0 {
		return strings.Contains(line.Quote, "recBytes")
	}
	return 3_05_000 <= release && release < 3_05_007
}

func isLost(m *analysis.Member, lost []analysis.Casualty) bool {
	return slices.ContainsFunc(lost, func(c analysis.Casualty) bool { return c.Member == m })
}

// membersBesides returns the cluster's members without the lost servers.
func membersBesides(cluster *analysis.Cluster, lost []analysis.Casualty) []*analysis.Member {
	return slices.DeleteFunc(slices.Clone(cluster.Members), func(m *analysis.Member) bool { return cluster.WasRemoved(m) || isLost(m, lost) })
}
