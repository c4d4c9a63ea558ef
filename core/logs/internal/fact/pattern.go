package fact

import (
	"bytes"
	"strconv"
	"strings"

	"glassraft/core/logs/internal/record"
)

// slot is a variable part of a message: a placeholder in a pattern.
type slot uint8

const (
	slotEnd slot = iota // the end of the message
	slotAny
	slotSelf
	slotPeer
	slotOther
	slotTerm
	slotPeerTerm
	slotLogTerm
	slotIndex
	slotPeerLogTerm
	slotPeerIndex
	slotTook
	slotVote   // MsgVote or MsgPreVote
	slotVoters // everything after "voters="
	slotFault
	slotText
	slotClusterID
	slotAppliedIndex
	slotCommitIndex

	slotPeerClusterID  // the JSON field "remote-peer-cluster-id"
	slotAttributes     // a JSON field with a member's attributes: {Name:etcd-1 ClientURLs:[...]}
	slotInitialCluster // the JSON field "initial-cluster"
	slotBytes          // a JSON field with the size of the database or of its quota
	slotLearner        // the JSON field "added-peer-is-learner"

	slotMethod   // a request's gRPC method: /etcdserverpb.KV/Put
	slotResponse // the size of the response; 0 means that the request failed
	slotWritten  // the content of a write request, such as key:"x" value_size:64
	slotApplied  // an applied request, such as header:<ID:1 > put:<key:"x" value_size:64 >
)

var slots = map[string]slot{
	"*": slotAny, "me": slotSelf, "peer": slotPeer, "other": slotOther, "term": slotTerm, "theirs": slotPeerTerm,
	"logterm": slotLogTerm, "index": slotIndex, "peerlogterm": slotPeerLogTerm, "peerindex": slotPeerIndex,
	"took": slotTook, "vote": slotVote, "voters": slotVoters,
	"fault": slotFault, "text": slotText, "cluster": slotClusterID, "peercluster": slotPeerClusterID, "applied": slotAppliedIndex,
	"commit": slotCommitIndex,
}

// segment is a literal text and the slot after it.
type segment struct {
	literal string
	slot    slot
}

// pattern is the text of a row, split into segments for matching.
type pattern struct {
	kind     Kind
	segments []segment
}

func compile(r row) pattern {
	p := pattern{kind: r.kind}
	for rest := r.text; ; {
		before, after, more := strings.Cut(rest, "<")
		if !more {
			p.segments = append(p.segments, segment{before, slotEnd})
			return p
		}
		name, after, _ := strings.Cut(after, ">")
		s, known := slots[name]
		if !known {
			panic("invariant: unknown slot <" + name + "> in the message " + r.text)
		}
		p.segments = append(p.segments, segment{before, s})
		rest = after
	}
}

// matchesPrefix reports whether a message begins like the pattern. Most messages fit no pattern, so this has to
// be fast.
func (p *pattern) matchesPrefix(message []byte) bool {
	first := p.segments[0].literal
	return first == "" || len(message) >= len(first) && message[0] == first[0] && string(message[:len(first)]) == first
}

// match compares a whole message with the pattern and fills in f. If it returns false, f may
// have changed.
func (p *pattern) match(message []byte, f *Fact) bool {
	for i, piece := range p.segments {
		if len(message) < len(piece.literal) || string(message[:len(piece.literal)]) != piece.literal {
			return false
		}
		message = message[len(piece.literal):]
		if piece.slot == slotEnd {
			break
		}
		n := len(message)
		if next := p.segments[i+1].literal; next != "" {
			if n = bytes.Index(message, []byte(next)); n < 0 {
				return false
			}
		}
		if !f.setSlot(piece.slot, message[:n]) {
			return false
		}
		message = message[n:]
	}
	f.Kind = p.kind
	return len(message) == 0
}

