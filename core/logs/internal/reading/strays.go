package reading

import (
	"bytes"
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// strayFacts adds the facts of stray lines, such as a Go panic, to their streams. record.Reader reads ahead, so it
// reports a stray line before returning the preceding record. The fact is therefore queued until that record has been
// stored.
type strayFacts struct {
	logs    *Logs
	writers map[string]*Stream
	last    record.Record // the last record's writer, program and group, for stray lines that name no writer
	waiting []strayFact
	err     error

	inBolt bool // the previous call in the stack trace was in bbolt
	trace  stackTrace
}

type strayFact struct {
	fact.Fact

	from record.Record // only its line, writer and time
}

// waitingStraysMax bounds the memory for a file without any records.
const waitingStraysMax = 1000

// note handles a stray line, and queues its fact if it is a fatal error or shows a known cause.
func (s *strayFacts) note(rec *record.Record) {
	r := s.logs
	file := &r.Files[len(r.Files)-1]
	if s.showsForeignPanic(rec) {
		s.waiting = slices.DeleteFunc(s.waiting, func(f strayFact) bool { return f.Kind == fact.FatalError })
	}
	fact.Match(rec, &r.fact)
	r.noteWarning(rec, &r.fact, Origin{len(r.Files) - 1, NoStream})
	if r.fact.Kind == fact.FatalError && rec.Level == 0 && !rec.Foreign {
		file.hasPanic = true
	}
	if r.fact.Kind == fact.FatalError || r.fact.Sign > 0 {
		file.hasErrors = file.hasErrors || !r.fact.Mention
		s.waiting = append(s.waiting, strayFact{r.fact, record.Record{Line: rec.Line, Writer: rec.Writer, At: rec.At, Zone: rec.Zone, Zoned: rec.Zoned, Coarse: rec.Coarse, NoYear: rec.NoYear}})
	}
	if last := len(s.waiting) - 1; last >= 0 && s.waiting[last].from.Writer == rec.Writer {
		s.trace.addLine(rec, &s.waiting[last].Fact)
	}
	if len(s.waiting) == waitingStraysMax {
		s.err = s.storeBefore(rec.Line + 1)
	}
}

// These limits bound the memory for a stack trace. The calls that MatchTrace needs come first, and have short names.
const traceCallsMax, callBytesMax = 100, 200

// stackTrace collects the first goroutine's calls from the stack trace of a panic that has no known cause.
type stackTrace struct {
	line  int // of the panic, or 0
	calls []string
}

// addLine adds rec to the trace if it belongs to the panic in crash, and then updates the cause of crash. crash is the
// latest error of rec's writer, and may be nil.
func (t *stackTrace) addLine(rec *record.Record, crash *fact.Fact) {
	switch {
	case crash == nil || crash.Kind != fact.FatalError:
	case crash.Line == rec.Line && crash.Sign == 0:
		*t = stackTrace{line: rec.Line}
	case crash.Line != t.line:
	case len(t.calls) == traceCallsMax || len(t.calls) > 0 && bytes.HasPrefix(rec.Message, []byte("goroutine ")):
		*t = stackTrace{}
	case rec.InStackTrace() && bytes.HasSuffix(rec.Message, []byte(")")):
		t.calls = append(t.calls, string(rec.Message[:min(len(rec.Message), callBytesMax)]))
		crash.MatchTrace(t.calls)
	}
}

// showsForeignPanic reports whether a line of a stack trace shows that bbolt was called by a program other than etcd.
// Many programs use bbolt, and its panic messages are the same in all of them.
func (s *strayFacts) showsForeignPanic(rec *record.Record) bool {
	call := bytes.TrimSpace(rec.Message)
	isCallInModule := bytes.HasSuffix(call, []byte(")")) && bytes.Contains(call, []byte("/")) && rec.InStackTrace() && !fact.IsStdlibCall(string(call))
	if !isCallInModule {
		s.inBolt = s.inBolt && !bytes.HasPrefix(call, []byte("goroutine "))
		return false
	}
	calledBolt := s.inBolt
	s.inBolt = bytes.Contains(call, []byte("bolt."))
	return calledBolt && !s.inBolt && !bytes.Contains(call, []byte("etcd"))
}

// noteRecord must be called after each record has been stored.
func (s *strayFacts) noteRecord(rec *record.Record) {
	if rec.Level == 0 && s.writers[rec.Writer] != nil { // In the journal, the lines of a panic are records.
		s.trace.addLine(rec, s.writers[rec.Writer].Latest[fact.FatalError])
	}
	s.last.Writer, s.last.Program, s.last.Group = rec.Writer, rec.Program, append(s.last.Group[:0], rec.Group...)
}

// storeBefore stores the queued facts from before the given line. It returns an error once a fact has exceeded a limit.
func (s *strayFacts) storeBefore(line int) error {
	for ; len(s.waiting) > 0 && s.waiting[0].Line < line; s.waiting = s.waiting[1:] {
		if f := &s.waiting[0]; s.err == nil {
			if f.from.Writer = cmp.Or(f.from.Writer, s.last.Writer); f.from.Writer == s.last.Writer {
				f.from.Program, f.from.Group = s.last.Program, s.last.Group
			}
			s.err = s.logs.storeOrMerge(s.logs.advanceStream(&f.from, &f.Fact, s.writers), &f.Fact)
		}
	}
	return s.err
}
