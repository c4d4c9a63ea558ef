package logs

import (
	"fmt"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/wording"
)

// describeFullDatabase describes databases whose logged size has reached the quota.
func (w *reportWriter) describeFullDatabase(f *analysis.Finding) (d description) {
	size, quota := f.Lines[0], f.Lines[1]
	d.ifMain = []Claim{w.guess(f.Lines, "On %s, the database reached its quota, so etcd probably rejected writes.", wording.NamesOf(w.Cluster.WritersOf(f.Lines)))}
	if f.Over {
		d.ifMain = append(d.ifMain, w.risk(nil, "The database is below its quota again, but these logs do not show whether the alarm has been cleared."))
	}
	sizes := w.claim(f.Lines[:2], "The database size on %s was %s, and the quota was %s.", w.Object(size), formatMegabytes(size.Bytes), formatMegabytes(quota.Bytes))
	d.incident = Incident{When: w.When(size), Title: cause.Find(f.ID).Label, Claims: []Claim{sizes}}
	return d
}

func formatMegabytes(n uint64) string {
	const tenth = 100_000
	return fmt.Sprintf("%d.%d MB", n/tenth/10, n/tenth%10)
}