// setSlot puts the text of a slot into its field. It returns false if the text is not valid.
func (f *Fact) setSlot(s slot, text []byte) (ok bool) {
	switch s {
	case slotAny:
		return true
	case slotSelf:
		f.Member, ok = parseID(text)
		return ok && f.Member != 0
	case slotPeer:
		f.Peer, ok = parseID(text)
		return ok && f.Peer != 0
	case slotOther:
		f.Other, ok = parseID(text) // 0 is valid here: it means no vote
	case slotClusterID:
		f.Cluster, _ = parseID(text) // the line counts even if its end was cut off
		return true
	case slotPeerClusterID:
		f.PeerCluster, ok = parseID(text)
	case slotAppliedIndex:
		f.HasSnapshot, ok = string(text) != "0", true
	case slotCommitIndex:
		f.Commit, ok = parseNumber(text, 10)
	case slotBytes:
		f.Bytes, ok = parseNumber(text, 10)
	case slotTerm:
		f.Term, ok = parseNumber(text, 10)
	case slotPeerTerm:
		f.PeerTerm, ok = parseNumber(text, 10)
	case slotLogTerm:
		f.Last.Term, ok = parseNumber(text, 10)
	case slotIndex:
		f.Last.Index, ok = parseNumber(text, 10)
	case slotPeerLogTerm:
		f.PeerLast.Term, ok = parseNumber(text, 10)
	case slotPeerIndex:
		f.PeerLast.Index, ok = parseNumber(text, 10)
	case slotTook:
		f.Took, ok = parseDuration(text)
	case slotVote:
		f.PreVote = string(text) == "MsgPreVote"
		ok = f.PreVote || string(text) == "MsgVote"
	case slotVoters:
		ok = f.parseVoters(text)
	case slotFault:
		f.Fault, ok = classifyFault(text), true
	case slotText, slotInitialCluster:
		f.Text, ok = string(text), true
	case slotAttributes:
		if rest, is := bytes.CutPrefix(text, []byte("{Name:")); is {
			name, _, _ := bytes.Cut(rest, []byte(" "))
			f.Text, ok = string(name), true
		}
	case slotLearner:
		f.Learner, ok = string(text) == "true", true
	case slotMethod:
		f.Kind, ok = failedRequestKind(text), true
	case slotResponse:
		ok = string(text) == "0"
	case slotWritten:
		f.setWrittenKey(text)
	case slotApplied:
		if _, put, is := bytes.Cut(text, []byte(" put:<")); is {
			f.setWrittenKey(put)
		}
	}
	return ok
}

// failedRequestKind returns the kind of a failed request, from its gRPC method.
func failedRequestKind(method []byte) Kind {
	switch string(method[bytes.LastIndexByte(method, '/')+1:]) {
	case "Range":
		return FailedRead
	case "Put", "DeleteRange":
		return FailedWrite
	}
	return FailedRequest
}

// setWrittenKey stores the key and size of a write, in the same form for a failed request and for an
// applied one.
func (f *Fact) setWrittenKey(text []byte) {
	f.Text = string(bytes.TrimRight(text[:min(len(text), textMax)], "> "))
}

// parseID parses an id, which etcd writes without leading zeros.
func parseID(text []byte) (ID, bool) {
	id, ok := parseNumber(text, 16)
	if !ok || len(text) > 16 {
		return 0, false
	}
	return ID(id), true
}

// parseNumber parses a number that has no sign and no capital letters.
func parseNumber(text []byte, base int) (uint64, bool) {
	if len(text) > 20 || record.IDLength(text) < len(text) {
		return 0, false
	}
	value, err := strconv.ParseUint(string(text), base, 64)
	return value, err == nil
}

