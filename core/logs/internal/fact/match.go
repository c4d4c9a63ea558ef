package fact

import (
	"bytes"
	"slices"

	"glassraft/core/logs/internal/record"
)

var (
	raftPatterns   = compileEach(raftRows, ownRow)
	serverPatterns = compileEach(serverRows, ownRow)
	jsonKinds      = kindsByJSONMessage(serverRows)
)

func kindsByJSONMessage(rows []row) map[string]Kind {
	kinds := map[string]Kind{}
	for _, r := range rows {
		if r.json != "" {
			kinds[r.json] = r.kind
		}
	}
	return kinds
}

// textMax is the maximum length of a fatal error's message or a written key in Fact.Text, in bytes.
const textMax = 300

// Match extracts the fact from a record. It returns false if the record says nothing about raft, disks
// or members.
func Match(r *record.Record, f *Fact) bool {
	*f = Fact{Count: 1, At: r.At, Coarse: r.Coarse, Line: r.Line}
	if r.Program.HasOwnServer() {
		return matchOtherProgram(r, f)
	}
	base := *f
	if mayBeRaft(r.Message) {
		if matchAny(raftPatterns, r.Message, f, base) {
			return true
		}
		// The line may have been wrapped when it was copied from a terminal or a chat.
		if len(r.More) > 0 && matchAny(raftPatterns, slices.Concat(r.Message, r.More), f, base) {
			return true
		}
	}
	switch {
	case r.JSON:
		f.Kind = jsonKinds[string(bytes.TrimRight(r.Message, " "))]
		if f.Kind != None && f.Kind != FatalError {
			if f.readFields(r.Fields) {
				return true
			}
			*f = base
			return false
		}
	case matchAny(serverPatterns, r.Message, f, base) && f.Kind != FatalError:
		return true
	}
	if r.Fatal() && !r.Foreign || f.Kind == FatalError && !isOtherServerError(r) {
		*f = base
		f.Kind, f.Text = FatalError, quoteOf(r)
		return true
	}
	f.Kind = None
	return false
}

// isOtherServerError reports whether a record is a "server error" from a program other than etcd. Many programs log
// that message.
func isOtherServerError(r *record.Record) bool {
	return string(r.Message) == "server error" && len(r.ErrorText()) > 0 && !r.FromEtcd()
}

func matchAny(patterns []pattern, message []byte, f *Fact, base Fact) bool {
	for i := range patterns {
		if p := &patterns[i]; p.matchesPrefix(message) {
			if p.match(message, f) {
				return true
			}
			*f = base
		}
	}
	return false
}

// readFields fills in f from the fields of one of the etcd server's JSON records. It returns false if the
// record turns out to be the statistics of a successful request.
func (f *Fact) readFields(details record.Fields) bool {
	reads, cluster := false, ""
	for name, value := range details.All {
		reads = reads || string(name) == "prefix" && bytes.HasPrefix(value, []byte("read-only"))
		switch s, known := fieldSlots[string(name)]; {
		case !known:
		case s == slotInitialCluster: // the record also has the member's name, so append to Text
			cluster = "\n" + string(value)
		default:
			if !f.setSlot(s, value) && s == slotResponse {
				return false
			}
		}
	}
	f.Text += cluster
	if f.Kind == SlowRequest && reads && f.Fault != FaultNone {
		f.Kind = SlowFailedRead
	}
	return true
}

// mayBeRaft reports whether a message can be one of raft's. It also accepts ordinary words that look like hexadecimal
// ids.
func mayBeRaft(message []byte) bool {
	if len(message) < 8 {
		return false
	}
	if c := message[0]; c == 'r' || c == 'n' {
		return bytes.HasPrefix(message, []byte("raft.node: ")) || bytes.HasPrefix(message, []byte("newRaft "))
	}
	n := record.IDLength(message)
	return n >= 4 && n <= 16 && bytes.HasPrefix(message[n:], []byte(" "))
}
