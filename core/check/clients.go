package check

import (
	"slices"

	"glassraft/core"
	"glassraft/fsm"
)

// calls holds all requests, of simulated clients and by hand, with their answers. The
// order of the effects is its time: virtual time would make operations of the same
// instant concurrent.
type calls struct {
	operations table[operation]
	count      int        // number of operations
	open       []openCall // oldest first
	moment     int64      // of the last call or return, from 1
	byHand     bool       // some requests were made by hand
	foreign    bool       // the machines are not fsm.KV
	answered   int        // number of answered operations
	refused    int        // number of refused operations
}

// operationID identifies an operation of a client, or a request that a node got by hand: number
// is then core.HandleID.Seq.
type operationID struct {
	client core.ClientID // 0: by hand
	node   core.NodeID   // 0: from a client
	number uint32
}

// openCall is an operation that has not ended.
type openCall struct {
	id operationID
	at uint64 // its index in calls.operations
}

// operation is an operation of a client, with all its attempts, or a request by hand.
type operation struct {
	id           operationID
	node         core.NodeID // that got the last attempt
	read         bool        // request is a key
	request      string
	call, ending int64 // Invariant: call < ending; ending is 0 until the operation ends
	event        int   // that ended it
	outcome      core.Outcome
	response     core.Response
	reason       string // why it was refused or is in doubt
}

// began records the initial content of the state machines (core.AddNodes.Content) as a request
// that was answered before all others.
func (h *calls) began(request string, event int) {
	response, err := fsm.NewKV().Apply(1, []byte(request))
	if err != nil {
		return
	}
	*h.operations.at(uint64(h.count)) = operation{
		request: request, call: h.moment + 1, ending: h.moment + 2, event: event, outcome: core.Answered, response: response,
	}
	h.count++
	h.moment += 2
}

// sent records an attempt of a client.
func (h *calls) sent(fx core.ClientSent) {
	id := operationID{client: fx.Client, number: fx.Op}
	if i := h.findOpen(id); i >= 0 { // a retry of the same request
		h.moment++
		h.operations.at(h.open[i].at).node = fx.Node
		return
	}
	h.called(&operation{id: id, node: fx.Node, read: fx.Read, request: fx.Request})
}

// called records a new operation.
func (h *calls) called(o *operation) {
	h.moment++
	o.call = h.moment
	*h.operations.at(uint64(h.count)) = *o
	h.open = append(h.open, openCall{o.id, uint64(h.count)})
	h.count++
}

// findOpen returns the index of an operation in open, or -1. A list is faster than a map here:
// usually it is short, and the oldest operation ends first. A node searches its waiting requests
// in the same way, and core.PendingMax limits both.
func (h *calls) findOpen(id operationID) int {
	return slices.IndexFunc(h.open, func(o openCall) bool { return o.id == id })
}

func (h *calls) done(id operationID, result core.Result, event int) {
	i := h.findOpen(id)
	if i < 0 {
		return
	}
	h.moment++
	o := h.operations.at(h.open[i].at)
	h.open = slices.Delete(h.open, i, i+1)
	o.ending, o.event, o.outcome, o.response, o.reason = h.moment, event, result.Outcome, result.Response, result.Reason
	switch result.Outcome {
	case core.Answered:
		h.answered++
	case core.Refused:
		h.refused++
	}
}

// Operation is an operation of a simulated client, with all its attempts, or a request by hand.
type Operation struct {
	Client core.ClientID // 0: by hand
	Number uint32        // from 1
	Node   core.NodeID   // that got the last attempt
	Read   bool          // Request is a key
	// Request is the text of the request, including its session.
	Request string
	Outcome core.Outcome  // core.Pending: it has not ended
	Answer  core.Response // if Outcome is core.Answered
	Reason  string        // why it was refused or is in doubt, in a few words
	Event   int           // that ended it, from 1; 0: it has not ended
}

// Operations returns up to most operations of a client, the newest first.
func (c *Checker) Operations(client core.ClientID, most int) []Operation {
	return c.operations(most, func(id operationID) bool { return id.client == client })
}

// Requests returns up to most requests, of all clients and by hand, the newest first.
func (c *Checker) Requests(most int) []Operation {
	return c.operations(most, func(id operationID) bool { return id != operationID{} })
}

func (c *Checker) operations(most int, wanted func(operationID) bool) []Operation {
	var list []Operation
	for i := c.clients.count - 1; i >= 0 && len(list) < most; i-- {
		o := c.clients.operations.get(uint64(i))
		if !wanted(o.id) {
			continue
		}
		list = append(list, Operation{
			Client: o.id.client, Number: o.id.number, Node: o.node, Read: o.read, Request: o.request, Outcome: o.outcome, Answer: o.response, Reason: o.reason, Event: o.event,
		})
	}
	return list
}

// access is an operation in the form that the sequential specification of a key needs.
type access struct {
	*operation
	command fsm.Command // a read is a get
	sender  sender      // zero: no session, so no answer can be an error of the session
}

// keys groups the operations by key. Each key can be judged on its own: a history is
// linearizable if that of every key is (Herlihy and Wing 1990, theorem 1). keys leaves out
// operations that had no effect and saw nothing: refused ones, ones that the machine cannot
// parse, and reads without an answer.
func (h *calls) keys() [][]access {
	var keys [][]access
	place := map[string]int{}
	for _, a := range h.accesses() {
		if a.command.Verb == fsm.Get && a.outcome != core.Answered {
			continue
		}
		at, known := place[a.command.Key]
		if !known {
			at = len(keys)
			place[a.command.Key] = at
			keys = append(keys, nil)
		}
		keys[at] = append(keys[at], a)
	}
	return keys
}

// accesses returns the operations that the machine can parse and that were not refused.
func (h *calls) accesses() []access {
	list := make([]access, 0, h.count)
	for i := range h.count {
		if a, ok := h.operations.at(uint64(i)).parse(); ok && a.outcome != core.Refused {
			list = append(list, a)
		}
	}
	if h.byHand {
		return withoutRepeats(list)
	}
	return list
}

func (o *operation) parse() (access, bool) {
	if o.read {
		return access{operation: o, command: fsm.Command{Verb: fsm.Get, Key: o.request}}, true
	}
	request, err := fsm.ParseRequest([]byte(o.request))
	if err != nil {
		return access{}, false
	}
	command, err := fsm.ParseCommand(request.Command)
	if err != nil {
		return access{}, false
	}
	return access{operation: o, command: command, sender: sender{request.Client, request.Sequence}}, true
}
