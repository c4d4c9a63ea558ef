package logs

import (
	"cmp"
	"maps"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// knownCause has the details of a finding for a row of the table of causes.
type knownCause struct {
	ownRank cause.Rank // the rank of the trouble by itself, also if it is only a side of another
	quoted  *fact.Fact // the line that says most

	cleared *fact.Fact  // the line that shows that its alarm was cleared; may be nil
	isStale bool        // it raises an alarm, which no line has shown for long
	settled *membership // the later change that did away with the obstacle to a refused one; may be nil

	founder    *member // the member that has founded a cluster of its own; may be nil
	isStranger bool    // the failed connections came from outside the cluster

	blocked         []*campaign // the campaigns that fail because of it
	toldByCampaigns bool        // it is about silent peers, which those campaigns name
}

// addKnownCauses adds a finding for each row of the table of causes that some line shows, in the table's order.
func (d *diagnosis) addKnownCauses() {
	byRow := map[uint16][]*fact.Fact{}
	for _, f := range d.signs {
		if !f.Cause().Ends {
			byRow[f.Sign] = append(byRow[f.Sign], f)
		}
	}
	for _, row := range slices.Sorted(maps.Keys(byRow)) {
		slices.SortStableFunc(byRow[row], func(a, b *fact.Fact) int { return cmp.Compare(d.timeOf(a), d.timeOf(b)) })
		found := d.causeFinding(byRow[row])
		if d.has(func(earlier *finding) bool { return d.areOneTrouble(earlier, found) }) {
			found.rank, found.follows = cause.Symptom, true
		}
		d.addFinding(found)
	}
}

// areOneTrouble reports whether two findings are sides of one trouble, which the earlier one names. One member's failure is never
// that of another.
func (d *diagnosis) areOneTrouble(earlier, found *finding) bool {
	sharesTopic := found.row.Topic != 0 && earlier.row.Topic == found.row.Topic
	if !sharesTopic || earlier.follows || earlier.rank > found.rank {
		return false
	}
	if found.rank != cause.Fatal {
		return true
	}
	told := d.identifyWriters(earlier.lines)
	return !slices.ContainsFunc(d.identifyWriters(found.lines), func(w writer) bool { return !slices.Contains(told, w) })
}

// causeFinding returns the finding for the lines of one row, which must be sorted by time.
func (d *diagnosis) causeFinding(lines []*fact.Fact) *finding {
	row := lines[0].Cause()
	known := &knownCause{quoted: mostTelling(lines), cleared: d.clearedBy(lines[len(lines)-1])}
	found := &finding{id: row.ID, rank: row.Rank, row: row, lines: lines, details: known}
	found.at, found.over, found.members = d.timeOf(lines[0]), d.isOver(lines), d.writersOf(lines)
	if known.quoted.Kind == fact.FatalError {
		found.rank = cause.Fatal
	}
	hasFounded := func(m *member) bool { return len(d.reader.ownClusterStarts[m.id]) > 0 }
	if i := slices.IndexFunc(d.members, hasFounded); i >= 0 && row.ID == cause.ClusterIDMismatch {
		known.founder = d.members[i]
	}
	if known.isStranger = !found.over && d.isFromStranger(lines); known.isStranger {
		found.rank = cause.Client
	}
	known.isStale = !found.over && row.RaisesAlarm() && found.rank != cause.Fatal && d.isOld(lines)
	known.ownRank = found.rank
	return found
}

// mostTelling returns the first fatal error among some lines, or else the first that is more than the name of an alarm.
func mostTelling(lines []*fact.Fact) *fact.Fact {
	best := lines[0]
	for _, f := range lines {
		if f.Kind == fact.FatalError && best.Kind != fact.FatalError || best.Kind == fact.Alarm && f.Kind != fact.Alarm {
			best = f
		}
	}
	return best
}

// settleRefusedChanges ends the findings about refused changes of the membership if a later change has done away with the obstacle.
func (d *diagnosis) settleRefusedChanges() {
	for _, f := range d.findings {
		ofLearner := f.id == cause.LearnerNotReady || f.id == cause.TooManyLearners
		if f.over || !ofLearner && f.id != cause.ChangeRefused && f.id != cause.MemberExists {
			continue
		}
		refused := d.timeOf(f.lines[len(f.lines)-1])
		for i, now := range d.memberships[1:] {
			makesRoom := !ofLearner || len(now.learners) < len(d.memberships[i].learners)
			if refused > 0 && now.at > refused && makesRoom {
				f.over, f.details.(*knownCause).settled = true, &now
				break
			}
		}
	}
}

// fullDatabase is the detail of a finding whose lines are pairs of a database's size and its quota.
type fullDatabase struct{}

// fullPercent is how much of its quota a database has at least if it counts as full. etcd refuses the write that would exceed the
// quota, so the size may stay just below it.
const fullPercent = 99

// addFullDatabases adds a finding with a fullDatabase if the sizes that etcd logs at a start, a compaction or a defragmentation have
// reached the quota.
func (d *diagnosis) addFullDatabases() {
	topic := cause.Find(cause.DatabaseFull).Topic
	if d.group().program != record.Etcd || slices.ContainsFunc(d.signs, func(f *fact.Fact) bool { return f.Cause().Topic == topic }) {
		return // Lines about the alarm itself say more.
	}
	found := &finding{id: cause.DatabaseFull, rank: cause.Blocking, over: true, details: fullDatabase{}}
	for _, m := range d.members {
		if full, quota, shrunk := d.lastFullSize(m); full != nil {
			found.lines, found.over = append(found.lines, full, quota), found.over && shrunk
		}
	}
	if len(found.lines) > 0 {
		found.at = d.timeOf(found.lines[0])
		d.addFinding(found)
	}
}

// lastFullSize returns the last line in which a member's database is as large as its quota, and the line with that quota. shrunk says
// that there has been room since.
func (d *diagnosis) lastFullSize(m *member) (full, quota *fact.Fact, shrunk bool) {
	var lines []*fact.Fact
	for _, f := range d.secondary {
		if f.Member == m.id && f.Bytes > 0 && (f.Kind == fact.Quota || f.Kind == fact.DatabaseSize) {
			lines = append(lines, f)
		}
	}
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
