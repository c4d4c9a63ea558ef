package analysis

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// KnownCause has the details of a finding whose Row is set.
type KnownCause struct {
	OwnRank cause.Rank // the rank before the finding was demoted to a symptom of another
	Quoted  *fact.Fact // the most informative line, which the report quotes

	Cleared    *fact.Fact  // the line that shows that its alarm was cleared; may be nil
	IsStale    bool        // the cause raises an alarm, but was last logged long ago or before a repair
	RepairedBy *fact.Fact  // the line that shows that repair; may be nil
	Settled    *Membership // the later membership change that resolved a refused change; may be nil

	Founder    *Member // the member that has bootstrapped a cluster of its own; may be nil
	Moved      *Member // the member whose peer URL differs from its registered one; may be nil
	IsStranger bool    // the failed connections came from outside the cluster

	Blocked            []*Campaign // the campaigns that fail because of this cause
	CoveredByCampaigns bool        // the lines are about unreachable peers that a campaign already reports
}

// addKnownCauses adds a finding for each row of the table of causes that some line shows, in the table's order.
func addKnownCauses(an *Cluster) {
	byRow := map[uint16][]*fact.Fact{}
	hasBadSignature := slices.ContainsFunc(an.Signs, func(f *fact.Fact) bool { return f.Cause().ID == cause.TokenSignature })
	hasEarlyCertificate := map[cause.Rank]bool{}
	for _, f := range an.Signs {
		if f.Cause().IsAboutEarlyCertificate() {
			hasEarlyCertificate[f.Cause().Rank] = true
		}
	}
	for _, f := range an.Signs {
		// etcd follows the reason for rejecting a JWT with a general line, which by itself suggests an expired token.
		isExplained := hasBadSignature && f.Cause().ID == cause.TokenInvalid && strings.Contains(f.Quote, "invalid auth token")
		isMisleadingAlert := hasEarlyCertificate[f.Cause().Rank] && strings.Contains(f.Quote, cause.ExpiredAlert)
		if !f.Cause().EndsTopic && !isExplained && !isMisleadingAlert {
			byRow[f.Sign] = append(byRow[f.Sign], f)
		}
	}
	for _, row := range slices.Sorted(maps.Keys(byRow)) {
		slices.SortStableFunc(byRow[row], func(a, b *fact.Fact) int { return cmp.Compare(an.TimeOf(a), an.TimeOf(b)) })
		found := causeFinding(an, byRow[row])
		if an.HasOngoing(func(earlier *Finding) bool { return areSameProblem(an, earlier, found) }) {
			found.Rank, found.isConsequence = cause.Symptom, true
		}
		addFinding(an, found)
	}
}

// areSameProblem reports whether found is just another aspect of an earlier finding, like the two ends of a failed TLS
// handshake. Fatal errors of different members are always separate problems.
func areSameProblem(an *Cluster, earlier, found *Finding) bool {
	sharesTopic := found.Row.Topic != 0 && earlier.Row.Topic == found.Row.Topic
	if !sharesTopic || earlier.isConsequence || earlier.Rank > found.Rank {
		return false
	}
	if found.Rank != cause.Fatal {
		return true
	}
	earlierWriters := an.IdentifyWriters(earlier.Lines)
	return !slices.ContainsFunc(an.IdentifyWriters(found.Lines), func(w writer) bool { return !slices.Contains(earlierWriters, w) })
}

// causeFinding returns the finding for the lines of one row, which must be sorted by time.
func causeFinding(an *Cluster, lines []*fact.Fact) *Finding {
	row := lines[0].Cause()
	known := &KnownCause{Quoted: mostInformative(lines), Cleared: clearedBy(an, lines[len(lines)-1])}
	found := &Finding{ID: row.ID, Rank: row.Rank, Row: row, Lines: lines, Details: known}
	found.At, found.Over, found.Members = an.TimeOf(lines[0]), isOver(an, lines), an.WritersOf(lines)
	if known.Quoted.Kind == fact.FatalError {
		found.Rank = cause.Fatal
	}
	hasFounded := func(m *Member) bool { return len(an.Logs.OwnClusterStarts[m.ID]) > 0 }
	if i := slices.IndexFunc(an.Members, hasFounded); i >= 0 && row.ID == cause.ClusterIDMismatch {
		known.Founder = an.Members[i]
	}
	if last := lines[len(lines)-1]; row.ID == cause.PeerRefused && an.ByID[last.Peer] != nil && an.ByID[last.Peer].hasMoved {
		known.Moved = an.ByID[last.Peer]
		// A contact proves nothing, because the member can still dial out. Look for an update of its peer URL.
		found.Over = slices.ContainsFunc(an.secondary, func(f *fact.Fact) bool {
			isUpdate := f.Kind == fact.KnownPeer && f.Peer == last.Peer && fact.JoinURLs(f.Text) == known.Moved.Settings.PeerURLs
			return isUpdate && f.Member != f.Peer && an.TimeOf(last) < an.TimeOf(f)+an.GracePeriod()
		})
	}
	if known.IsStranger = !found.Over && isFromStranger(an, lines); known.IsStranger {
		found.Rank = cause.Client
	}
	if !found.Over && row.RaisesAlarm() && found.Rank != cause.Fatal {
		known.RepairedBy = repairSince(an, lines[len(lines)-1])
		known.IsStale = known.RepairedBy != nil || an.IsOld(lines)
	}
	known.OwnRank = found.Rank
	return found
}

