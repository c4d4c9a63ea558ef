package follow

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/source/calls"
)

// senderWatcher watches one node during a replay, and collects the stops of its messages until they reach the network.
// It identifies messages by pointer, so it works with only one cluster.
type senderWatcher struct {
	id     core.NodeID
	unsent map[*raftpb.Message]*Journey // the messages that the node still holds
	all    map[*raftpb.Message]*Journey

	// These describe the event that is being observed.
	event       history.EventID
	messages    []Message
	indexes     map[*raftpb.Message]int // each message's index in messages
	callIndexes callIndexes
}

func newSenderWatcher(id core.NodeID) *senderWatcher {
	return &senderWatcher{id: id, unsent: map[*raftpb.Message]*Journey{}, all: map[*raftpb.Message]*Journey{}}
}

// observe notes what an event of the node did to its messages.
func (s *senderWatcher) observe(id history.EventID, h execution) {
	s.event, s.messages, s.indexes, s.callIndexes = id, h.messages(), map[*raftpb.Message]int{}, indexCalls(h.calls)
	for i, m := range s.messages {
		if m.inFlight == nil {
			s.indexes[m.Raft] = i
		}
	}
	s.noteCreated(h)
	if taken, ok := h.ready(); ok {
		s.noteReady(h, taken.Ready)
	}
	if op := h.finished(); op != nil {
		kind := WriteDone
		if op.Apply {
			kind = ApplyDone
		} else if h.breakActed(core.BreakResponsesOutOfOrder) {
			kind = LeftEarly
		}
		for _, m := range h.responses(op) {
			s.add(m, kind, nil)
		}
	}
	for m, flight := range h.departures() {
		s.noteDeparture(h, m, flight)
	}
	if kind := h.event.Kind(); kind == core.KindReady || isThread(kind) {
		s.noteSelfDeliveries(h)
	}
	for m := range s.unsent {
		if m.GetTo() == raft.None {
			s.add(m, Emptied, nil)
			delete(s.unsent, m)
		}
	}
}

// noteCreated starts a journey for each message that the library created in the event.
func (s *senderWatcher) noteCreated(h execution) {
	for c := range calls.All(h.calls...) {
		switch name := c.Function.Name; {
		case name == functionSend && len(c.Arguments) > 0:
			m := c.Arguments[0].Message
			s.begin(m, Sent, c.Caller)
			if line := findLine(c, tokensQueue, nil); line != nil {
				s.add(m, Queued, line)
			} else if line := findLine(c, tokensQueueAfterWrite, nil); line != nil {
				s.add(m, QueuedAfterWrite, line)
			}
		case name == functionAppendResponse || name == functionApplyResponse:
			// With synchronous writes, acceptReady creates these responses for Advance. They aren't followed.
			if c.Parent().Function.Name == functionAccept {
				break
			}
			for _, m := range messagesIn(c.Results) {
				s.begin(m, Prepared, c.Caller)
			}
		}
	}
}

func (s *senderWatcher) noteReady(h execution, rd raft.Ready) {
	collect := findCall(h.calls, functionCollect)
	attach := findLine(findCall(h.calls, functionAppendRequest), tokensAttach, nil)
	for _, m := range rd.Messages {
		for _, response := range m.GetResponses() {
			switch {
			case m.GetTo() == raft.LocalApplyThread:
				s.add(response, WaitsForApply, nil)
			case raft.IsLocalMsg(response.GetType()):
				s.add(response, WaitsForWrite, nil)
			default:
				s.add(response, WaitsForWrite, attach)
			}
		}
		switch {
		case raft.IsLocalMsgTarget(m.GetTo()):
		case m.GetTo() == raft.None && s.all[m] != nil: // Its journey has ended.
		case s.journey(m).has(QueuedAfterWrite):
			s.add(m, HandedOut, findLine(collect, tokensCollectResponse, m))
		case s.journey(m).has(Queued):
			s.add(m, HandedOut, findLine(collect, tokensCollect, nil))
		default:
			s.add(m, HandedOut, nil)
		}
	}
	accept := findCall(h.calls, functionAccept)
	for _, m := range h.keptForAdvance() {
		s.add(m, KeptForAdvance, findLine(accept, tokensKeep, m))
	}
}

func (s *senderWatcher) noteDeparture(h execution, m *raftpb.Message, flight *core.Message) {
	if h.event.Kind() == core.KindSendSnapshot {
		s.begin(m, SentByDriver, nil)
	}
	switch j := s.journey(m); {
	case j.last() == WaitsForWrite:
		s.add(m, LeftEarly, nil)
	case j.last() == HandedOut && j.has(QueuedAfterWrite):
		s.add(m, LeftAfterWrite, nil)
	case j.last() == HandedOut:
		s.add(m, Left, nil)
	}
	s.journey(m).ID = flight.ID
	delete(s.unsent, m)
}

// noteSelfDeliveries adds the last stop for messages that the node delivers to itself, bypassing the network.
func (s *senderWatcher) noteSelfDeliveries(h execution) {
	for _, root := range h.calls {
		var steps []*calls.Call
		switch root.Function.Name {
		case functionDriverStep:
			steps = append(steps, root)
		case functionAdvance:
			steps = root.Children()
		}
		for _, step := range steps {
			for _, m := range messagesIn(step.Arguments) {
				j := s.unsent[m]
				if j == nil {
					continue
				}
				if j.last() == WaitsForWrite {
					s.add(m, LeftEarly, nil)
				}
				j.Stops = append(j.Stops, s.callIndexes.arrival(s.stop(m, Handled), step))
				delete(s.unsent, m)
			}
		}
	}
}

// end ends the journeys of all messages that the node still holds.
func (s *senderWatcher) end(last Stop) {
	for _, j := range s.unsent {
		j.Stops = append(j.Stops, last)
	}
	clear(s.unsent)
}

func (s *senderWatcher) begin(m *raftpb.Message, kind Kind, line *calls.Line) {
	j := &Journey{From: s.id, To: core.NodeID(m.GetTo()), Stops: []Stop{s.callIndexes.withLine(s.stop(m, kind), line)}}
	s.unsent[m], s.all[m] = j, j
}

// journey returns the journey of a message, which may have begun before the replay did.
func (s *senderWatcher) journey(m *raftpb.Message) *Journey {
	if s.all[m] == nil {
		s.begin(m, UnknownEarlier, nil)
		s.all[m].Stops[0] = Stop{Kind: UnknownEarlier, Message: -1}
	}
	return s.all[m]
}

func (s *senderWatcher) add(m *raftpb.Message, kind Kind, line *calls.Line) {
	j := s.journey(m)
	j.Stops = append(j.Stops, s.callIndexes.withLine(s.stop(m, kind), line))
}

func (s *senderWatcher) stop(m *raftpb.Message, kind Kind) Stop {
	i, listed := s.indexes[m]
	if !listed {
		i = -1
	}
	return Stop{Kind: kind, Event: s.event, Message: i}
}
