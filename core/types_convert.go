package core

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"go.etcd.io/raft/v3/confchange"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core/say"
)

// Raft returns the entry in the library's type.
func (e LogEntry) Raft() *raftpb.Entry {
	return &raftpb.Entry{
		Term:  new(uint64(e.ID.Term)),
		Index: new(uint64(e.ID.Index)),
		Type:  raftpb.EntryType(e.Kind).Enum(),
		Data:  e.Data,
	}
}

// LogEntryOf is the inverse of LogEntry.Raft. It shares Data, because entries are
// immutable. It returns ErrMalformed if the entry's type is unknown.
func LogEntryOf(e *raftpb.Entry) (LogEntry, error) {
	kind := e.GetType()
	if kind < raftpb.EntryNormal || kind > raftpb.EntryConfChangeV2 {
		return LogEntry{}, fmt.Errorf("the entry has the unknown type %d%.0w", kind, ErrMalformed)
	}
	return LogEntry{
		ID:   LogID{Term: Term(e.GetTerm()), Index: Index(e.GetIndex())},
		Kind: EntryKind(kind),
		Data: e.GetData(),
	}, nil
}

// Encode returns the entry in raft's own encoding.
func (e LogEntry) Encode() ([]byte, error) { return proto.Marshal(e.Raft()) }

// DecodeLogEntry is the inverse of Encode. It returns ErrMalformed if the bytes are not
// an entry.
func DecodeLogEntry(b []byte) (LogEntry, error) {
	e := &raftpb.Entry{}
	if err := proto.Unmarshal(b, e); err != nil {
		return LogEntry{}, fmt.Errorf("the entry cannot be decoded: %w%.0w", err, ErrMalformed)
	}
	return LogEntryOf(e)
}

// Raft returns the hard state in the library's type.
func (h HardState) Raft() *raftpb.HardState {
	return &raftpb.HardState{
		Term:   new(uint64(h.Vote.Term)),
		Vote:   new(uint64(h.Vote.Node)),
		Commit: new(uint64(h.Commit)),
	}
}

// HardStateOf is the inverse of HardState.Raft. For nil it returns the empty hard state.
func HardStateOf(h *raftpb.HardState) HardState {
	return HardState{
		Vote:   Vote{Term: Term(h.GetTerm()), Node: NodeID(h.GetVote())},
		Commit: Index(h.GetCommit()),
	}
}

// Raft returns the membership in the library's type.
func (m Membership) Raft() *raftpb.ConfState {
	return &raftpb.ConfState{
		Voters:         convertIDs[uint64](m.Voters),
		VotersOutgoing: convertIDs[uint64](m.Outgoing),
		Learners:       convertIDs[uint64](m.Learners),
		LearnersNext:   convertIDs[uint64](m.LearnersNext),
		AutoLeave:      new(m.AutoLeave),
	}
}

// MembershipOf is the inverse of Membership.Raft. For nil it returns the empty
// membership.
func MembershipOf(cs *raftpb.ConfState) Membership {
	return Membership{
		Voters:       convertIDs[NodeID](cs.GetVoters()),
		Outgoing:     convertIDs[NodeID](cs.GetVotersOutgoing()),
		Learners:     convertIDs[NodeID](cs.GetLearners()),
		LearnersNext: convertIDs[NodeID](cs.GetLearnersNext()),
		AutoLeave:    cs.GetAutoLeave(),
	}
}

// withChange returns the configuration that results from a change, as the library computes it.
func (m Membership) withChange(change raftpb.ConfChangeI) (Membership, error) {
	var err error
	changer := confchange.Changer{Tracker: tracker.MakeProgressTracker(1, 0)}
	changer.Tracker.Config, changer.Tracker.Progress, err = confchange.Restore(changer, m.Raft())
	if err != nil {
		return m, err
	}
	cc := change.AsV2()
	var config tracker.Config
	if cc.LeaveJoint() {
		config, _, err = changer.LeaveJoint()
	} else if autoLeave, joint := cc.EnterJoint(); joint {
		config, _, err = changer.EnterJoint(autoLeave, cc.Changes...)
	} else {
		config, _, err = changer.Simple(cc.Changes...)
	}
	if err != nil {
		return m, err
	}
	changer.Tracker.Config = config
	return MembershipOf(changer.Tracker.ConfState()), nil
}

// Equal reports whether both memberships have the same nodes in each set, in any order, and the same AutoLeave.
func (m Membership) Equal(o Membership) bool {
	return m.AutoLeave == o.AutoLeave &&
		sameSet(m.Voters, o.Voters) && sameSet(m.Outgoing, o.Outgoing) &&
		sameSet(m.Learners, o.Learners) && sameSet(m.LearnersNext, o.LearnersNext)
}