// parseDuration parses a duration as Go writes it, such as 1m2.5s or 131µs, or a number of
// seconds, as etcd 3.3 writes it in JSON.
func parseDuration(text []byte) (record.Time, bool) {
	if seconds, err := strconv.ParseFloat(string(text), 64); err == nil {
		return record.Time(seconds * float64(record.Second)), seconds >= 0 && seconds < 1e9
	}
	text = bytes.TrimPrefix(text, []byte("-")) // the drift of a clock that is behind is negative
	isNumeric := func(c rune) bool { return c >= '0' && c <= '9' || c == '.' }
	total := 0.0
	for len(text) > 0 {
		unit := bytes.TrimLeftFunc(text, isNumeric)
		rest := bytes.TrimLeftFunc(unit, func(c rune) bool { return !isNumeric(c) })
		value, err := strconv.ParseFloat(string(text[:len(text)-len(unit)]), 64)
		micros, known := durationUnits[string(unit[:len(unit)-len(rest)])]
		if err != nil || !known {
			return 0, false
		}
		total += value * micros
		text = rest
	}
	return record.Time(total), total < 1e15
}

// durationUnits are the units of a duration in microseconds. "µs" appears twice: with the micro sign and
// with the Greek letter mu.
var durationUnits = map[string]float64{"h": 3600e6, "m": 60e6, "s": 1e6, "ms": 1e3, "ns": 1e-3, "us": 1, "\u00b5s": 1, "\u03bcs": 1}

// classifyFault classifies a network error.
func classifyFault(text []byte) Fault {
	has := func(words ...string) bool { return record.ContainsAny(text, words...) }
	switch {
	case has("handshake timeout"):
		return FaultTimeout
	case has("lookup ", "x509", "tls:", "TLS", "cluster ID mismatch"):
		return FaultSetup
	case has("connection refused"):
		return FaultRefused
	case has("i/o timeout", "deadline exceeded", "no route to host", "unreachable", "Client.Timeout"):
		return FaultTimeout
	case has("unexpected EOF", "connection reset", "broken pipe"):
		return FaultClosed
	case has("EOF"):
		return FaultEnded
	case has("failed to find local node"):
		return FaultUnknown
	case has("context canceled", "use of closed network connection", "Server closed", "server closed", "closed response body"):
		return FaultCancelled
	}
	return FaultOther
}

// membersMax is the maximum number of ids that parseIDs accepts in one list.
const membersMax = 100

// parseVoters parses what raft prints after "voters=": (1 2 3)&&(1 2 4) learners=(5)
// learners_next=(4) autoleave. Ids are decimal here, but hexadecimal from raft 3.7 on.
func (f *Fact) parseVoters(text []byte) bool {
	voters, learners, _ := bytes.Cut(text, []byte(" learners="))
	incoming, outgoing, joint := bytes.Cut(voters, []byte("&&"))
	f.Joint = joint && len(outgoing) > 0
	base := 10
	if hasHexIDs(text, f.Member) {
		base = 16
	}
	var ok bool
	if f.Voters, ok = parseIDs(incoming, base); !ok {
		return false
	}
	if len(learners) > 0 {
		learners, _, _ = bytes.Cut(learners, []byte(")"))
		f.Learners, ok = parseIDs(append(learners[:len(learners):len(learners)], ')'), base)
	}
	return ok
}

// hasHexIDs reports whether the ids in a configuration are hexadecimal. They are if one contains a letter, or if a long
// one equals the writer's id when it is parsed as hexadecimal.
func hasHexIDs(text []byte, writer ID) bool {
	const longMin = 12
	for word := range bytes.FieldsFuncSeq(text, func(c rune) bool { return c == ' ' || c == '(' || c == ')' }) {
		if id, ok := parseID(word); ok && (bytes.ContainsAny(word, "abcdef") || id == writer && len(word) >= longMin) {
			return true
		}
	}
	return false
}

// parseIDs parses a list of ids in parentheses, such as (1 2 3).
func parseIDs(text []byte, base int) (ids []ID, ok bool) {
	if len(text) < 2 || text[0] != '(' || text[len(text)-1] != ')' {
		return nil, false
	}
	for _, word := range bytes.Fields(text[1 : len(text)-1]) {
		id, ok := parseNumber(word, base)
		if !ok || id == 0 || len(ids) == membersMax {
			return nil, false
		}
		ids = append(ids, ID(id))
	}
	return ids, true
}
