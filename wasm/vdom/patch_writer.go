package vdom

import "encoding/json/jsontext"

// patchWriter writes the operations of a patch as JSON.
type patchWriter struct {
	out    []byte
	values []*Element // controls whose values are still to be written
}

// writeOp writes an operation: its name and operands.
func (w *patchWriter) writeOp(items ...string) {
	w.beginOp()
	for i, word := range items {
		if i > 0 {
			w.out = append(w.out, ',')
		}
		w.out = appendJSONString(w.out, word)
	}
	w.out = append(w.out, ']')
}

// appendOperands adds operands to the last operation.
func (w *patchWriter) appendOperands(operands ...string) {
	w.out = w.out[:len(w.out)-1]
	for _, word := range operands {
		w.out = appendJSONString(append(w.out, ','), word)
	}
	w.out = append(w.out, ']')
}

// writeInsertOp writes an operation that inserts an element before the sibling nextKey, or at the end if nextKey is "".
func (w *patchWriter) writeInsertOp(name, nextKey string, operands ...string) {
	w.writeOp(append([]string{name}, operands...)...)
	w.out = append(w.out[:len(w.out)-1], ',')
	if nextKey == "" {
		w.out = append(w.out, "null]"...)
		return
	}
	w.out = append(appendJSONString(w.out, nextKey), ']')
}

// finish writes the values of form controls and returns the patch. Values come last, because a select element accepts a
// value only once its options exist.
func (w *patchWriter) finish() []byte {
	for _, e := range w.values {
		w.writeOp("v", e.Key, e.Value)
	}
	return append(w.out, ']')
}

func (w *patchWriter) beginOp() {
	if len(w.out) > 1 {
		w.out = append(w.out, ',')
	}
	w.out = append(w.out, '[')
}

// appendJSONString appends a text as a JSON string. Invalid UTF-8 becomes U+FFFD, as in the browser.
func appendJSONString(out []byte, text string) []byte {
	out, _ = jsontext.AppendQuote(out, text) // The error only reports the invalid UTF-8.
	return out
}
