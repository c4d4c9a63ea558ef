package record

import "bytes"

// envelope holds the metadata that other tools have added to a record, in a prefix or in a JSON object around it.
type envelope struct {
	at      timestamp
	writer  []byte // a pod, a container or a host
	rank    int    // how well writer identifies a member; see writerRank
	program []byte // the name of the program or its container
}

// addPrefix adds the time and the writer from the prefix of the line inside an envelope.
func (e *envelope) addPrefix(prefix []byte) {
	at, writer := parsePrefix(prefix)
	if len(writer) > 0 {
		e.writer = writer
	}
	if e.at == (timestamp{}) {
		e.at = at
	}
}

// objectsDepthMax limits how deeply a log shipper's objects are nested.
const objectsDepthMax = 4

// jsonParts is the best candidate for the message in a JSON object, which may be a record or an envelope.
type jsonParts struct {
	object  []byte // the object that contains the message
	message []byte // with its quotes
	rank    int    // the messageRank of the message's key
}

// messageRank ranks the keys that can hold a log message, and returns 0 for other keys. If an object has several such
// keys, the highest rank wins.
func messageRank(key []byte) int {
	switch string(key) {
	case "msg":
		return rankOwnMessage
	case "log", "MESSAGE", "textPayload", "line", "_raw":
		return 3
	case "message", "@message":
		return 2
	case "body", "Line", "Message":
		return 1
	}
	return 0
}

// rankOwnMessage is the rank of etcd's own key. It outranks the others, because a shipper that has parsed a record may also keep
// its text.
const rankOwnMessage = 4

// writerRank ranks the keys that can name a line's writer, and returns 0 for other keys. parent is the key of the
// enclosing object. A pod ranks above a host, because a host may run several etcd members.
func writerRank(parent, key []byte) int {
	if string(key) == "name" {
		key = parent
	}
	switch string(key) {
	case "pod", "pod_name", "podName", "kubernetes.pod_name", "kubernetes.pod.name", "k8s.pod.name", "k8s_pod_name":
		return 4
	case "logStreamName", "logStream", "@logStream", "CONTAINER_NAME":
		return 3
	case "_HOSTNAME", "hostname", "host", "host.name", "node_name", "instance_id", "instance":
		return 2
	case "container_name", "container":
		return 1
	}
	return 0
}

// scan looks for the message in an object and in the objects within it, and notes the time and the writer in e.
func (p *jsonParts) scan(object, parent []byte, depth int, e *envelope) {
	for rest := object; ; {
		name, value, after, ok := cutField(rest)
		if !ok {
			if name, value = cutTruncatedField(rest); len(value) == 0 {
				return
			}
		}
		key := name[1 : len(name)-1]
		switch rest = after; {
		case value[0] == '{':
			if depth < objectsDepthMax {
				p.scan(value, key, depth+1, e)
			}
		case isTimeKey(key):
			if at := parseJSONTime(value); e.at == (timestamp{}) || e.at.coarse && at != (timestamp{}) {
				e.at = at
			}
		case value[0] != '"' || len(value) == 2 && messageRank(key) == 0:
		case messageRank(key) > p.rank:
			*p = jsonParts{object, value, messageRank(key)}
		case string(key) == "SYSLOG_IDENTIFIER":
			e.program = unquote(value)
		case writerRank(parent, key) > e.rank && (depth > 0 || !isEtcdField(object, key)):
			e.writer, e.rank = unquote(value), writerRank(parent, key)
		}
	}
}

// isEtcdField reports whether a "host" key is etcd's own field, for a host name that it resolves, and not a shipper's.
func isEtcdField(object, key []byte) bool {
	return string(key) == "host" && ContainsAny(object[:min(len(object), 4096)], `"caller":"netutil/`, `"caller": "netutil/`)
}

func isTimeKey(key []byte) bool {
	switch string(key) {
	case "time", "timestamp", "@timestamp", "__REALTIME_TIMESTAMP", "date", "ts", "Time":
		return true
	}
	return false
}

// parseReordered is the slow path of parseJSON. It accepts keys in any order, alternative key names and nested objects.
func (rec *Record) parseReordered(b []byte, outer *envelope) (at timestamp, inner []byte) {
	var p jsonParts
	p.scan(b, nil, 0, outer)
	if p.rank == 0 { // The record has no message, so use the whole object.
		rec.Level, rec.Message = parseLevel(rec.field(`"level"`)), b
		return timestamp{}, nil
	}
	rec.object, rec.Fields, rec.Message = p.object, p.object, unquote(p.message)
	var severity byte
	for name, value := range rec.Fields.All {
		switch string(name) {
		case "level":
			rec.Level = parseLevel(value)
		case "severity", "lvl", "log.level":
			severity = parseLevel(value)
		case "ts":
			at = parseJSONTime(value)
		case "caller":
			rec.caller = value
		}
	}
	if p.rank < rankOwnMessage {
		line := bytes.TrimRight(rec.Message, "\r\n ")
		f, _ := locate(line)
		// A shipper's own level may only say that the line came from stderr.
		hasLevel := rec.Level != 0 || severity != 0
		isRecord := rec.caller != nil || p.rank == 2 && hasLevel && !isOtherComponent(line)
		wrapsRecord := f != formatNone && f != formatBare
		if !isRecord || wrapsRecord {
			return timestamp{}, line[:len(line):len(line)]
		}
	}
	if rec.Level == 0 {
		rec.Level = severity
	}
	if rec.Level == 0 && len(p.object) < len(b) { // Google Cloud moves the level out of the record.
		rec.Level = parseLevel((&Record{object: b}).field(`"severity"`))
	}
	rec.detectProgram(outer)
	// Logrus and slog write "msg" and "time", but neither "caller" nor "ts".
	lacksEtcdFields := rec.caller == nil && at == (timestamp{})
	rec.Foreign = rec.Program == Etcd && lacksEtcdFields && p.rank == rankOwnMessage && rec.field(`"time"`) != nil
	return at, nil
}
