package analysis

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// TimedOutTransfer returns the last line in which a member says that its leadership transfer timed out, and the line
// with which that transfer started. Either may be nil. It includes the transfers of a shutdown, which are no findings.
func (an *Cluster) TimedOutTransfer(m *Member) (start, failure *fact.Fact) {
	for _, f := range an.secondary {
		isTimeout := f.Sign > 0 && f.Cause().ID == cause.HandoverTimedOut
		if isTimeout && an.WriterOf(f) == m && (failure == nil || f.At > failure.At) {
			failure = f
		}
	}
	if failure == nil || failure.At == 0 {
		return nil, failure
	}
	end := an.TimeOf(failure) // etcd gives up after 5 s plus two election timeouts.
	for _, f := range slices.Backward(FactsBetween(m.Facts, end-record.Minute, end)) {
		if f.Kind == fact.TransferStarted && an.ByID[f.Peer] != nil {
			return f, failure
		}
	}
	return nil, failure
}
