package record

import (
	"bytes"
	"strconv"
	"strings"
)

// entry holds the flattened fields of one entry of a JSON or CSV export. The same code serves all log stores, by
// guessing the meaning of a field from its name.
type entry struct {
	fields []entryField
	built  []byte // the record that rebuild has written
}

type entryField struct {
	parent, name []byte // such as "labels" and "pod_name" for resource.labels.pod_name
	value        []byte
	isJSON       bool
	role         role
	rank         int // the position of its name in roleNames; lower is better
}

// role is the meaning of a field.
type role uint8

const (
	roleNone role = iota
	roleMessage
	roleTime
	roleWriter
)

// roleNames lists the field names for each role, in lower case and in order of preference. A name may be qualified with
// its parent, as in "pod.name".
var roleNames = [...]string{
	roleMessage: "textpayload log @message message line _raw body content original logentry logmessage msg",
	roleTime:    "tsns __realtime_timestamp @timestamp timestamp _time time timegenerated date datetime",
	roleWriter: "pod pod_name podname pod.name k8s_pod_name kubernetes_pod_name pod_id _hostname hostname host.name host node_name nodename node computer " +
		"instance instance_name instance_id logstreamname @logstream logstream container_name container.name container filename",
}

var fieldRoles = func() map[string]entryField {
	all := map[string]entryField{}
	for r, names := range roleNames {
		for rank, name := range strings.Fields(names) {
			all[name] = entryField{role: role(r), rank: rank}
		}
	}
	return all
}()

// newField returns a field without a value. The name may be a path with dots.
func newField(parent, name []byte) entryField {
	name = bytes.TrimSuffix(name, []byte(".keyword")) // Elasticsearch's second index of a field
	if i := bytes.LastIndexByte(name, '.'); i >= 0 {
		parent, name = name[bytes.LastIndexByte(name[:i], '.')+1:i], name[i+1:]
	}
	var buffer [64]byte
	path := buffer[:0]
	if len(parent)+len(name) < len(buffer) {
		path = append(append(append(path, parent...), '.'), name...)
	}
	for i, c := range path {
		if c >= 'A' && c <= 'Z' {
			path[i] += 'a' - 'A'
		}
	}
	f, known := fieldRoles[string(path)]
	if !known && len(path) > 0 {
		f = fieldRoles[string(path[len(parent)+1:])]
	}
	f.parent, f.name = parent, name
	return f
}

func (f *entryField) text() []byte {
	if f.isJSON {
		return unquote(f.value)
	}
	return f.value
}

func (e *entry) reset() { e.fields = e.fields[:0] }

// addValue adds the fields of an element of an array, or of a whole document.
func (e *entry) addValue(value []byte) {
	switch value[0] {
	case '{':
		e.addJSON(nil, nil, value, 0)
	case '"':
		e.addJSON(nil, []byte("line"), value, 0)
	case '[':
		first, rest := cutElement(value)
		if len(first) > len(`"1234567890"`) && first[0] == '"' && parseExportTime(unquote(first)).at != 0 { // Loki: a time and a line
			line, _ := cutElement(rest)
			e.addJSON(nil, []byte("time"), first, 0)
			e.addJSON(nil, []byte("line"), line, 0)
			return
		}
		for ; len(first) > 0; first, rest = cutElement(rest) { // CloudWatch Logs Insights: {"field":"@message","value":"..."}
			key, name, after, _ := cutField(first)
			if _, value, _, ok := cutField(after); ok && string(key) == `"field"` {
				e.addJSON(nil, unquote(name), value, 0)
			}
		}
	}
}

// cutElement splits off the first element of a JSON array. b is the whole array, or the rest from an earlier call.
func cutElement(b []byte) (element, rest []byte) {
	if len(b) == 0 || b[0] != '[' && b[0] != ',' {
		return nil, nil
	}
	n := 1 + valueEnd(b[1:])
	return b[1:n], b[n:]
}

