package logs

import (
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// outage is a period in which clients' requests failed. Other requests may have succeeded in it.
type outage struct {
	from, to      record.Time
	failed        []*fact.Fact // the lines about the failed requests, sorted by time
	appliedAnyway []*fact.Fact // lines that show that a failed write was applied after all
}

// outageWaitMin is how long a failed request must have waited to count as part of an outage. Faster
// failures, which etcd logs with --log-level=debug, have unrelated causes such as a missing permission.
const outageWaitMin = 300 * record.Millisecond

// findOutages finds the periods in which clients' requests failed.
func (an *analysis) findOutages() {
	applied := map[string][]*fact.Fact{}
	reported := map[fact.ID]bool{} // the members that log failed requests explicitly, so that a SlowFailedRead is a duplicate
	for _, f := range an.facts {
		switch {
		case f.Kind == fact.SlowRequest && f.Text != "":
			applied[f.Text] = append(applied[f.Text], f)
		case isFailure(f):
			reported[f.Member] = true
		}
	}
	var o *outage
	for _, f := range an.facts {
		again := f.Kind == fact.SlowFailedRead && reported[f.Member]
		isQuick := f.Took > 0 && f.Took < outageWaitMin
		if !isFailure(f) && f.Kind != fact.SlowFailedRead || again || isQuick {
			continue
		}
		sent := f.At - f.Took
		if o == nil || sent > o.to+an.gracePeriod() {
			o = &outage{from: sent}
			an.outages = append(an.outages, o)
		}
		o.from, o.to = min(o.from, sent), f.At
		o.failed = append(o.failed, f)
		for i, a := range applied[f.Text] {
			if a.At >= sent && a.At-a.Took <= f.At+an.gracePeriod() {
				o.appliedAnyway = append(o.appliedAnyway, a)
				applied[f.Text] = applied[f.Text][i+1:]
				break
			}
		}
	}
}

func isFailure(f *fact.Fact) bool {
	return f.Kind == fact.FailedRequest || f.Kind == fact.FailedRead || f.Kind == fact.FailedWrite
}
