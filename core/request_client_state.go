package core

// ClientState says how a simulated client has fared lately. It is meant to be watched at real time, so a slow answer or a
// retry counts for a second. Otherwise the clients of a slow node would change state with every request.
type ClientState uint8

const (
	ClientServed  ClientState = iota
	ClientRetried             // an operation that ended in the last second took more than one attempt
	ClientWaits               // its operation has lasted longer than Config.LongWait, or its answers are that slow
)

// LongWait returns a time within which a cluster without faults answers a request, unless it is overloaded. That allows
// for four messages, from a follower to the leader and back twice, and for waiting behind other work on the disks.
func (c Config) LongWait() Time {
	const step = 10 * Millisecond
	longest := 4*c.Link.LatencyMax + 3*c.Disk.WriteMax + 2*c.Disk.ApplyMax
	return (longest/step + 1) * step
}

// clientWaits is what a client remembers of its waits.
type clientWaits struct {
	lateAfter               Time // when the current operation becomes slow
	wasSlow                 bool // the last operation that has ended was slow
	slowUntil, retriedUntil Time
}

// end notes that the current operation has ended.
func (w *clientWaits) end(now Time, attempts int, outcome Outcome) {
	const memory = 1000 * Millisecond
	isSlow := now > w.lateAfter
	// After a retry, the client is drawn at the node that answered. It shouldn't seem to wait for that node just because an
	// earlier attempt went to a faulty one, unless the previous operation was slow too.
	isServedElsewhere := attempts > 1 && outcome == Answered && !w.wasSlow
	if isSlow && !isServedElsewhere {
		w.slowUntil = now + memory
	}
	if attempts > 1 {
		w.retriedUntil = now + memory
	}
	w.wasSlow = isSlow
}

// State returns the client's state at the cluster's current time.
func (cl *Client) State(now Time) ClientState {
	switch w := &cl.waits; {
	case cl.inProgress && now > w.lateAfter, now < w.slowUntil:
		return ClientWaits
	case now < w.retriedUntil:
		return ClientRetried
	}
	return ClientServed
}

// Node returns the node that the client talks to: the last one that didn't refuse it at once, or else the first one that it
// tried. It is 0 before the first operation.
func (cl *Client) Node() NodeID { return cl.node }
