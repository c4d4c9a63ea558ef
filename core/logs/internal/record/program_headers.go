package record

import (
	"bytes"
	"time"
)

// header is the parsed header of a record from a program other than etcd.
type header struct {
	program Program
	at      timestamp
	level   byte
	caller  []byte
	group   []byte
	writer  []byte
	rest    []byte // the message and its fields
}

// parseProgramHeader parses the header of another program's record. The level is 0 if b does not begin with one.
func parseProgramHeader(b []byte) header {
	switch b[0] {
	case '[':
		return parseBracketHeader(b)
	case 't':
		return parseLogrusHeader(b)
	case 'I', 'W', 'E', 'F':
		if h := parseCockroachHeader(b); h.level != 0 {
			return h
		}
		return parseGlogHeader(b)
	case '2':
		if at, n := parseDateTime(b); n > 0 && b[4] == '/' {
			return parseGoLogHeader(at, b[n:])
		} else if n > 0 {
			return parseFabricHeader(at, b[n:])
		}
	}
	return header{}
}

// parseSpacedZone is like parseDateTime, but also accepts a space before the zone.
func parseSpacedZone(b []byte) (at timestamp, n int) {
	if at, n = parseDateTime(b); n > 0 && !at.zoned && hasPrefix(b[n:], " ") && !hasPrefix(b[n:], " Z") {
		if zone, length := parseZone(b[n+1:]); length > 0 {
			at.zone, at.zoned, n = zone, true, n+1+length
		}
	}
	return at, n
}

// parseBracketHeader parses PD's "[2025/03/04 09:15:00.000 +00:00] [INFO] [raft.go:929] ".
func parseBracketHeader(b []byte) header {
	at, n := parseSpacedZone(b[1:])
	if n == 0 || !hasPrefix(b[1+n:], "] [") {
		return header{}
	}
	level, rest := cutWord(b[n+2:])
	caller, rest := cutWord(rest)
	if !ContainsAny(caller, ".go:") {
		return header{}
	}
	level, caller = bytes.Trim(level, "[]"), bytes.Trim(caller, "[]")
	return header{program: PD, at: at, level: parseLevel(level), caller: caller, rest: skipBlanks(rest)}
}

// parseLogrusHeader parses Docker's `time="2025-03-04T09:15:00.1Z" level=info `. Many programs write that, so the line must also
// be about the managers of a swarm.
func parseLogrusHeader(b []byte) header {
	if !hasPrefix(b, `time="`) {
		return header{}
	}
	at, n := parseDateTime(b[len(`time="`):])
	if n == 0 || !hasPrefix(b[len(`time="`)+n:], `" level=`) {
		return header{}
	}
	level, rest := cutWord(b[len(`time="" level=`)+n:])
	rest = skipBlanks(rest)
	if !isRaftMessage(bytes.TrimPrefix(rest, []byte(`msg="`))) && !ContainsAny(rest, " module=raft", " module=node", " raft_id=") {
		return header{}
	}
	return header{program: Swarm, at: at, level: parseLevel(level), rest: rest}
}

// parseFabricHeader parses what follows the time in Fabric's "UTC 0021 INFO [orderer.consensus.etcdraft] run -> ".
// Older releases put the level and the sequence number after the arrow.
func parseFabricHeader(at timestamp, b []byte) header {
	arrow := bytes.Index(b[:min(len(b), 160)], []byte(" -> "))
	if arrow < 0 || !ContainsAny(b[:arrow], "[orderer.") {
		return header{}
	}
	h := header{program: Fabric, at: at, rest: b[arrow+len(" -> "):]}
	zone, rest := cutWord(b)
	h.at.zoned = h.at.zoned || string(zone) == "UTC"
	_, rest = cutWord(rest)
	level, _ := cutWord(rest)
	if h.level = parseLevel(level); h.level == 0 {
		level, rest = cutWord(h.rest)
		_, rest = cutWord(rest)
		h.level, h.rest = parseLevel(level), skipBlanks(rest)
	}
	if rest, channel, found := bytes.CutLast(h.rest, []byte(" channel=")); found {
		h.group, _ = cutWord(channel)
		h.rest = rest
	}
	return h
}