// addJSON adds a field, and if it is an object, all fields in it.
func (e *entry) addJSON(parent, name, value []byte, depth int) {
	if len(value) == 0 || string(value) == "null" || depth > 8 {
		return
	}
	f := newField(parent, name)
	f.value, f.isJSON = value, true
	if first, _ := cutElement(value); f.role != roleNone && len(first) == len(value)-2 && len(first) > 0 {
		f.value = first // The "fields" of Elasticsearch have each value in an array.
	}
	if c := f.value[0]; c != '"' && (f.role != roleTime || c == '{' || c == '[') {
		f.role = roleNone
	}
	if name != nil {
		e.fields = append(e.fields, f)
	}
	for rest := value; value[0] == '{'; {
		key, inner, after, ok := cutField(rest)
		if !ok {
			return
		}
		e.addJSON(f.name, unquote(key), inner, depth+1)
		rest = after
	}
}

// addLabels adds the labels of Loki, as in {pod="etcd-0", job="etcd"}. It returns what follows them.
func (e *entry) addLabels(b []byte) (rest []byte, ok bool) {
	for b = b[1:]; len(b) > 0 && b[0] != '}'; {
		name, value, _ := bytes.Cut(b, []byte("="))
		if len(value) == 0 || value[0] != '"' || bytes.ContainsAny(name, `" `) {
			return nil, false
		}
		n := stringEnd(value)
		e.addJSON([]byte("labels"), name, value[:n], 0)
		b = bytes.TrimLeft(value[n:], ", ")
	}
	return bytes.CutPrefix(b, []byte("}"))
}

// readLabelledLine parses a line from Loki's logcli, which has a time, labels and the original line. It leaves other
// lines unchanged.
func (e *entry) readLabelledLine(it *item) {
	const shortest, longest = len("2006-01-02T15:04:05Z "), len("2006-01-02T15:04:05.000000000+01:00 {")
	if len(it.text) <= longest || it.text[4] != '-' {
		return
	}
	i := bytes.IndexByte(it.text[:longest], '{')
	if i < shortest || it.text[i+1] == '"' {
		return
	}
	e.reset()
	if at, n := parseDateTime(it.text); n == i-1 {
		if rest, ok := e.addLabels(it.text[i:]); ok {
			it.text, it.at, it.writer = bytes.TrimLeft(rest, " "), at, e.writer()
		}
	}
}

// best returns the field with the most preferred name for a role, or nil.
func (e *entry) best(r role) (best *entryField) {
	for i := range e.fields {
		if f := &e.fields[i]; f.role == r && (best == nil || f.rank < best.rank) {
			best = f
		}
	}
	return best
}

// named returns the first field with a name and a parent, or nil.
func (e *entry) named(parent []byte, name string) *entryField {
	for i := range e.fields {
		if f := &e.fields[i]; string(f.name) == name && bytes.Equal(f.parent, parent) {
			return f
		}
	}
	return nil
}

// writer returns the name of the pod or host, or nil.
func (e *entry) writer() []byte {
	f := e.best(roleWriter)
	if f == nil {
		return nil
	}
	name := f.text()
	for _, folder := range []string{"containers.", "containers/"} { // A stream or file is called POD_NAMESPACE_CONTAINER.
		if _, file, is := bytes.Cut(name, []byte(folder)); is {
			name, _, _ = bytes.Cut(file, []byte("_"))
		}
	}
	return name[max(0, len(name)-writerBytesMax):]
}

// fill sets an item's text, time and writer. It returns the value that holds the message, or nil if there is none.
func (e *entry) fill(it *item) (message []byte) {
	for range 3 { // The line in the entry may itself be an envelope.
		f, text := e.message()
		if f == nil {
			break
		}
		if message == nil {
			message = f.value
		}
		it.text = controlSequence.ReplaceAll(bytes.TrimRight(text, "\r\n"), nil)
		if f.isJSON && e.named(f.parent, "caller") != nil && e.named(f.parent, "@timestamp") == nil {
			for _, name := range []string{"host", "node", "filename"} { // etcd has fields with these names, too.
				if own := e.named(f.parent, name); own != nil {
					own.role = roleNone
				}
			}
		}
		if writer := e.writer(); len(writer) > 0 {
			it.writer = writer
		}
		for t := e.best(roleTime); t != nil && it.at.at == 0; t = e.best(roleTime) {
			it.at, t.role = parseExportTime(t.text()), roleNone
		}
		if len(e.built) > 0 || !isEnvelope(it.text) {
			break
		}
		e.reset()
		if e.addJSON(nil, nil, it.text, 0); e.named(nil, "msg") != nil {
			break
		}
	}
	return message
}

