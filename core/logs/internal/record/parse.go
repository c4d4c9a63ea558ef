package record

import (
	"bytes"
	"strconv"
)

// parse reads the record that begins at r.start of r.line.
func (r *Reader) parse(l *line) {
	rec := &r.Record
	*rec = Record{Line: l.number, text: l.text}
	var outer stamp
	var writer []byte
	if l.start > 0 {
		outer, writer = prefix(l.text[:l.start])
	}
	at := stamp{}
	before, body, f := l.text[:l.start], l.text[l.start:], l.form
	for depth := 0; f == formWrapped && depth < 3; depth++ {
		var time stamp
		var host []byte
		whole := body
		if body, time, host = unwrap(body); body == nil { // It is some other JSON.
			body, f = whole, formNone
			break
		}
		if outer == (stamp{}) {
			outer = time
		}
		if len(host) > 0 {
			writer = host
		}
		var start int
		if f, start = locate(body); start > 0 {
			if t, w := prefix(body[:start]); len(w) > 0 {
				writer = w
			} else if outer == (stamp{}) {
				outer = t
			}
		}
		before, body = body[:start], body[start:]
	}
	switch f {
	case formJSON:
		at = rec.json(body)
	case formPackage:
		at, _ = stampOf(body)
		rec.marked = true
		rec.Level = body[packageStampBytes-1]
		rec.Message = body[packageStampBytes+len(" | "):]
		if name, message, is := bytes.Cut(rec.Message, []byte(": ")); is && bytes.IndexByte(name, ' ') < 0 && string(name) != "raft.node" {
			rec.Message = message
		}
	case formRaft:
		var n int
		var level []byte
		at, level, n = raftStamp(body)
		rec.Message, rec.marked = body[n:], true
		if len(level) > 0 {
			rec.Level = level[0]
		}
	default:
		if rec.Level, _ = findLevel(before); rec.Level != 0 {
			rec.Message = body
		} else {
			rec.bare(body)
		}
		rec.marked = bytes.Contains(before, []byte("etcd"))
	}
	rec.Message = bytes.TrimRight(rec.Message, " \t")
	rec.More = l.more
	rec.set(at, outer)
	rec.Writer = r.intern(writer)
}

// json reads a record of formJSON and returns its time.
func (rec *Record) json(b []byte) (at stamp) {
	rec.JSON, rec.object = true, b
	for {
		name, value, rest, ok := field(b)
		if !ok { // It has no message.
			rec.Message = rec.object
			return at
		}
		switch string(name) {
		case `"level"`:
			rec.Level = levelOf(text(value))
		case `"ts"`:
			at = jsonStamp(value)
		case `"msg"`:
			rec.Message, rec.Fields = text(value), rest
			if rec.Level == 0 {
				rec.Level = levelOf(rec.field(`"level"`))
			}
			return at
		}
		b = rest
	}
}

// jsonStamp parses the time of a record: text or, from etcd 3.3, seconds since 1970.
func jsonStamp(value []byte) stamp {
	if len(value) > 2 && value[0] == '"' {
		at, _ := stampOf(value[1:])
		return at
	}
	seconds, err := strconv.ParseFloat(string(value), 64)
	if err != nil || seconds < 0 || seconds > 1e11 {
		return stamp{}
	}
	return stamp{at: Time(seconds * float64(Second)), zoned: true}
}

// unwrap returns what a JSON object of Docker, the journal or a log shipper contains; nil if it has no message.
func unwrap(b []byte) (message []byte, at stamp, host []byte) {
	for name, value := range Fields(b).All {
		switch string(name) {
		case "log", "MESSAGE", "message":
			message = value[:len(bytes.TrimRight(value, "\r\n"))]
		case "time", "timestamp":
			at, _ = timeOf(value)
		case "__REALTIME_TIMESTAMP":
			if micros, err := strconv.ParseInt(string(value), 10, 64); err == nil && micros > 0 && micros < 1e17 {
				at = stamp{at: Time(micros), zoned: true}
			}
		case "_HOSTNAME":
			host = value
		}
	}
	return message, at, host
}

// set chooses between the record's own time and that of the prefix. Their difference tells
// the zone of an own time without one.
func (rec *Record) set(own, outer stamp) {
	if own == (stamp{}) {
		own = outer
	}
	if !own.zoned && outer.zoned {
		const quarter = 15 * Minute // every zone is a multiple of it
		ahead := own.at - (outer.at - outer.zone)
		own.zone, own.zoned = (ahead+quarter/2+100*Day)/quarter*quarter-100*Day, true
		if own.coarse && !outer.coarse {
			own.at, own.coarse = outer.at-outer.zone+own.zone, false
		}
	}
	rec.At, rec.Zone, rec.Zoned, rec.Coarse, rec.NoYear = own.at, own.zone, own.zoned, own.coarse, own.noYear
}
