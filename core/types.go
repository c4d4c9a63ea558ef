package core

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"glassraft/core/say"
	"glassraft/fsm"
	"glassraft/memstore"
)

// memstore and fsm define these types. The aliases let all packages share them without
// conversions.
type (
	NodeID = memstore.NodeID
	Term   = memstore.Term
	Index  = memstore.Index
	LogID  = memstore.LogID
	Vote   = memstore.Vote

	Response = fsm.Response
)

// This declaration adds four texts of memstore and fsm to the translation catalogue, because those packages can't
// import say. They are the name of node 0, and three responses of a state machine.
const _, _, _, _ say.Text = "none", "no response", "ok", "not found"

// Time is the virtual time since the start of the run, in microseconds.
type Time int64

// Millisecond is one millisecond of virtual time. It is also the default length of a tick.
const Millisecond Time = 1000

// String returns the time in milliseconds: "12.5ms".
func (t Time) String() string {
	return strconv.FormatFloat(float64(t)/float64(Millisecond), 'f', -1, 64) + "ms"
}

// BasicNode is a node's metadata: its address. It is stored in the Context field of the
// configuration change that adds the node.
type BasicNode struct {
	Addr string // the node's address: any UTF-8 text, may be empty
}

// Encode returns the bytes for raftpb.ConfChangeV2.Context.
func (b BasicNode) Encode() []byte { return []byte(b.Addr) }

// DecodeBasicNode is the inverse of Encode. It returns ErrMalformed if the bytes are not
// UTF-8.
func DecodeBasicNode(context []byte) (BasicNode, error) {
	if !utf8.Valid(context) {
		return BasicNode{}, fmt.Errorf("the address %q is not valid UTF-8%.0w", context, ErrMalformed)
	}
	return BasicNode{Addr: string(context)}, nil
}

// EntryKind is the kind of a log entry (raftpb.EntryType).
type EntryKind uint8

const (
	EntryNormal EntryKind = iota
	EntryConfChange
	EntryConfChangeV2
)

// LogEntry is an entry of a Raft log (raftpb.Entry).
type LogEntry struct {
	ID   LogID
	Kind EntryKind
	Data []byte // the request, or the encoded change; empty for a leader's no-op
}

// Membership is a configuration of the cluster (raftpb.ConfState). If Outgoing is not
// empty, the configuration is joint: a decision needs a majority of Voters and a majority
// of Outgoing (Raft paper §6).
type Membership struct {
	Voters       []NodeID
	Outgoing     []NodeID // voters of the old configuration
	Learners     []NodeID // nodes that receive the log but have no vote
	LearnersNext []NodeID // outgoing voters that become learners when the cluster leaves the joint configuration
	AutoLeave    bool     // true if the leader leaves the joint configuration by itself
}

// Joint reports whether decisions need two majorities.
func (m Membership) Joint() bool { return len(m.Outgoing) > 0 }

// String lists the sets that are not empty: "voters 1 2 3 learners 4".
func (m Membership) String() string {
	var words []string
	section := func(name string, ids []NodeID) {
		if len(ids) > 0 {
			words = append(words, name, strings.Trim(fmt.Sprint(convertIDs[uint64](ids)), "[]"))
		}
	}
	section("voters", m.Voters)
	section("outgoing", m.Outgoing)
	section("learners", m.Learners)
	section("learners-next", m.LearnersNext)
	if m.AutoLeave {
		words = append(words, "auto-leave")
	}
	return strings.Join(words, " ")
}

// HardState is what a node writes to disk besides its log (raftpb.HardState).
type HardState struct {
	Vote   Vote // the current term, and the node that got the vote in it
	Commit Index
}

// MsgID identifies a message for the whole run. Senders number their own messages, so an
// event on one node never changes the ids of another node's messages.
type MsgID struct {
	From NodeID
	Seq  uint32 // number of the message at its sender, from 1
	Copy uint8  // 0: the original; otherwise the number of the duplicate that the network made
}

// String returns "1.17", or "1.17+1" for the first duplicate.
func (id MsgID) String() string {
	s := strconv.FormatUint(uint64(id.From), 10) + "." + strconv.FormatUint(uint64(id.Seq), 10)
	if id.Copy > 0 {
		s += "+" + strconv.Itoa(int(id.Copy))
	}
	return s
}

// ParseMsgID is the inverse of MsgID.String. It returns ErrMalformed for any other text.
func ParseMsgID(s string) (MsgID, error) {
	body, copyText, copied := strings.Cut(s, "+")
	fromText, seqText, dotted := strings.Cut(body, ".")
	from, err1 := strconv.ParseUint(fromText, 10, 16)
	seq, err2 := strconv.ParseUint(seqText, 10, 32)
	id := MsgID{From: NodeID(from), Seq: uint32(seq)}
	var err3 error
	if copied {
		var n uint64
		n, err3 = strconv.ParseUint(copyText, 10, 8)
		id.Copy = uint8(n)
	}
	// Accept only the spelling that String returns.
	if !dotted || err1 != nil || err2 != nil || err3 != nil || from == 0 || seq == 0 || id.String() != s {
		return MsgID{}, fmt.Errorf("expected a message ID such as 1.17 (S1's 17th message), but found %q%.0w", s, ErrMalformed)
	}
	return id, nil
}

// LinkID identifies one direction between two nodes.
type LinkID struct{ From, To NodeID }

// String returns the sender and the receiver, such as "S1>S2".
func (id LinkID) String() string { return id.From.String() + ">" + id.To.String() }

// OpID identifies an operation of a node with asynchronous storage writes. Seq counts the
// node's operations from 1.
type OpID struct {
	Node NodeID
	Seq  uint32
}

// String returns the node and the sequence number, such as "1:4".
func (id OpID) String() string {
	return strconv.FormatUint(uint64(id.Node), 10) + ":" + strconv.FormatUint(uint64(id.Seq), 10)
}

// ClientID identifies a simulated client, from 1.
type ClientID uint16

// String returns the client's name, such as "c1".
func (id ClientID) String() string { return "c" + strconv.FormatUint(uint64(id), 10) }

// HandleID identifies a request. Seq counts the requests to the node from 1.
type HandleID struct {
	Node NodeID
	Seq  uint32
}

// String returns the node and the sequence number, such as "1#4".
func (id HandleID) String() string {
	return strconv.FormatUint(uint64(id.Node), 10) + "#" + strconv.FormatUint(uint64(id.Seq), 10)
}
