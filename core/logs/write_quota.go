package logs

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/recording"
)

// silentAlarmsRelease is the first release of etcd that can raise an alarm and refuse writes without a line.
const silentAlarmsRelease = 36

// mayRefuseSilently reports whether a full database can refuse a write without a line.
func (an *analysis) mayRefuseSilently() bool {
	newest := uint8(0)
	for _, f := range an.facts {
		newest = max(newest, f.Release)
	}
	return newest == 0 || newest >= silentAlarmsRelease
}

// qualifyAllClear says what logs cannot show, if the summary leaves the impression that all is well. An alarm outlives
// restarts and restores, so even complete logs don't rule it out. Without a finding, no sentence marks the cluster as working.
func (w *reportWriter) qualifyAllClear() {
	has := func(status recording.Status) bool {
		return slices.ContainsFunc(w.out.Summary, func(c Claim) bool { return c.Status == status })
	}
	quiet := len(w.findings) == 0 && len(w.leaderships) > 0 && len(w.out.Summary) > 0
	recovered := has(recording.Working) && !has(recording.Risk)
	if !w.isEtcd() || !quiet && !recovered {
		return
	}
	for i := range w.out.Summary {
		if c := &w.out.Summary[i]; quiet && c.Status == recording.Working {
			c.Status = recording.NoStatus
		}
	}
	silent := "an alarm can go unlogged"
	if w.mayRefuseSilently() {
		silent += ", and from etcd 3.6 so can a full database"
	}
	w.out.Summary = append(w.out.Summary, w.claim(nil, "These logs cannot prove that writes work: %s. "+
		"Check with `etcdctl alarm list` and `etcdctl endpoint status --cluster`.", silent))
}

// fullPercent is how much of its quota a database has at least if it counts as full. etcd refuses the write that would exceed the
// quota, so the size may stay just below it.
const fullPercent = 99

// addFullDatabases adds a finding if the sizes that etcd logs at a start, a compaction or a defragmentation have reached the quota.
func (w *reportWriter) addFullDatabases() {
	row := &cause.Rows[slices.IndexFunc(cause.Rows, func(r cause.Row) bool { return r.ID == cause.DatabaseFull })]
	if !w.isEtcd() || slices.ContainsFunc(w.signs, func(f *fact.Fact) bool { return f.Cause().Topic == row.Topic }) {
		return // Lines about the alarm itself say more.
	}
	var lines []*fact.Fact
	still := false
	for _, m := range w.members {
		full, quota, shrunk := w.lastFullSize(m)
		if full != nil {
			lines, still = append(lines, full, quota), still || !shrunk
		}
	}
	if len(lines) == 0 {
		return
	}
	found := &finding{id: cause.DatabaseFull, rank: cause.Blocking, at: w.timeOf(lines[0]), over: !still}
	found.summary = []Claim{w.guess(lines, "On %s, the database reached its quota, so etcd probably refused writes.", namesOf(w.writersOf(lines)))}
	found.incident = Incident{When: w.when(lines[0]), Title: row.Label, Claims: []Claim{
		w.claim(lines[:2], "That of %s had %s, and its quota was %s.", w.object(lines[0]), formatMegabytes(lines[0].Bytes), formatMegabytes(lines[1].Bytes))}}
	found.advice = []Advice{{Text: "Check whether the alarm NOSPACE is on. `etcdctl alarm list` shows it. Writes fail until there is room and somebody runs `etcdctl alarm disarm`.", Link: etcdDocs + "op-guide/maintenance/#space-quota"}}
	if found.over {
		found.summary = append(found.summary, w.risk(nil, "There is room again, but these logs do not show whether the alarm has been cleared."))
	} else {
		for _, step := range row.Remedy {
			found.advice = append(found.advice, Advice{Text: step.Text, Link: etcdDocs + step.Docs})
		}
	}
	w.findings = append(w.findings, found)
}

// lastFullSize returns the last line in which a member's database is as large as its quota, and the line with that quota. shrunk says
// that there has been room since.
func (an *analysis) lastFullSize(m *member) (full, quota *fact.Fact, shrunk bool) {
	var lines []*fact.Fact
	for _, f := range an.secondary {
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

func formatMegabytes(n uint64) string {
	const tenth = 100_000
	return fmt.Sprintf("%d.%d MB", n/tenth/10, n/tenth%10)
}
