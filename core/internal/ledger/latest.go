package ledger

import (
	"cmp"
	"iter"
	"slices"

	"glassraft/core"
)

// This file links each attempt to its retry, so that callers can find the latest attempt at a request.

// onClientSent records an attempt of a simulated client. All attempts at one operation of the client are linked as
// retries, even if the client has no session.
func (l *Ledger) onClientSent(c *core.Cluster, fx *core.ClientSent) {
	if l.clients == nil {
		l.clients, l.began = map[core.ClientID]serial{}, map[core.ClientID]int{}
	}
	if fx.Attempt == 1 {
		l.began[fx.Client] = c.Events()
	}
	if fx.Handle == (core.HandleID{}) { // No node has received it.
		return
	}
	l.begin(c, fx.Node, fx.Client)
	a := l.edit(fx.Handle)
	if earlier := l.clients[fx.Client]; earlier != 0 {
		a.markAsRetryOf(l.attempts.At(earlier))
	}
	a.FirstAsked = l.began[fx.Client]
	l.clients[fx.Client] = a.serial
}

func (l *Ledger) onClientDone(fx *core.ClientDone) {
	if last := l.clients[fx.Client]; last != 0 {
		l.attempts.At(last).ClientOutcome = fx.Result.Outcome
	}
	delete(l.clients, fx.Client)
}

func (a *Attempt) markAsRetryOf(earlier *Attempt) {
	a.Retries, earlier.nextRetry = earlier.Retries+1, a.serial
	if earlier.Result.Outcome != core.Answered { // After an answer, FirstAsked starts afresh.
		a.FirstAsked = cmp.Or(earlier.FirstAsked, earlier.Asked)
	}
}

// Last returns the latest attempt at the same request as a.
func (l *Ledger) Last(a Attempt) Attempt {
	for a.nextRetry != 0 {
		a = l.attempts.Get(a.nextRetry)
	}
	return a
}

// Newest returns the latest attempt at each request, newest first.
func (l *Ledger) Newest() iter.Seq[Attempt] {
	return func(yield func(Attempt) bool) {
		for s := l.latest; s > 0; s-- {
			if a := l.attempts.Get(s); a.nextRetry == 0 && !yield(a) {
				return
			}
		}
	}
}

// LastActive returns the attempt that most recently began or ended, or zero.
func (l *Ledger) LastActive() Attempt { return l.attempts.Get(l.lastActive) }

// AttemptIn returns the attempt for which an entry was made, or zero.
func (l *Ledger) AttemptIn(id core.LogID) Attempt {
	for _, s := range l.slots.Get(uint64(id.Index)).attempts {
		a := l.attempts.Get(s)
		if slices.ContainsFunc(a.Entries, func(e Entry) bool { return e.LogID == id }) {
			return a
		}
	}
	return Attempt{}
}
