package logs

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
)

// unmergedWritesMax is how many facts about slow writes are stored individually. Any further ones are
// merged; see Logs.merge.
const unmergedWritesMax = 200_000

// logSet holds what has been read from all logs. Its zero value is empty and ready to use.
type logSet struct {
	files      []file
	streams    []*stream
	partial    bool    // reading has failed before the end of a log
	readErrors []error // see noteErrors
	noLogs     []error // the errors about files that are something else, such as etcd's database
	calendar   calendar
	warnings   warningStore
	groups     groupStore
	isFinished bool // see finish

	ownClusterStarts map[fact.ID][]*fact.Fact // for each member, the lines in which it started in a cluster of its own

	pages          [][]fact.Fact // all facts, in chunks of factsPerPage
	unmergedWrites int           // the number of slow writes that were not merged
	budget         budget
	fact           fact.Fact // the fact of the current record
}

// file holds the name and the statistics of a log file.
type file struct {
	name         string
	lines        int
	numbering    record.Numbering
	foreignLines int // the number of lines that are not etcd's records
	facts        int
	hasRecords   bool          // the file has a line in the format of a log
	hasErrors    bool          // a line without a record is a fatal error or shows a known cause, and is not prose
	hasPanic     bool          // the file has the last words of a Go program
	hasWarnings  bool          // the file has a line that is not known to be harmless
	fromEtcd     bool          // at least one of the file's lines was clearly written by etcd
	source       record.Source // the tool that keeps the log
}

// readLogs reads the logs in a file, and returns an error for each that it cannot read to its end.
func (r *logSet) readLogs(name string, from io.Reader) (errs []error) {
	if r.isFinished {
		return []error{fmt.Errorf("%s: read all logs before the first report", quote.Escape(name))}
	}
	record.Walk(name, from, func(name string, content io.Reader, err error) bool {
		full := len(r.files) == filesMax
		if name = quote.Escape(name); err == nil {
			err = r.readLog(name, content)
		} else {
			err = fmt.Errorf("%s: %w", name, err)
		}
		if err != nil {
			errs, r.partial = append(errs, err), r.partial || !isNoLog(err)
		}
		return !full
	})
	return errs
}

// noteErrors keeps the errors of reading for the report.
func (r *logSet) noteErrors(errs ...error) {
	for _, err := range errs {
		if isNoLog(err) {
			r.noLogs = append(r.noLogs, quote.Error(err))
		} else {
			r.readErrors = append(r.readErrors, quote.Error(err))
		}
	}
}

// finish does the work that needs all logs: it puts their times on one calendar, and finds out who wrote each line and how each
// process ended.
func (r *logSet) finish() {
	r.alignDaylightSaving()
	r.alignYears()
	r.alignRotatedFiles()
	r.qualifyIDs()
	r.assignWriters()
	r.setAsideFounders()
	r.findExits()
	r.isFinished = true
}

// isNoLog reports whether an error says that a file is something else than a log.
func isNoLog(err error) bool { return errors.As(err, new(record.NoLog)) }

func (r *logSet) readLog(name string, from io.Reader) error {
	index := len(r.files)
	if index == filesMax {
		return fmt.Errorf("%s: %w", name, limitError(filesMax, "files"))
	}
	r.files = append(r.files, file{name: name})
	file := &r.files[index]
	records := record.NewReader(from)
	writers := map[string]*stream{}
	strays := strayFacts{reader: r, writers: writers}
	records.Stray = strays.note
	defer func() {
		file.numbering = records.Numbering()
		file.lines, file.foreignLines = file.numbering.Lines, records.Foreign
	}()
	for records.Next() {
		err := strays.storeBefore(records.Record.Line)
		if err == nil {
			err = r.addRecord(&records.Record, writers)
		}
		if err != nil {
			return fmt.Errorf("%s: line %d: %w", name, records.Numbering().InFile(records.Record.Line), err)
		}
		strays.follow(&records.Record)
	}
	if err := cmp.Or(strays.storeBefore(records.Lines+1), records.Err()); err != nil {
		return fmt.Errorf("%s: line %d: %w", name, records.Numbering().Lines+1, quote.Error(err))
	}
	return nil
}

// addRecord stores the fact of a record from the current file. writers maps each writer in that file to its
// latest stream. It returns an error if the record exceeds a limit.
func (r *logSet) addRecord(rec *record.Record, writers map[string]*stream) error {
	index, f := len(r.files)-1, &r.fact
	r.files[index].hasRecords = true
	is := fact.Match(rec, f)
	if r.budget.processes >= processesMax {
		return limitError(processesMax, "starts of etcd and jumps back in time")
	}
	s := r.advanceStream(rec, f, writers)
	if is = is && f.Kind != fact.None; is {
		r.files[index].facts++
	}
	r.noteWarning(rec, f, origin{index, s.index})
	if !is && f.Template == 0 && f.Sign == 0 {
		return nil
	}
	return r.keep(s, f)
}

