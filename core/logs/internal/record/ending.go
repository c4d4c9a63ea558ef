package record

import (
	"bytes"
	"slices"
)

// Ending describes how a writer's log ends: its last line, and the last error of any program on that host or in that
// pod.
type Ending struct {
	Writer      string // as in Record
	Last, Error Message
}

// IsError reports whether the last line is an error.
func (e Ending) IsError() bool { return e.Error.Line > 0 && e.Error.Line == e.Last.Line }

// Message is the text of a line, without its time and its level.
type Message struct {
	Line int // 0 if there is no such line
	Text []byte
}

// Limits for the Endings of one file. They exceed what a report quotes.
const (
	endingsMax      = 20
	messageBytesMax = 1000
)

// noteEnding updates the Ending of the record's writer. It compares line numbers because the reader reads ahead, so a
// stray line may arrive here before the record that precedes it.
func (r *Reader) noteEnding(rec *Record) {
	i := slices.IndexFunc(r.Endings, func(e Ending) bool { return e.Writer == rec.Writer || e.Writer == "" })
	switch {
	case len(rec.Message) == 0, i < 0 && len(r.Endings) == endingsMax:
		return
	case i < 0 && rec.Writer == "" && len(r.Endings) > 0: // Assume the same writer as for the previous line.
		i = r.lastEnding
	case i < 0:
		i, r.Endings = len(r.Endings), append(r.Endings, Ending{})
	}
	e := &r.Endings[i]
	if r.lastEnding = i; e.Writer == "" {
		e.Writer = rec.Writer
	}
	if rec.Line >= e.Last.Line {
		e.Last.set(rec)
	}
	if isError := rec.Level == 'E' || rec.Fatal(); isError && rec.Line >= e.Error.Line {
		e.Error.set(rec)
	}
}

// errorWords mark an error in a line without a level.
var errorWords = []string{"error", "fatal", "fata[", "failed", "killed", "segmentation fault"}

// noteStrayEnding is like noteEnding, for a line in no known format.
func (r *Reader) noteStrayEnding(number int, prefix, message []byte) {
	_, writer := parsePrefix(prefix)
	rec := Record{Line: number, Writer: r.intern(writer)}
	rec.parseUnformatted(message)
	rec.Message = bytes.TrimSpace(rec.Message)
	if rec.Level == 0 && ContainsAny(bytes.ToLower(rec.Message[:min(len(rec.Message), messageBytesMax)]), errorWords...) {
		rec.Level = 'E'
	}
	r.noteEnding(&rec)
}

func (m *Message) set(rec *Record) {
	m.Line, m.Text = rec.Line, append(m.Text[:0], rec.Message[:min(len(rec.Message), messageBytesMax)]...)
	if rec.BelowWarning() { // Searching each routine record for the field would slow down reading.
		return
	}
	if cause := rec.ErrorText(); len(cause) > 0 {
		m.Text = append(append(m.Text, ": "...), cause[:min(len(cause), messageBytesMax)]...)
	}
}