// isEnvelope reports whether a text is a JSON object that does not begin like one of etcd's records.
func isEnvelope(text []byte) bool { return hasPrefix(text, `{"`) && !hasPrefix(text, `{"level"`) }

// message returns the field that holds the message, and the log line. A shipper may have kept the original line, parsed
// it into separate fields, or done both. If there are only separate fields, the line is rebuilt from them.
func (e *entry) message() (*entryField, []byte) {
	e.built = e.built[:0]
	var parsed *entryField
	for i := range e.fields {
		f := &e.fields[i]
		if f.role != roleMessage {
			continue
		}
		if string(f.name) == "msg" {
			parsed = f
			continue
		}
		text := f.text()
		if format, _ := locate(text); format != formatNone && format != formatBare {
			return f, text
		}
		if parsed == nil && string(f.name) == "message" && (e.named(f.parent, "caller") != nil || e.named(f.parent, "ts") != nil) {
			parsed = f
		}
	}
	if parsed != nil {
		return parsed, e.rebuild(parsed)
	}
	if f := e.best(roleMessage); f != nil {
		return f, f.text()
	}
	return nil, nil
}

// rebuild assembles a record in etcd's JSON format from a message field and its siblings.
func (e *entry) rebuild(message *entryField) []byte {
	e.built = append(e.built, '{')
	if level := e.named(message.parent, "level"); level != nil {
		e.appendField("level", level)
	} else {
		for i := range e.fields { // Google Cloud moves the level out of the record.
			if f := &e.fields[i]; string(f.name) == "severity" {
				level := strings.NewReplacer("critical", "fatal", "alert", "panic", "emergency", "fatal").Replace(strings.ToLower(string(f.text())))
				e.appendField("level", &entryField{value: []byte(level)})
				break
			}
		}
	}
	for _, name := range []string{"ts", "logger", "caller"} {
		if f := e.named(message.parent, name); f != nil {
			e.appendField(name, f)
		}
	}
	e.appendField("msg", message)
	for i := range e.fields {
		switch f := &e.fields[i]; string(f.name) {
		case "level", "ts", "logger", "caller", "msg", "message":
		default:
			if bytes.Equal(f.parent, message.parent) {
				e.appendField(string(f.name), f)
			}
		}
	}
	e.built[len(e.built)-1] = '}'
	return e.built
}

func (e *entry) appendField(name string, f *entryField) {
	e.built = append(appendQuoted(e.built, []byte(name)), ':')
	if f.isJSON {
		e.built = append(e.built, f.value...)
	} else {
		e.built = appendQuoted(e.built, f.value)
	}
	e.built = append(e.built, ',')
}

// appendQuoted is the inverse of unquote.
func appendQuoted(b, text []byte) []byte {
	b = append(b, '"')
	for _, c := range text {
		if i := strings.IndexByte("\"\\\n\r\t", c); i >= 0 {
			b, c = append(b, '\\'), `"\nrt`[i]
		}
		b = append(b, c)
	}
	return append(b, '"')
}

// parseExportTime parses the time of an entry: a date and time, Kibana's form of it, or the seconds, milliseconds,
// microseconds or nanoseconds since 1970. It returns zero for anything else.
func parseExportTime(b []byte) timestamp {
	if at, n := parseDateTime(b); n > 0 {
		return at
	}
	if date, clock, is := bytes.Cut(b, []byte(" @ ")); is {
		day, digits, _ := strings.Cut(string(date), ", ")
		year, ok := parseDigits([]byte(digits), 4)
		if at, n := parseSyslogTime(append([]byte(day+" "), clock...)); ok && n > 0 {
			_, month, day, clock := at.at.Civil()
			return timestamp{at: Date(year, month, day, clock), coarse: at.coarse}
		}
	}
	whole, fraction, _ := bytes.Cut(b, []byte("."))
	if len(whole) < 10 || len(whole) > 19 || len(whole)%3 != 1 {
		return timestamp{}
	}
	micros := []byte("0000000000000000")
	copy(micros[copy(micros, whole):], fraction)
	at, _ := strconv.ParseUint(string(micros), 10, 63)
	return timestamp{at: Time(at), zoned: at > 0, coarse: at > 0 && len(b) == 10}
}
