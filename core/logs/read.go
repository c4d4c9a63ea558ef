package logs

import (
	"cmp"
	"errors"
	"fmt"
	"io"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
)

// ErrNoRaft is returned if no file has a line about raft.
var ErrNoRaft = errors.New("no line of etcd about raft (expected lines such as \"8e9e05c52164694d became leader at term 2\", in a log of etcd 2.2 or later)")

// unmergedWritesMax is how many facts about slow writes are stored individually. Any further ones are
// merged; see Reader.merge.
const unmergedWritesMax = 200_000

// Reader reads logs and keeps what they say about raft, disks and members.
type Reader struct {
	files            []file
	streams          []*stream
	pages            [][]fact.Fact // all facts, in chunks of factsPerPage
	unmergedWrites   int           // the number of slow writes that were not merged
	budget           budget
	fact             fact.Fact // the fact of the current record
	partial          bool      // a call of Read failed before the end of its log
	readErrors       []error   // the errors of ReadAll
	noLogs           []error   // those about files that are something else, such as etcd's database
	calendar         calendar
	warnings         warningStore
	groups           groupStore
	orphans          []*fact.Fact             // the facts that belong to no known cluster
	ownClusterStarts map[fact.ID][]*fact.Fact // for each member, the lines in which it started in a cluster of its own
	analyses         []*analysis              // the cached result of analyse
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

// NewReader returns an empty reader. Read all logs before you ask for a report.
func NewReader() *Reader { return &Reader{} }

// Source is a log that can be opened. If Open returns an io.Closer, it is closed after reading.
type Source struct {
	Name string
	Open func() (io.Reader, error)
}

// read opens a log and calls do with its content.
func (s Source) read(do func(from io.Reader) error) error {
	from, err := s.Open()
	if err != nil {
		return err
	}
	if file, is := from.(io.Closer); is {
		defer file.Close()
	}
	return do(from)
}

// ReadAll reads logs. If it can't read one to its end, it continues with the next, and the report says
// so.
func (r *Reader) ReadAll(sources []Source) {
	for _, s := range sources {
		var errs []error
		if err := s.read(func(from io.Reader) error { errs = r.readLogs(s.Name, from); return nil }); err != nil {
			errs = append(errs, err)
		}
		for _, err := range errs {
			if isNoLog(err) {
				r.noLogs = append(r.noLogs, quote.Error(err))
			} else {
				r.readErrors = append(r.readErrors, quote.Error(err))
			}
		}
	}
}

// listedReadErrorsMax is the maximum number of read errors that Missing lists. A folder may have many logs that the
// user is not allowed to read.
const listedReadErrorsMax = 10

// Missing returns claims about the logs that ReadAll could not read to their end, and the files that are not logs. The reports of
// Explain include them.
func (r *Reader) Missing(o Options) []Claim {
	all := r.unreadLogs(o)
	for i := 0; !o.Anonymous && i < min(len(r.noLogs), listedNoLogsMax); i++ {
		all = append(all, Claim{Text: "A file was skipped: " + o.quote(r.noLogs[i].Error())})
	}
	return all
}

// listedNoLogsMax is how many files that are not logs Missing names. A data folder has many of the same kind.
const listedNoLogsMax = 3

func (r *Reader) unreadLogs(o Options) []Claim {
	if len(r.readErrors) == 0 {
		return nil
	}
	if o.Anonymous { // The errors contain file names, so give only their number.
		return []Claim{{Text: fmt.Sprintf("A part of %s is missing here, because reading it failed.", english.CountInProse(len(r.readErrors), "log"))}}
	}
	var all []Claim
	for _, err := range r.readErrors[:min(len(r.readErrors), listedReadErrorsMax)] {
		all = append(all, Claim{Text: "A part of the logs is missing here, because reading it failed: " + o.quote(err.Error())})
	}
	if more := len(r.readErrors) - len(all); more > 0 {
		all = append(all, Claim{Text: fmt.Sprintf("The same happened with %s.", english.CountInProse(more, "other log"))})
	}
	return all
}

// Read reads one log, or all logs in a zip or tar archive. Logs of several members may come in any order, also in one
// file, but a report says less about a file that mixes them without a prefix that names each line's writer.
// It returns an error if reading fails or the logs exceed a limit; what was read before that still counts.
func (r *Reader) Read(name string, from io.Reader) error {
	return errors.Join(r.readLogs(name, from)...)
}

// readLogs reads the logs in a file, and returns an error for each that it cannot read to its end.
func (r *Reader) readLogs(name string, from io.Reader) (errs []error) {
	if r.analyses != nil {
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

// isNoLog reports whether an error says that a file is something else than a log.
func isNoLog(err error) bool { return errors.As(err, new(record.NoLog)) }

// MayBeLog reports whether a file that begins with head, its first 4 KiB, is worth reading: it is text, or of a
// form that Read unpacks or names in its error. Use it to choose among the files of a folder.
func MayBeLog(head []byte) bool { return record.MayBeLog(head) }

func (r *Reader) readLog(name string, from io.Reader) error {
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
func (r *Reader) addRecord(rec *record.Record, writers map[string]*stream) error {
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
func (r *Reader) advanceStream(rec *record.Record, f *fact.Fact, writers map[string]*stream) *stream {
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
func (r *Reader) keep(s *stream, f *fact.Fact) error {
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

// factsPerPage is the number of facts in each of Reader.pages. Pages are never reallocated, so pointers to
// facts stay valid and long logs need no copying.
const factsPerPage = 4096

func (r *Reader) store(s *stream, f fact.Fact) {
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
func (r *Reader) facts(yield func(*fact.Fact) bool) {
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
func (r *Reader) merge(s *stream, f *fact.Fact) bool {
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
