package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// delayIDs are the findings about slow or failed requests.
var delayIDs = []string{
	cause.SlowRequests, IDRequestsFailed, "slow-response", "slow-read-index", "request-timed-out", "request-abandoned",
	"health-check-failed", "client-timed-out", "embedded-etcd-silent",
}

// assumedWait is how long a request is taken to have waited if its line doesn't say. It is etcdctl's default timeout.
const assumedWait = 5 * record.Second

// addDefragmentation adds a finding for the defragmentations that blocked requests. Another finding becomes its
// consequence only if they explain all of that finding's lines.
func addDefragmentation(an *Cluster) {
	var all, blamed []*fact.Fact
	for f := range an.Logs.Facts {
		hasStart := f.Kind == fact.Defragmented && f.At > f.Took
		if hasStart && !an.Logs.Streams[f.Stream].Mixed { // In a mixed log, the member is unknown.
			all = append(all, f)
		}
	}
	for _, f := range Filter(an.Findings, func(f *Finding) bool { return slices.Contains(delayIDs, f.ID) }) {
		lines := f.Lines
		if f.ID == IDRequestsFailed {
			lines = slices.Concat(Map(an.Outages, func(o *Outage) []*fact.Fact { return o.Failed })...)
		}
		causes := Map(lines, func(line *fact.Fact) *fact.Fact {
			return First(all, func(d *fact.Fact) bool { return hasBlocked(an, d, line) })
		})
		f.isConsequence = f.isConsequence || len(causes) > 0 && !slices.Contains(causes, nil)
		blamed = append(blamed, Filter(causes, func(d *fact.Fact) bool { return d != nil })...)
	}
	slices.SortFunc(blamed, func(a, b *fact.Fact) int { return cmp.Compare(an.TimeOf(a), an.TimeOf(b)) })
	if blamed = slices.Compact(blamed); len(blamed) > 0 {
		addFinding(an, &Finding{ID: IDDefragmentation, Rank: cause.Degraded, At: an.TimeOf(blamed[0]) - blamed[0].Took, Over: an.IsOld(blamed), Lines: blamed})
	}
}

// hasBlocked reports whether the defragmentation d ran on a request's member for at least three quarters of its wait.
// If the wait is unknown, it is enough that d was running when the request failed, and took that long in all.
func hasBlocked(an *Cluster, d, request *fact.Fact) bool {
	wait, answered, finished := cmp.Or(request.Took, assumedWait), an.TimeOf(request), an.TimeOf(d)
	overlap := min(answered, finished) - max(answered-wait, finished-d.Took)
	if request.Took == 0 && finished-d.Took < answered && answered <= finished {
		overlap = d.Took
	}
	isOtherMember := d.Member != 0 && request.Member != 0 && d.Member != request.Member // Two clusters may use the same names.
	return overlap >= wait-wait/4 && !isOtherMember && identify(an, d) == identify(an, request)
}