// advanceStream adds a record to the latest stream of its writer, or to a new one, and returns that stream.
func (r *logSet) advanceStream(rec *record.Record, f *fact.Fact, writers map[string]*stream) *stream {
	key, group := r.groups.streamKey(rec, f, writers)
	s := writers[key]
	if s == nil || r.calendar.noteJump(s, rec) || s.jumpsBack(rec) {
		s = &stream{file: len(r.files) - 1, index: len(r.streams), writer: rec.Writer, key: key, program: rec.Program, group: group}
		r.streams, writers[key] = append(r.streams, s), s
	}
	r.groups.noteRole(s, rec)
	processes := len(s.processes)
	if f.Kind.IsSecondary() { // It says nothing about where a process begins.
		s.advance(rec, fact.None)
	} else {
		s.advance(rec, f.Kind)
	}
	r.calendar.noteTime(s, rec)
	r.budget.processes += len(s.processes) - processes
	return s
}

// keep stores a fact, or counts it as a repeat. It returns an error if the fact exceeds a limit.
func (r *logSet) keep(s *stream, f *fact.Fact) error {
	s.describeProcess(f)
	if r.merge(s, f) {
		return nil
	}
	if err := r.budget.spend(f); err != nil {
		return err
	}
	r.store(s, *f)
	return nil
}

// factsPerPage is the number of facts in each of Logs.pages. Pages are never reallocated, so pointers to
// facts stay valid and long logs need no copying.
const factsPerPage = 4096

func (r *logSet) store(s *stream, f fact.Fact) {
	last := len(r.pages) - 1
	if last < 0 || len(r.pages[last]) == factsPerPage {
		r.pages = append(r.pages, make([]fact.Fact, 0, factsPerPage))
		last++
	}
	f.At, f.Stream = s.now, s.index
	r.pages[last] = append(r.pages[last], f)
	s.latest[f.Kind] = &r.pages[last][len(r.pages[last])-1]
}

// facts yields all facts in the order of reading.
func (r *logSet) facts(yield func(*fact.Fact) bool) {
	for _, page := range r.pages {
		for i := range page {
			if !yield(&page[i]) {
				return
			}
		}
	}
}

// merge tries to count f as a repeat of an equal fact from less than a second before, and reports whether
// it did. Busy servers log some lines thousands of times.
func (r *logSet) merge(s *stream, f *fact.Fact) bool {
	if f.Kind == fact.SlowRequest && f.Text != "" && r.unmergedWrites < unmergedWritesMax {
		r.unmergedWrites++
		return false // Keep the key: it may show that a write that failed for its client was applied after all.
	}
	switch f.Kind {
	case fact.SlowRequest, fact.LateHeartbeat, fact.Disconnected, fact.Unreachable, fact.IgnoredVoteRequest, fact.PeerSymptom, fact.LeaderlessSymptom, fact.SlowResponse, fact.KnownSign:
	default:
		return false
	}
	last := s.latest[f.Kind]
	if last == nil || s.now-last.At >= record.Second {
		return false
	}
	sameMembers := last.Member == f.Member && last.Peer == f.Peer
	sameMessage := last.Template == f.Template && last.Sign == f.Sign && last.Mention == f.Mention
	sameDetails := last.PreVote == f.PreVote && last.Fault == f.Fault
	if !sameMembers || !sameMessage || !sameDetails {
		return false
	}
	last.Count++
	last.Took = max(last.Took, f.Took)
	return true
}

// filesFromEtcd returns for each file whether etcd wrote it or another part of the same rotated log.
func (r *logSet) filesFromEtcd() []bool {
	groups := map[string]bool{}
	hasLog := slices.ContainsFunc(r.files, func(f file) bool { return f.fromEtcd && f.hasRecords })
	for _, f := range r.files {
		if hasLog && !f.hasRecords && !f.hasErrors { // It may be a note that quotes the logs.
			continue
		}
		isLonePanic := f.hasPanic && len(r.files) == 1 // A panic need not say whose it is, and the user has given nothing else.
		if f.fromEtcd || f.facts > 0 || isLonePanic {
			groups[rotationGroup(f.name)] = true
		}
	}
	all := make([]bool, len(r.files))
	for i, f := range r.files {
		all[i] = groups[rotationGroup(f.name)]
	}
	return all
}
