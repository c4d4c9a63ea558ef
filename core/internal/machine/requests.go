package machine

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/session"
	"glassraft/fsm"
)

// OnlyRequests reports whether the machine must get nothing but Spec.Requests, because its answers are judged.
func (s *Spec) OnlyRequests() bool {
	return s != nil && len(s.Requests) > 0 && (s.hasModel() || s.Retries)
}

// Adapt takes an event that a search has generated. If it is a proposal or a read, and OnlyRequests is true, Adapt
// rewrites it so that it uses Spec.Requests. It returns other events unchanged.
//
// With Spec.Retries, it simulates a few clients with sessions. Each client keeps proposing its next request until a
// node has applied it. After that it sometimes proposes the request again, like a client whose answer was lost.
func (m *Checker) Adapt(e core.Event, seed uint64, c *core.Cluster) core.Event {
	if m == nil || !m.OnlyRequests() {
		return e
	}
	if read, is := e.(core.Read); is && m.hasGet {
		return core.Read{Node: read.Node, Key: m.listedKey(read.Key)}
	}
	proposal, is := e.(core.Propose)
	if !is {
		return e
	}
	const clients, retryOneIn, readOneIn, keepNodeOneIn = 3, 3, 2, 4
	eventSeed := core.Draw(seed, drawMachineRequest, uint64(c.Events()), 0)
	draw := func(stream, bound uint64) uint64 { return core.Draw(eventSeed, stream, 0, 0) % bound }
	if !slices.Contains(m.Requests, proposal.Request) {
		proposal.Request = m.Requests[draw(0, uint64(len(m.Requests)))]
	}
	acceptsRequests := func(n *core.Node) bool { return !n.Frozen() }
	if n := c.Leader(acceptsRequests); n != nil && draw(4, keepNodeOneIn) != 0 {
		proposal.Node = n.ID()
	}
	key, isRead := KeyOfRead(proposal.Request)
	if isRead && m.hasGet && draw(1, readOneIn) == 0 {
		return core.Read{Node: proposal.Node, Key: key}
	}
	if !m.Retries {
		return proposal
	}
	client := draw(2, clients)
	s := session.ID{Client: fmt.Sprint("u", client+1)}
	s.Sequence = m.judge.highestSequence[s.Client]
	if s.Sequence > 0 && draw(3, retryOneIn) == 0 {
		proposal.Request = m.judge.first[s].text
		return proposal
	}
	s.Sequence++
	// The command depends only on the seed, the client and the sequence number, so a repeated proposal has the same
	// text.
	chosen := core.Draw(seed, drawMachineRequest, s.Sequence, client+1) % uint64(len(m.Requests))
	proposal.Request = s.Request(m.Requests[chosen])
	return proposal
}

// KeyOfRead returns the key of a request "get KEY".
func KeyOfRead(request string) (key string, isRead bool) {
	command, err := fsm.ParseCommand(request)
	return command.Key, err == nil && command.Verb == fsm.Get && command.Key != ""
}

// listedKey returns key if the model expects a read of it. Otherwise it returns the key of the first read in
// Spec.Requests, or key if there is none.
func (s *Spec) listedKey(key string) string {
	if s.expects(readCommand(key)) {
		return key
	}
	for _, request := range s.Requests {
		if listed, isRead := KeyOfRead(request); isRead {
			return listed
		}
	}
	return key
}

// drawMachineRequest selects this package's stream of random numbers in core.Draw. It is large so that it can't collide
// with a run's other streams.
const drawMachineRequest uint64 = 1 << 40

// Renumbered returns a copy of the inputs in which each client's sequence numbers count from 1 without gaps, because a
// machine may require that.
func Renumbered(inputs []Input) []Input {
	inputs = slices.Clone(inputs)
	numbers, counts := map[session.ID]uint64{}, map[string]uint64{}
	for i, input := range inputs {
		s, command := session.Cut(input.Text)
		if input.Read || s.Client == "" {
			continue
		}
		if numbers[s] == 0 {
			counts[s.Client]++
			numbers[s] = counts[s.Client]
		}
		s.Sequence = numbers[s]
		inputs[i].Text = s.Request(command)
	}
	return inputs
}
