package record

import (
	"bytes"
	"slices"
)

// Ending holds the last line of a writer, and the last error of any program on its host or in its pod.
type Ending struct {
	Writer      string // as in Record
	Last, Error Message
}

// IsError reports whether the last line is an error.
func (e Ending) IsError() bool { return e.Error.Line > 0 && e.Error.Line == e.Last.Line }

// Message is what a line says, without its time and its level.
type Message struct {
	Line int // 0 if there is no such line
	Text []byte
}

// Limits for the endings of a file. A report quotes less.
const (
	endingsMax      = 20
	messageBytesMax = 1000
)

// noteEnding takes a line into account. A line without a record may come before the record above it.
func (r *Reader) noteEnding(rec *Record) {
	i := slices.IndexFunc(r.Endings, func(e Ending) bool { return e.Writer == rec.Writer || e.Writer == "" })
	switch {
	case len(rec.Message) == 0, i < 0 && len(r.Endings) == endingsMax:
		return
	case i < 0 && rec.Writer == "" && len(r.Endings) > 0: // It continues a log.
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
