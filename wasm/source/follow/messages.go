package follow

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/replay"
)

// Role says what an event has to do with a message.
type Role uint8

const (
	Received  Role = iota // the event delivers it to a node
	InNetwork             // the event loses, drops, duplicates, holds or releases it
	InReady               // the event's Ready hands it out, or its Advance handles it
	Response              // it was waiting for the write or the apply that the event finishes
	Created               // the library sends it in the event, or the driver does in a send-snapshot event
)

// Message is a message that is involved in an event.
type Message struct {
	Role     Role
	Raft     *raftpb.Message
	From, To core.NodeID   // To is 0 if a driver's deliberate bug has emptied the message
	inFlight *core.Message // set if it was in the network before the event
}

// Messages returns the messages that can be followed from an event.
func Messages(e *replay.Event) []Message {
	flight, _ := e.Before.Message(core.MessageOf(e.Event))
	return execution{event: e.Event, inFlight: flight, effects: e.Effects, calls: e.Calls}.messages()
}

// MessageAt returns the index of the message that is most relevant to a line: the message that the line sends, or else
// the message that an enclosing call is handling. If there is none, or line is nil, it returns 0, which is the received
// message if there is one.
func MessageAt(messages []Message, line *calls.Line) int {
	if line == nil {
		return 0
	}
	sendsNothing := func(c *calls.Call) bool { return c.Function.Name != functionSend }
	candidates := slices.DeleteFunc(slices.Clone(line.Calls), sendsNothing)
	for c := line.In; c != nil; c = c.Parent() {
		candidates = append(candidates, c)
	}
	for _, c := range candidates {
		arguments := messagesIn(c.Arguments)
		if i := slices.IndexFunc(messages, func(m Message) bool { return slices.Contains(arguments, m.Raft) }); i >= 0 {
			return i
		}
	}
	return 0
}

// execution is an event as it ran on one particular cluster. Its message pointers are specific to that cluster.
type execution struct {
	event    core.Event
	inFlight *core.Message // the in-flight message that the event acts on, or nil
	effects  core.Effects
	calls    []*calls.Call // nil if they were not recorded
}

// messages lists the messages that are involved in the event. Every execution of an event yields the same list, apart
// from the pointers, so an index identifies a message across replays.
func (h execution) messages() []Message {
	var list []Message
	if m := h.inFlight; m != nil {
		role := InNetwork
		if _, lost := h.loss(m.ID); h.event.Kind() == core.KindDeliver && !lost {
			role = Received
		}
		list = append(list, Message{role, m.Raft, m.From(), m.To(), m})
	}
	listed := map[*raftpb.Message]bool{}
	add := func(role Role, from core.NodeID, messages ...*raftpb.Message) {
		for _, m := range messages {
			if !listed[m] {
				listed[m] = true
				list = append(list, Message{Role: role, Raft: m, From: from, To: core.NodeID(m.GetTo())})
			}
		}
	}
	node := core.NodeOf(h.event)
	if taken, ok := h.ready(); ok {
		for _, m := range taken.Ready.Messages {
			if raft.IsLocalMsgTarget(m.GetTo()) {
				add(InReady, node, m.GetResponses()...)
			} else {
				add(InReady, node, m)
			}
		}
		add(InReady, node, h.keptForAdvance()...)
	}
	if op := h.finished(); op != nil {
		add(Response, node, h.responses(op)...)
	}
	if sent := h.sent(); h.event.Kind() == core.KindSendSnapshot && len(sent) > 0 {
		add(Created, node, sent[0].Raft)
	}
	for c := range calls.All(h.calls...) {
		if c.Function.Name == functionSend {
			add(Created, c.Node, messagesIn(c.Arguments)...)
		}
	}
	return list
}

// keptForAdvance returns the messages that a node with synchronous writes has sent to itself, and that this Ready's Advance handles.
func (h execution) keptForAdvance() []*raftpb.Message {
	accept := findCall(h.calls, functionAccept)
	if accept == nil {
		return nil
	}
	var list []*raftpb.Message
	for _, line := range accept.Lines {
		for _, m := range messagesIn(line.Values) {
			if core.NodeID(m.GetTo()) == accept.Node && !raft.IsLocalMsg(m.GetType()) {
				list = append(list, m)
			}
		}
	}
	return list
}

func (h execution) ready() (core.ReadyTaken, bool) {
	taken, ok := h.effects.First(core.KindReadyTaken).(core.ReadyTaken)
	return taken, ok
}

// finished returns the operation that a thread has finished, or nil. It ignores the operations that a graceful shutdown
// finishes, because their responses are dropped.
func (h execution) finished() *core.Operation {
	if done, ok := h.effects.First(core.KindOperationDone).(core.OperationDone); ok && isThread(h.event.Kind()) {
		return done.Operation
	}
	return nil
}

// responses returns the messages that waited for an operation. As with any synchronous write, those that the library has
// prepared for Advance aren't followed.
func (h execution) responses(op *core.Operation) []*raftpb.Message {
	if findCall(h.calls, functionAdvance) == nil {
		return op.Responses()
	}
	return slices.DeleteFunc(slices.Clone(op.Responses()), func(m *raftpb.Message) bool { return raft.IsLocalMsg(m.GetType()) })
}

func isThread(kind core.EventKind) bool {
	return kind == core.KindAppendThread || kind == core.KindApplyThread
}

// sent returns the messages that the driver gave to the network, in order.
func (h execution) sent() []*core.Message {
	var list []*core.Message
	for _, fx := range h.effects {
		if sent, ok := fx.(core.MessageSent); ok && sent.Message.ID.Copy == 0 {
			list = append(list, sent.Message)
		}
	}
	return list
}

// departures returns the messages that the driver gave to the network, keyed by the library's pointer to each. The
// network holds clones of some messages, so they are paired by position: the driver sends the messages of a Ready or an
// operation in order.
func (h execution) departures() map[*raftpb.Message]*core.Message {
	sent := h.sent()
	var order []*raftpb.Message
	if taken, ok := h.ready(); ok {
		order = slices.DeleteFunc(slices.Clone(taken.Ready.Messages), func(m *raftpb.Message) bool {
			return m.GetTo() == raft.None || raft.IsLocalMsgTarget(m.GetTo())
		})
	} else if op := h.finished(); op != nil {
		order = op.Responses()
		if len(order) != len(sent) { // The node's responses to itself bypass the network.
			order = slices.DeleteFunc(slices.Clone(order), func(m *raftpb.Message) bool { return core.NodeID(m.GetTo()) == op.ID.Node })
		}
		if len(order) != len(sent) {
			order = nil
		}
	}
	byAddress := make(map[*raftpb.Message]*core.Message, len(sent))
	for i, m := range sent {
		if i < len(order) {
			byAddress[order[i]] = m
		} else {
			byAddress[m.Raft] = m
		}
	}
	return byAddress
}

func (h execution) loss(id core.MsgID) (reason core.LossReason, lost bool) {
	for _, fx := range h.effects {
		if loss, ok := fx.(core.MessageLost); ok && loss.Message.ID == id {
			return loss.Reason, true
		}
	}
	return 0, false
}

// breakActed reports whether a deliberate bug of the driver took effect.
func (h execution) breakActed(b core.Break) bool {
	return slices.ContainsFunc(h.effects, func(fx core.Effect) bool {
		broken, ok := fx.(core.ContractBroken)
		return ok && broken.Break == b
	})
}

func messagesIn(values []calls.Value) []*raftpb.Message {
	var list []*raftpb.Message
	for _, v := range values {
		if v.Message != nil {
			list = append(list, v.Message)
		}
	}
	return list
}