func sameSet(a, b []NodeID) bool {
	if len(a) != len(b) {
		return false
	}
	return slices.Equal(a, b) || slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// convertIDs converts node ids to another integer type. An empty set becomes nil, so that round trips are exact.
func convertIDs[To, From ~uint64](ids []From) []To {
	var out []To
	for _, id := range ids {
		out = append(out, To(id))
	}
	return out
}

// Transition says how a configuration change uses joint consensus
// (raftpb.ConfChangeTransition).
type Transition uint8

const (
	TransitionAuto     Transition = iota // no joint configuration if the change allows that; otherwise like TransitionImplicit
	TransitionImplicit                   // enter a joint configuration, which the leader leaves automatically
	TransitionExplicit                   // enter a joint configuration, and stay in it until an empty change is proposed
)

var transitionNames = [...]string{"auto", "implicit", "explicit"}

func (t Transition) String() string { return enumName("transition", t, transitionNames[:]) }

func ParseTransition(s string) (Transition, error) {
	return parseEnum[Transition](s, transitionNames[:])
}

// ConfChange is a configuration change: a raftpb.ConfChangeV2 or, with V1, the older
// raftpb.ConfChange, which has exactly one operation.
type ConfChange struct {
	Transition Transition
	// Changes holds operations in raft's own notation, separated by spaces: v4 makes node 4 a
	// voter, l4 makes it a learner, r4 removes it, and u4 updates it. An empty string means
	// "leave the joint configuration".
	Changes string
	V1      bool
	Node    BasicNode // the node's metadata, stored in the change's Context field
}

// Raft returns the change in the library's type. It returns ErrMalformed if the
// operations cannot be parsed, if a V1 change does not have exactly one of them, or if
// the transition or the address is invalid.
func (c ConfChange) Raft() (raftpb.ConfChangeI, error) {
	if int(c.Transition) >= len(transitionNames) {
		return nil, argumentRefusal("transition", ErrMalformed, "unknown value {value}; expected {choices}", c.Transition, say.Alternatives(transitionNames[:]))
	}
	if _, err := DecodeBasicNode(c.Node.Encode()); err != nil {
		return nil, ArgumentError{"addr", err}
	}
	changes, err := raftpb.ConfChangesFromString(c.Changes)
	if err != nil {
		return nil, argumentRefusal("changes", ErrMalformed, "expected changes such as v4 (make S4 a voter), l5 (make S5 a learner) or r1 (remove S1), but found {changes}", fmt.Sprintf("%q", c.Changes))
	}
	for _, ch := range changes {
		if id := ch.GetNodeId(); id == 0 || id > NodesMax {
			return nil, argumentRefusal("changes", ErrMalformed, "there can be no {node}; nodes are numbered from 1 to {limit}", nodeName(NodeID(id)), NodesMax)
		}
	}
	var context []byte
	if c.Node.Addr != "" {
		context = c.Node.Encode()
	}
	if c.V1 {
		if len(changes) != 1 || c.Transition != TransitionAuto {
			return nil, argumentRefusal("changes", ErrMalformed, "with v1=true, give exactly one change and no transition")
		}
		return &raftpb.ConfChange{Type: changes[0].Type, NodeId: changes[0].NodeId, Context: context}, nil
	}
	return &raftpb.ConfChangeV2{
		Transition: raftpb.ConfChangeTransition(c.Transition).Enum(),
		Changes:    changes,
		Context:    context,
	}, nil
}

// String returns the change as scripts write it: "v4 r1 transition=explicit".
func (c ConfChange) String() string {
	s := strings.Join(strings.Fields(c.Changes), " ")
	if c.V1 {
		s += " v1=true"
	}
	if c.Transition != TransitionAuto {
		s += " transition=" + c.Transition.String()
	}
	return strings.TrimSpace(s)
}

// ConfChangeOf returns the change in an entry. It returns ErrMalformed if the entry is of
// another kind or cannot be parsed.
func ConfChangeOf(e LogEntry) (ConfChange, error) {
	cc, err := decodeConfChange(e)
	if err != nil {
		return ConfChange{}, err
	}
	v2 := cc.AsV2()
	node, err := DecodeBasicNode(v2.GetContext())
	if err != nil {
		return ConfChange{}, err
	}
	t := v2.GetTransition()
	if t < 0 || int(t) >= len(transitionNames) {
		return ConfChange{}, fmt.Errorf("the change has the unknown transition %d%.0w", t, ErrMalformed)
	}
	return ConfChange{
		Transition: Transition(t),
		Changes:    raftpb.ConfChangesToString(v2.GetChanges()),
		V1:         e.Kind == EntryConfChange,
		Node:       node,
	}, nil
}

func decodeConfChange(e LogEntry) (raftpb.ConfChangeI, error) {
	var m interface {
		proto.Message
		raftpb.ConfChangeI
	}
	switch e.Kind {
	case EntryConfChange:
		m = &raftpb.ConfChange{}
	case EntryConfChangeV2:
		m = &raftpb.ConfChangeV2{}
	default:
		return nil, fmt.Errorf("entry %s is not a configuration change%.0w", e.ID, ErrMalformed)
	}
	if err := proto.Unmarshal(e.Data, m); err != nil {
		return nil, fmt.Errorf("the configuration change in entry %s cannot be decoded: %w%.0w", e.ID, err, ErrMalformed)
	}
	return m, nil
}
