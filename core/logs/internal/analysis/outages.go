package analysis

import (
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Outage is a period in which clients' requests failed. Other requests may have succeeded in it.
type Outage struct {
	From, To      record.Time
	Failed        []*fact.Fact // the lines about the failed requests, sorted by time
	AppliedAnyway []*fact.Fact // lines that show that a failed write was applied after all
}

// outageWaitMin is how long a failed request must have waited to count as part of an outage. Faster
// failures, which etcd logs with --log-level=debug, have unrelated causes such as a missing permission.
const outageWaitMin = 300 * record.Millisecond

// findOutages finds the periods in which clients' requests failed.
func findOutages(an *Cluster) {
	applied := map[string][]*fact.Fact{}
	reported := map[fact.ID]bool{} // the members that log failed requests explicitly, so that a SlowFailedRead is a duplicate
	for _, f := range an.Facts {
		switch {
		case f.Kind == fact.SlowRequest && f.Text != "":
			applied[f.Text] = append(applied[f.Text], f)
		case isFailedRequest(f):
			reported[f.Member] = true
		}
	}
	var o *Outage
	for _, f := range an.Facts {
		again := f.Kind == fact.SlowFailedRead && reported[f.Member]
		isQuick := f.Took > 0 && f.Took < outageWaitMin
		if !isFailedRequest(f) && f.Kind != fact.SlowFailedRead || again || isQuick {
			continue
		}
		sent := f.At - f.Took
		if o == nil || sent > o.To+an.GracePeriod() {
			o = &Outage{From: sent}
			an.Outages = append(an.Outages, o)
		}
		o.From, o.To = min(o.From, sent), f.At
		o.Failed = append(o.Failed, f)
		for i, a := range applied[f.Text] {
			if a.At >= sent && a.At-a.Took <= f.At+an.GracePeriod() {
				o.AppliedAnyway = append(o.AppliedAnyway, a)
				applied[f.Text] = applied[f.Text][i+1:]
				break
			}
		}
	}
}

func isFailedRequest(f *fact.Fact) bool {
	return f.Kind == fact.FailedRequest || f.Kind == fact.FailedRead || f.Kind == fact.FailedWrite
}
