package view

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/logged"
)

// This file has the facts that all explanations start from. It has no sentences.

// step is one event, with its effects and the frames around it.
type step struct {
	event         core.Event
	effects       core.Effects
	before, after *Frame

	variant variant
}

// variant selects the wording of an explanation; see Explanation.AsMove.
type variant struct {
	move, saved bool
	consulted   bool // true once isMove or isSaved has been called, which means that the wording can vary
}

func (v *variant) isMove() bool {
	v.consulted = true
	return v.move
}

func (v *variant) isSaved() bool {
	v.consulted = true
	return v.saved
}

// nodeStep is a step from the point of view of one node.
type nodeStep struct {
	*step
	id       core.NodeID
	was, now *Node // the node before and after the event; nil where it doesn't exist
}

// forNode returns the step from the point of view of the node id.
func (s *step) forNode(id core.NodeID) nodeStep {
	was, _ := s.before.Node(id)
	now, _ := s.after.Node(id)
	return nodeStep{step: s, id: id, was: was, now: now}
}

// message returns the message that the event is about; nil if there is none.
func (s *step) message() *Message {
	m, _ := s.before.Message(core.MessageOf(s.event))
	return m
}

// ignoredRule returns the event's RuleIgnored effect for r; false if there is none. That effect means that the rule is
// off, and that a node would have acted differently with it.
func (s *step) ignoredRule(r core.Rule) (core.RuleIgnored, bool) {
	for _, fx := range s.effects {
		if fx, ok := fx.(core.RuleIgnored); ok && fx.Rule == r {
			return fx, true
		}
	}
	return core.RuleIgnored{}, false
}

func (s *step) ignoresRule(r core.Rule) bool {
	_, ok := s.ignoredRule(r)
	return ok
}

// lastStateChange returns a node's last StateChanged in this event; false if its state
// did not change.
func (s nodeStep) lastStateChange() (core.StateChanged, bool) {
	for i := len(s.effects) - 1; i >= 0; i-- {
		if c, ok := s.effects[i].(core.StateChanged); ok && c.Node == s.id {
			return c, true
		}
	}
	return core.StateChanged{}, false
}

// grantedVote reports whether the node agreed to a vote request or a pre-vote request.
func (s nodeStep) grantedVote(m *Message) bool {
	return logged.Contains(s.effects, "cast %s for", m.Type)
}

// lost reports whether the message was lost in this event.
func (s *step) lost(m *Message) bool {
	return slices.ContainsFunc(s.effects, func(fx core.Effect) bool {
		lost, ok := fx.(core.MessageLost)
		return ok && lost.Message.ID == m.ID
	})
}

// breakTookEffect reports whether this deliberate bug of a node's driver took effect in the event.
func (s nodeStep) breakTookEffect(b core.Break) bool {
	return slices.Contains(s.effects, core.Effect(core.ContractBroken{Node: s.id, Break: b}))
}

// peerProgress returns the node's Progress for a peer before and after the event. Each is zero unless the node was the
// leader at that time.
func (s nodeStep) peerProgress(peer core.NodeID) (was, now Progress) {
	return s.was.progressOf(peer), s.now.progressOf(peer)
}

// rejectedAppend reports whether the node refused an append request, because the logs didn't match.
func (s nodeStep) rejectedAppend() bool { return logged.Contains(s.effects, "rejected MsgApp") }

// fromLeader returns the event's message, and reports whether it has the type t and reached the node from its current
// leader.
func (s nodeStep) fromLeader(t raftpb.MessageType) (*Message, bool) {
	if s.event.Kind() != core.KindDeliver || s.effects.First(core.KindMessageLost) != nil {
		return nil, false
	}
	m := s.message()
	isCurrent := m.From == s.now.Leader && m.Term == s.now.Term
	return m, m.is(t) && m.To == s.id && isCurrent
}