// mostInformative returns the first fatal error among the lines, or else the first line that does more than name an
// alarm.
func mostInformative(lines []*fact.Fact) *fact.Fact {
	best := lines[0]
	for _, f := range lines {
		if f.Kind == fact.FatalError && best.Kind != fact.FatalError || best.Kind == fact.Alarm && f.Kind != fact.Alarm {
			best = f
		}
	}
	return best
}

// settleRefusedChanges marks a finding about a refused membership change as Over if a later change succeeded. If the
// refusal was about learners, the later change must have reduced their number.
func settleRefusedChanges(an *Cluster) {
	for _, f := range an.Findings {
		ofLearner := f.ID == cause.LearnerNotReady || f.ID == cause.TooManyLearners
		if f.Over || !ofLearner && f.ID != cause.ChangeRefused && f.ID != cause.MemberExists {
			continue
		}
		refused := an.TimeOf(f.Lines[len(f.Lines)-1])
		for i, now := range an.Memberships[1:] {
			makesRoom := !ofLearner || len(now.Learners) < len(an.Memberships[i].Learners)
			if refused > 0 && now.At > refused && makesRoom {
				f.Over, f.Details.(*KnownCause).Settled = true, &now
				break
			}
		}
	}
}

// FullDatabase marks a finding whose lines come in pairs: one with a database's size, and one with its quota.
type FullDatabase struct{}

// fullPercent is the percentage of the quota at which a database counts as full. etcd refuses the write that would
// exceed the quota, so the size may stay just below it.
const fullPercent = 99

// addFullDatabases adds a finding with a FullDatabase if the sizes that etcd logs at a start, a compaction or a defragmentation have
// reached the quota.
func addFullDatabases(an *Cluster) {
	topic := cause.Find(cause.DatabaseFull).Topic
	if an.Group().Program != record.Etcd || slices.ContainsFunc(an.Signs, func(f *fact.Fact) bool { return f.Cause().Topic == topic }) {
		return // Lines about the alarm itself say more.
	}
	found := &Finding{ID: cause.DatabaseFull, Rank: cause.Blocking, Over: true, Details: FullDatabase{}}
	for _, m := range an.Members {
		if full, quota, shrunk := lastFullSize(an, m); full != nil {
			found.Lines, found.Over = append(found.Lines, full, quota), found.Over && shrunk
		}
	}
	if len(found.Lines) > 0 {
		found.At = an.TimeOf(found.Lines[0])
		addFinding(an, found)
	}
}

// lastFullSize returns the last line that shows a member's database at its quota, and the line that gives the quota.
// shrunk reports whether the database has been below its quota since then.
func lastFullSize(an *Cluster, m *Member) (full, quota *fact.Fact, shrunk bool) {
	lines := Filter(an.secondary, func(f *fact.Fact) bool {
		return f.Member == m.ID && f.Bytes > 0 && f.IsAny(fact.Quota, fact.DatabaseSize, fact.Defragmented)
	})
	slices.SortStableFunc(lines, func(a, b *fact.Fact) int { return cmp.Compare(a.At, b.At) })
	var size, limit *fact.Fact
	for _, f := range lines {
		if f.Kind == fact.Quota {
			limit = f
		} else {
			size = f
		}
		if size == nil || limit == nil {
			continue
		}
		if shrunk = size.Bytes < limit.Bytes/100*fullPercent; !shrunk {
			full, quota = size, limit
		}
	}
	return full, quota, shrunk
}
