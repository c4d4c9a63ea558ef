package record

import "bytes"

// cutValue splits off the value that b begins with. A quoted value keeps its quotes, and an unquoted value ends before
// the first byte that is in ends.
func cutValue(b []byte, ends string) (value, rest []byte) {
	n := bytes.IndexAny(b, ends)
	if hasPrefix(b, `"`) {
		if n = stringEnd(b); n == 0 { // The line is truncated.
			return append(bytes.Clone(bytes.TrimRight(b, `\`)), ` ..."`...), nil
		}
	}
	if n < 0 {
		return b, nil
	}
	return b[:n], b[n:]
}

// appendField appends a field to JSON text. The name and the value may have quotes already.
func appendField(fields, name, value []byte) []byte {
	for i, text := range [...][]byte{name, value} {
		if hasPrefix(text, `"`) {
			fields = append(fields, text...)
		} else {
			fields = append(append(append(fields, '"'), text...), '"')
		}
		fields = append(fields, ":,"[i])
	}
	return fields
}

// parseBrackets parses `["message"] [name=value] ["a name"="a value"]`, and appends the fields to JSON text.
func parseBrackets(b, fields []byte) (message, _ []byte) {
	message, b = cutValue(bytes.TrimPrefix(b, []byte("[")), "]")
	for hasPrefix(b, "] [") {
		var name, value []byte
		if name, b = cutValue(b[len("] ["):], "=]"); hasPrefix(b, "=") {
			if value, b = cutValue(b[1:], "]"); len(b) > 0 || hasPrefix(value, `"`) {
				fields = appendField(fields, name, value)
			}
		}
	}
	return unquote(message), fields
}

// parseLogfmt parses `name=value name="a value"`, and appends the fields to JSON text.
func parseLogfmt(b, fields []byte) []byte {
	for {
		name, rest, is := bytes.Cut(skipBlanks(b), []byte("="))
		if !is {
			return fields
		}
		var value []byte
		value, b = cutValue(rest, " ")
		fields = appendField(fields, name, value)
	}
}
