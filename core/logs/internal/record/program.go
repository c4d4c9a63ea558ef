package record

import "bytes"

// Program is a program that uses etcd's raft library.
type Program uint8

const (
	Etcd Program = iota
	PD           // TiKV's placement driver, which embeds etcd
	Swarm
	Fabric
	Dgraph
	OldDgraph // Dgraph before it used glog, when one process could be in several raft groups
	Cockroach
	OtherProgram
)

// HasOwnServer reports whether a program uses only the raft library, and does not embed etcd's server.
func (p Program) HasOwnServer() bool { return p != Etcd && p != PD }

// HasNumberedMembers reports whether a program's ids are unique only within a raft group.
func (p Program) HasNumberedMembers() bool { return p.HasOwnServer() && p != Swarm }

// isRaftMessage reports whether a text is a message of the raft library, with an id of any length.
func isRaftMessage(b []byte) bool {
	if hasPrefix(b, "raft.node: ") || hasPrefix(b, "newRaft ") {
		return true
	}
	n := IDLength(b)
	return n > 0 && n <= 16 && hasAnyPrefix(b[n:],
		" became ", " is starting a new election", " received Msg", " received vote", " has received ", " [logterm: ", " [term", " [q", " [commit: ",
		" stepped down to follower", " switched to configuration", " no leader at term")
}

// IDLength returns the number of hexadecimal digits that b begins with.
func IDLength(b []byte) (n int) {
	for n < len(b) && (isDigit(b[n]) || b[n] >= 'a' && b[n] <= 'f') {
		n++
	}
	return n
}

// hasSmallID reports whether a raft message has a node id of fewer than four digits. Such a message is not from etcd,
// whose ids are hashes.
func hasSmallID(message []byte) bool {
	id := message
	if hasPrefix(id, "raft.node: ") || hasPrefix(id, "newRaft ") {
		_, id = cutWord(id)
	}
	return IDLength(skipBlanks(id)[:min(len(skipBlanks(id)), 4)]) < 4 && isRaftMessage(message)
}

// DgraphRole returns "zero" or "alpha" if a record of Dgraph shows which kind of server wrote it, and "" otherwise.
func (rec *Record) DgraphRole() string { return dgraphRole(rec.caller, rec.Message) }

func dgraphRole(caller, message []byte) string {
	switch {
	case hasPrefix(caller, "zero.go:"), hasPrefix(message, "Running Dgraph Zero"), hasPrefix(message, "Group 0 found "):
		return "zero"
	case hasPrefix(caller, "draft.go:"), hasPrefix(caller, "node.go:") && hasPrefix(message, "Group ") && ContainsAny(message, " found "):
		return "alpha"
	}
	return ""
}

// parseProgram parses a record of formatProgram and returns its time.
func (r *Reader) parseProgram(b []byte, outer *envelope) timestamp {
	rec, h := &r.Record, parseProgramHeader(b)
	rec.Program, rec.Level, rec.caller, rec.Group, rec.Message = h.program, h.level, h.caller, h.group, h.rest
	switch {
	case h.program == PD && b[0] == '[':
		rec.Message, r.fields = parseBrackets(h.rest, r.fields[:0])
		rec.JSON, rec.Fields, rec.object = true, r.fields, r.fields
	case h.program == Swarm:
		r.fields = parseLogfmt(h.rest, r.fields[:0])
		rec.JSON, rec.Fields, rec.object = true, r.fields, r.fields
		rec.Message = rec.field(`"msg"`)
	case h.program == Cockroach:
		rec.Message = withoutRedactionMarks(h.rest)
		if len(h.writer) > 0 {
			outer.writer = h.writer
		}
	}
	return h.at
}

func withoutRedactionMarks(b []byte) []byte {
	if !ContainsAny(b, "‹") {
		return b
	}
	return bytes.ReplaceAll(bytes.ReplaceAll(b, []byte("‹"), nil), []byte("›"), nil)
}

// detectProgram sets rec.Program if the fields of a JSON record show that a program other than etcd wrote it.
func (rec *Record) detectProgram(outer *envelope) {
	for name, value := range rec.Fields.All {
		switch string(name) {
		case "module":
			if string(value) == "raft" && rec.caller == nil || hasPrefix(value, "node") && rec.field(`"node.id"`) != nil {
				rec.Program = Swarm
			}
		case "name":
			if hasPrefix(value, "orderer.") {
				rec.Program, rec.Group = Fabric, rec.field(`"channel"`)
			}
		case "time":
			if len(value) > 4 && value[4] == '/' && rec.caller != nil {
				rec.Program = PD
			}
		case "goroutine":
			tags := Record{object: rec.field(`"tags"`)}
			rec.Program, rec.Message = Cockroach, withoutRedactionMarks(rec.Message)
			rec.Group, _, _ = bytes.Cut(withoutRedactionMarks(tags.field(`"r"`)), []byte("/"))
			if node := tags.field(`"n"`); len(node) > 0 {
				outer.writer = append([]byte("n"), node...)
			}
		}
	}
}
