package situation

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
)

// RequestsMax limits the requests that a situation looks back on.
const RequestsMax = 1000

// clientTally counts the simulated clients' requests that have ended since the reader last added clients.
type clientTally struct {
	requests, givenUp int
	writes            []Write // those that were answered
}

// tallyClients returns the zero value while a client is busy, or once the reader has sent a request after them.
func (f *facts) tallyClients() (t clientTally) {
	isBusy := func(c view.Client) bool { return !c.Done }
	if len(f.Frame.Clients) == 0 || slices.ContainsFunc(f.Frame.Clients, isBusy) {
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
	for _, o := range requests {
		if isCounted(o) {
			t.requests++
			if o.Outcome != core.Answered {
				t.givenUp++
			}
		}
	}
	if t.givenUp == 0 && f.History.Depth(f.leaderCrash) > requests[0].Event { // They would seem to have survived that crash.
		return clientTally{}
	}
	t.writes = slices.DeleteFunc(slices.Clone(f.Writes), func(w Write) bool { return !isCounted(w.Operation) })
	return t
}

func (f *facts) describeClients() say.Text {
	t := f.clients
	if t.requests == 0 {
		return ""
	}
	text := say.Count(t.requests, "The clients gave up on {count} of {n} request.", "The clients gave up on {count} of {n} requests.", t.givenUp)
	if t.requests == RequestsMax {
		text = say.Fill("The clients gave up on {count} of their latest {total} requests.", t.givenUp, t.requests)
	}
	times := sortedTimes(t.writes)
	if n := len(times); n > 0 {
		median, longest := Duration((times[(n-1)/2]+times[n/2])/2), Duration(times[n-1])
		text = say.Sentences(text, say.Count(n, "{n} write was answered: median {median}, longest {longest}.",
			"{n} writes were answered: median {median}, longest {longest}.", median, longest))
	}
	return text
}

// failedClients is the row for a healthy cluster whose simulated clients have given up requests. addCosts gives the numbers.
func failedClients(f *facts) *Situation {
	if f.clients.givenUp == 0 {
		return nil
	}
	return tell(say.Fill("{leader} leads, but requests went unanswered", f.leader.ID), "", f.write())
}
