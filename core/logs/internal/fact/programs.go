package fact

import (
	"bytes"
	"strconv"

	"glassraft/core/logs/internal/record"
)

// matchOtherProgram is Match for a program that uses the raft library without etcd's server. Besides raft's messages,
// it recognises fatal errors and messages about unreachable peers.
func matchOtherProgram(r *record.Record, f *Fact) bool {
	base := *f
	if matchAny(raftPatterns, r.Message, f, base) {
		// CockroachDB logs newRaft whenever it loads a range, so the line does not indicate a process start.
		if f.Kind == Started && r.Program == record.Cockroach {
			*f = base
			return false
		}
		return true
	}
	if peer, errorText := unreachablePeer(r); peer != 0 {
		f.Kind, f.Peer, f.Fault = Unreachable, peer, classifyFault(errorText)
		return true
	}
	if r.Fatal() {
		f.Kind, f.Text = FatalError, quoteOf(r)
	}
	return f.Kind != None
}

// unreachablePeer returns the peer and the error from a record about a failed send. For other records, it returns 0.
func unreachablePeer(r *record.Record) (peer ID, cause []byte) {
	cut := func(before, after string, base int) (ID, []byte) {
		rest, begins := bytes.CutPrefix(r.Message, []byte(before))
		digits, cause, ends := bytes.Cut(rest, []byte(after))
		if !begins || !ends {
			return 0, nil
		}
		id, _ := strconv.ParseUint(string(digits), base, 32)
		return ID(id), cause
	}
	switch r.Program {
	case record.Fabric:
		return cut("Failed to send StepRequest to ", ", because: ", 10)
	case record.Dgraph:
		return cut("Unable to send message to peer: 0x", ". Error: ", 16)
	}
	return 0, nil
}