// parseGoLogHeader parses what follows the time in the lines of older releases of Dgraph, "raft.go:586: INFO: ", and of PD,
// "log.go:86: [info] ".
func parseGoLogHeader(at timestamp, b []byte) header {
	caller, rest := cutWord(b)
	if !ContainsAny(caller, ".go:") || caller[len(caller)-1] != ':' {
		return header{}
	}
	level, rest := cutWord(rest)
	h := header{program: OldDgraph, at: at, caller: caller, rest: skipBlanks(rest)}
	h.level = parseLevel(bytes.Trim(level, "[]:"))
	if hasPrefix(level, "[") {
		h.program, h.rest = PD, withoutPackage(h.rest)
		if n := len(h.rest); n > 1 && h.rest[0] == '[' && h.rest[n-1] == ']' {
			h.rest = h.rest[1 : n-1]
		}
		if string(caller[:bytes.IndexByte(caller, ':')]) == "log.go" { // PD logs etcd's messages from this file.
			return h
		}
	}
	if !isRaftMessage(h.rest) {
		return header{}
	}
	return h
}

// parseGlogHeader parses Dgraph's "I0304 09:15:00.000000      17 log.go:34] ". Kubernetes has the same header, so the
// message must also be recognisable as raft's or Dgraph's. The process id serves as the group.
func parseGlogHeader(b []byte) header {
	level, rest := cutKlogHeader(b)
	if level == 0 {
		return header{}
	}
	process, rest := cutWord(rest)
	caller, rest := cutWord(rest)
	h := header{program: Dgraph, level: level, caller: caller, group: process, rest: skipBlanks(rest)}
	if !bytes.HasSuffix(caller, []byte("]")) ||
		!isRaftMessage(h.rest) && dgraphRole(caller, h.rest) == "" && !hasPrefix(h.rest, "Unable to send message to peer: ") {
		return header{}
	}
	month, _ := parseDigits(b[1:], 2)
	day, _ := parseDigits(b[3:], 2)
	clock, coarse, _ := parseClock(b[6:])
	h.at = timestamp{at: Date(NoYear, time.Month(month), day, clock), coarse: coarse, noYear: true}
	return h
}

// parseCockroachHeader parses "I250304 09:15:00.000000 83 raft/raft.go:700 ⋮ [n1,s1,r5/2:/Table/1] 42  ". In the
// crdb-v1 format, the "⋮" and the counter (42) may be missing. The range (r5) is the group, and the node (n1) is the
// writer.
func parseCockroachHeader(b []byte) header {
	date, isDate := parseDigits(b[1:], 6)
	if !isDate || !hasPrefix(b[7:], " ") {
		return header{}
	}
	clock, coarse, n := parseClock(b[8:])
	if n == 0 {
		return header{}
	}
	h := header{program: Cockroach, level: b[0]}
	zone, length := parseZone(b[8+n:])
	at := Date(2000+date/10000, time.Month(date/100%100), date%100, clock)
	h.at = timestamp{at: at, coarse: coarse, zone: zone, zoned: true}
	rest := b[8+n+length:]
	for words := 0; words < 3 && !ContainsAny(h.caller, ".go:"); words++ { // The zone's seconds and the goroutine may come first.
		h.caller, rest = cutWord(rest)
	}
	if !ContainsAny(h.caller, ".go:") {
		return header{}
	}
	rest = skipBlanks(bytes.TrimPrefix(skipBlanks(rest), []byte("⋮")))
	if tags, after, is := bytes.Cut(rest, []byte("] ")); is && rest[0] == '[' {
		h.writer, h.group = parseCockroachTags(tags[1:])
		rest = after
	}
	if counter, after := cutWord(rest); len(counter) > 0 && isDigit(counter[len(counter)-1]) &&
		(hasPrefix(after, "  ") || isRaftMessage(bytes.TrimPrefix(skipBlanks(after), []byte("‹")))) {
		rest = after
	}
	h.rest = skipBlanks(rest)
	return h
}

// parseCockroachTags returns the node and the range in tags such as "n1,s1,r5/2:/Table/1".
func parseCockroachTags(tags []byte) (node, rangeID []byte) {
	for len(tags) > 0 && rangeID == nil {
		var tag []byte
		switch tag, tags, _ = bytes.Cut(tags, []byte(",")); {
		case hasPrefix(tag, "group "), hasPrefix(tag, "range="):
			rangeID = tag[len("range="):]
		case len(tag) < 2 || !isDigit(tag[1]):
		case tag[0] == 'n':
			node = tag
		case tag[0] == 'r':
			rangeID, _, _ = bytes.Cut(tag[1:], []byte("/"))
		}
	}
	return node, rangeID
}
