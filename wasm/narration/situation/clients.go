package situation

import (
	"slices"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/wasm/narration/stop"
)

// RequestsMax limits the number of recent requests that a situation considers.
const RequestsMax = 1000

// clientTally counts the simulated clients' requests that have ended since the user last added clients.
type clientTally struct {
	requests, givenUp int
	writes            []Write // those that were answered
	timeout           span    // the range of the timeouts of the clients that gave up
}

// tallyClients returns the tally of the simulated clients, or the zero value if it shouldn't be shown. That is the case
// while a client is busy, and if the newest request is the user's. If no client gave up, it is also the case after any
// later action.
func (f *facts) tallyClients() (t clientTally) {
	if len(f.Frame.Clients) == 0 || f.Frame.BusyClients() > 0 {
		return t
	}
	added := f.History.At()
	for f.History.Mark(added).Kind != core.KindAddClients {
		added = f.History.Parent(added)
	}
	isCounted := func(o check.Operation) bool { return o.Client != 0 && o.Event > f.History.Depth(added) }
	requests := f.History.Observer().(*check.Checker).Requests(RequestsMax)
	if len(requests) == 0 || requests[0].Client == 0 {
		return t
	}
	since := f.History.Story(f.History.At()).Clients().Since(f.History.Depth(added))
	t.requests, t.givenUp, t.timeout.least = since.Answers+since.Failures, since.Failures, core.Never
	for _, o := range requests {
		if isCounted(o) && o.Outcome != core.Answered {
			timeout := f.History.Cluster().Clients()[o.Client-1].Options().Timeout
			t.timeout = span{min(t.timeout.least, timeout), max(t.timeout.most, timeout)}
		}
	}
	hasActedSince := f.History.Depth(stop.SinceLatestAction(f.History).Action) > requests[0].Event
	if t.givenUp == 0 && hasActedSince { // The clients would seem to have survived a fault that came after them.
		return clientTally{}
	}
	t.writes = slices.DeleteFunc(slices.Clone(f.Writes), func(w Write) bool { return !isCounted(w.Operation) })
	return t
}

// describeClients says how the clients fared. A write through a follower takes an extra round trip, so those are counted separately.
func (f *facts) describeClients() say.Text {
	var atLeader, throughFollower []Write
	for _, w := range f.clients.writes {
		if f.History.Mark(f.History.Line()[w.Asked-1]).Role == core.Leader {
			atLeader = append(atLeader, w)
		} else {
			throughFollower = append(throughFollower, w)
		}
	}
	text := f.clients.describeGivenUp()
	if n := len(atLeader); n > 0 {
		median, longest := medianAndLongest(atLeader)
		text = say.Sentences(text, say.Count(n, "{n} write was answered at the leader: median {median}, longest {longest}.",
			"{n} writes were answered at the leader: median {median}, longest {longest}.", median, longest))
	}
	if n := len(throughFollower); n > 0 {
		median, longest := medianAndLongest(throughFollower)
		text = say.Sentences(text, say.Count(n, "{n} write went through a follower: median {median}, longest {longest}.",
			"{n} writes went through a follower: median {median}, longest {longest}.", median, longest))
	}
	return text
}

func medianAndLongest(writes []Write) (median, longest say.Text) {
	times, n := sortedTimes(writes), len(writes)
	return availability.Duration((times[(n-1)/2] + times[n/2]) / 2), availability.Duration(times[n-1])
}

func (t clientTally) describeGivenUp() say.Text {
	if t.givenUp == 0 {
		return ""
	}
	text := say.Count(t.requests, "The clients gave up on {count} of {n} request.", "The clients gave up on {count} of {n} requests.", t.givenUp)
	if t.timeout.most == 0 { // They gave up on none of the latest RequestsMax requests.
		return text
	}
	return say.Sentences(text, say.Fill("Their timeout is {timeout}.", t.timeout.text()))
}

// failedClients is the row for a healthy cluster whose simulated clients have given up on requests. addCosts adds the
// numbers.
func failedClients(f *facts) *Situation {
	if f.clients.givenUp == 0 {
		return nil
	}
	return newSituation(say.Fill("{leader} leads, but requests went unanswered", f.leader.ID), "", f.write())
}
