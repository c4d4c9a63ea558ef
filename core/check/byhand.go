package check

import (
	"glassraft/core"
	"glassraft/fsm"
)

// Requests by hand: the events Propose and Read. Each is a separate operation, and any
// number of them may overlap. The exception is a request with the same client and
// sequence number as an earlier one: it counts as another attempt, like the retries of a
// simulated client.

// byHand names the operation of a request by hand.
func byHand(handle core.HandleID) operationID {
	return operationID{node: handle.Node, number: handle.Seq}
}

// asked records the request in an event: a proposal, a read, or the first content of the
// state machines.
func (c *Checker) asked(e core.Event) {
	switch e := e.(type) {
	case core.AddNodes:
		if e.Content != "" && c.clients.count == 0 {
			c.clients.began(e.Content, c.event)
		}
	case core.Propose:
		c.askedByHand(&operation{node: e.Node, request: e.Request})
	case core.Read:
		c.askedByHand(&operation{node: e.Node, request: e.Key, read: true})
	}
}

// askedByHand records a request that an event sends to a node. It skips requests to a
// user's own machines, whose answers cannot be judged.
func (c *Checker) askedByHand(o *operation) {
	n, err := c.cluster.Node(o.node)
	if err != nil || n.Asked() == nil || c.clients.foreign {
		return
	}
	o.id = byHand(n.Asked().ID)
	c.clients.byHand = true
	c.clients.called(o)
}

// sender is the session of a request; zero: no session.
type sender struct {
	client   string
	sequence uint64
}

// withoutRepeats merges operations that have the same client and sequence number: the
// machine applies the first one that it gets, and gives the others the same answer
// (fsm.Sessions).
func withoutRepeats(list []access) []access {
	first := map[sender]int{} // index in kept
	kept := list[:0]
	for _, a := range list {
		at, repeats := first[a.sender]
		switch {
		case a.sender == sender{}:
		case !repeats:
			first[a.sender] = len(kept)
		case a.command == kept[at].command:
			kept[at].repeated(a)
			continue
		case kept[at].answeredBy(a.call):
			continue // the machine never applies it
		default:
			// The machine applies one of the two, but the answers do not show which.
			kept[at].operation, a.operation = kept[at].inDoubt(), a.inDoubt()
		}
		kept = append(kept, a)
	}
	return kept
}

// repeated adds the answer to a repetition of the operation. It ignores errors: they only
// say that the session has moved on.
func (a *access) repeated(again access) {
	if again.outcome != core.Answered || again.response.Status == fsm.StatusError || a.answeredBy(again.ending) {
		return
	}
	o := *a.operation
	o.node, o.ending, o.event, o.outcome, o.response = again.node, again.ending, again.event, core.Answered, again.response
	a.operation = &o
}

// inDoubt returns a copy of the operation that may or may not have taken effect.
func (o *operation) inDoubt() *operation {
	doubtful := *o
	doubtful.outcome, doubtful.response = core.InDoubt, core.Response{}
	return &doubtful
}
