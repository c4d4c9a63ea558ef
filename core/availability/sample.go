package availability

import "glassraft/core"

// Sample holds some answered writes, the latest first.
type Sample []Request

// LatestWrites returns up to count of the latest answered writes.
func (r Record) LatestWrites(count int) (writes Sample) {
	for e := r.last; e != nil && len(writes) < count; e = e.next(e.skipped.Writes == 0) {
		if e.own().Writes > 0 {
			writes = append(writes, e.request)
		}
	}
	return writes
}

// Where returns the writes that match, or nil.
func (s Sample) Where(matches func(Request) bool) (matching Sample) {
	for _, r := range s {
		if matches(r) {
			matching = append(matching, r)
		}
	}
	return matching
}

// Typical returns the mean latency of a sample that isn't empty. It ignores the retried writes, unless they are the majority.
// The median would jump between the writes at the leader and those through a follower.
func (s Sample) Typical() core.Time {
	if direct := s.Where(func(r Request) bool { return r.Attempts == 1 }); 2*len(direct) >= len(s) {
		s = direct
	}
	var sum core.Time
	for _, r := range s {
		sum += r.Latency()
	}
	return sum / core.Time(len(s))
}
