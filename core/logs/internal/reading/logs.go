package reading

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

// Logs holds what has been read from all logs. Its zero value is empty and ready to use.
type Logs struct {
	HasUnattributed bool // an unexplained line may be from etcd or from another program

	Files      []File
	Streams    []*Stream
	Partial    bool    // reading has failed before the end of a log
	ReadErrors []error // see NoteErrors
	NoLogs     []error // errors for files that are not logs, such as etcd's database
	Calendar   calendar
	Warnings   warningStore
	Groups     groupStore
	IsFinished bool // see Finish

	OwnClusterStarts map[fact.ID][]*fact.Fact // each member's starts in a cluster of its own; see setAsideSplitOffs

	pages          [][]fact.Fact // all facts, in chunks of factsPerPage
	unmergedWrites int           // the number of slow writes that were not merged
	budget         budget
	fact           fact.Fact // the fact of the current record
}

// File holds the name and the statistics of a log file.
type File struct {
	Name         string
	Rotation     string // the name shared by all files of a rotated log; see RotationGroup
	Numbering    record.Numbering
	Endings      []record.Ending
	StrayLines   int // the number of lines that are not etcd's records
	Facts        int
	IsUnordered  bool          // see record.Reader.HasUnclearOrder
	HasRecords   bool          // the file has a line in the format of a log
	hasErrors    bool          // a stray line, other than prose, is a fatal error or shows a known cause
	hasPanic     bool          // the file contains a Go panic
	HasWarnings  bool          // the file has a line that is not known to be harmless
	FromEtcd     bool          // at least one of the file's lines was clearly written by etcd
	Source       record.Source // the tool that collected the log
	Distribution record.Distribution
}

// HasError reports whether any program has logged an error in the file.
func (f *File) HasError() bool {
	return slices.ContainsFunc(f.Endings, func(e record.Ending) bool { return e.Error.Line > 0 })
}

func (f *File) noteDistribution(rec *record.Record) {
	f.Distribution = max(f.Distribution, rec.Distribution())
}

// ReadLogs reads the logs in a file, and returns an error for each that it cannot read to its end.
func (r *Logs) ReadLogs(name string, from io.Reader) (errs []error) {
	if r.IsFinished {
		return []error{fmt.Errorf("%s: read all logs before the first report", quote.Escape(name))}
	}
	record.Walk(name, from, func(name string, content io.Reader, err error) bool {
		full := len(r.Files) == FilesMax
		if name = quote.Escape(name); err == nil {
			err = r.readLog(name, content)
		}
		if err != nil {
			errs, r.Partial = append(errs, fmt.Errorf("%s: %w", name, err)), r.Partial || !isNoLog(err)
		}
		return !full
	})
	return errs
}

// NoteErrors stores errors from ReadLogs, so that the report can list them.
func (r *Logs) NoteErrors(errs ...error) {
	for _, err := range errs {
		if isNoLog(err) {
			r.NoLogs = append(r.NoLogs, quote.Error(err))
		} else {
			r.ReadErrors = append(r.ReadErrors, quote.Error(err))
		}
	}
}

// Finish does the work that needs all logs: it makes their times comparable, and works out which member wrote each line
// and how each process ended.
func (r *Logs) Finish() {
	r.alignDaylightSaving()
	r.alignYears()
	r.alignRotatedFiles()
	r.qualifyIDs()
	r.assignWriters()
	r.setAsideSplitOffs()
	r.findExits()
	r.IsFinished = true
}

func isNoLog(err error) bool { return errors.As(err, new(record.NoLog)) }

func (r *Logs) readLog(name string, from io.Reader) error {
	index := len(r.Files)
	if index == FilesMax {
		return limitError(FilesMax, "files")
	}
	r.Files = append(r.Files, File{Name: name, Rotation: RotationGroup(name), Distribution: record.DistributionIn([]byte(name))})
	file := &r.Files[index]
	records := record.NewReader(from)
	file.IsUnordered = records.HasUnclearOrder()
	writers := map[string]*Stream{}
	strays := strayFacts{logs: r, writers: writers}
	records.Stray = strays.note
	records.IsEtcdPhrase = fact.BeginsWithEtcdPhrase
	defer func() {
		file.Numbering, file.StrayLines, file.Endings = records.Numbering(), records.StrayLines, records.Endings
	}()
	for records.Next() {
		err := strays.storeBefore(records.Record.Line)
		if err == nil {
			err = r.addRecord(&records.Record, writers)
		}
		if err != nil {
			return fmt.Errorf("line %d: %w", records.Numbering().InFile(records.Record.Line), err)
		}
		strays.noteRecord(&records.Record)
	}
	if err := cmp.Or(strays.storeBefore(records.Lines+1), records.Err()); err != nil {
		return fmt.Errorf("line %d: %w", records.Numbering().Lines+1, quote.Error(err))
	}
	return nil
}

// addRecord stores the fact of a record from the current file. writers maps each writer in that file to its
// latest stream. It returns an error if the record exceeds a limit.
func (r *Logs) addRecord(rec *record.Record, writers map[string]*Stream) error {
	index, f := len(r.Files)-1, &r.fact
	r.Files[index].HasRecords = true
	is := fact.Match(rec, f)
	if r.budget.processes >= processesMax {
		return limitError(processesMax, "etcd restarts and backward jumps in time")
	}
	s := r.advanceStream(rec, f, writers)
	if is = is && f.Kind != fact.None; is {
		r.Files[index].Facts++
	}
	if p := &s.Processes[len(s.Processes)-1]; p.Starting || f.IsAny(fact.Published, fact.LateHeartbeat) {
		p.Settings.Read(rec, f)
		r.Files[index].noteDistribution(rec)
	}
	r.noteWarning(rec, f, Origin{index, s.Index})
	if !is && f.Template == 0 && f.Sign == 0 {
		return nil
	}
	return r.storeOrMerge(s, f)
}

// advanceStream adds a record to the latest stream of its writer, or to a new one, and returns that stream.
func (r *Logs) advanceStream(rec *record.Record, f *fact.Fact, writers map[string]*Stream) *Stream {
	key, group := r.Groups.streamKey(rec, f, writers)
	s := writers[key]
	if s == nil || r.Calendar.noteJump(s, rec) || s.jumpsBack(rec) {
		previous := s
		s = &Stream{File: len(r.Files) - 1, Index: len(r.Streams), Writer: rec.Writer, key: key, Program: rec.Program, group: group}
		if previous != nil && rec.Writer == "" {
			previous.bordersJump, s.bordersJump = true, true
		}
		r.Streams, writers[key] = append(r.Streams, s), s
	}
	if rec.Program == record.Dgraph {
		s.role = cmp.Or(rec.DgraphRole(), s.role)
	}
	processes := len(s.Processes)
	if f.Kind.IsSecondary() { // A secondary fact is no evidence of a process start.
		s.advance(rec, fact.None)
	} else {
		s.advance(rec, f.Kind)
	}
	r.Calendar.noteTime(s, rec)
	r.budget.processes += len(s.Processes) - processes
	return s
}

// storeOrMerge stores a fact, or counts it as a repeat. It returns an error if the fact exceeds a limit.
func (r *Logs) storeOrMerge(s *Stream, f *fact.Fact) error {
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

func (r *Logs) store(s *Stream, f fact.Fact) {
	last := len(r.pages) - 1
	if last < 0 || len(r.pages[last]) == factsPerPage {
		r.pages = append(r.pages, make([]fact.Fact, 0, factsPerPage))
		last++
	}
	f.At, f.Stream = s.Now, s.Index
	r.pages[last] = append(r.pages[last], f)
	s.Latest[f.Kind] = &r.pages[last][len(r.pages[last])-1]
}

// Facts yields all facts in the order of reading.
func (r *Logs) Facts(yield func(*fact.Fact) bool) {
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
func (r *Logs) merge(s *Stream, f *fact.Fact) bool {
	if f.Kind == fact.SlowRequest && f.Text != "" && r.unmergedWrites < unmergedWritesMax {
		r.unmergedWrites++
		return false // Keep the etcd key in f.Text: it may prove that a seemingly failed write was applied.
	}
	switch f.Kind {
	case fact.SlowRequest, fact.LateHeartbeat, fact.Disconnected, fact.Unreachable, fact.IgnoredVoteRequest, fact.PeerSymptom, fact.LeaderlessSymptom, fact.SlowResponse, fact.KnownSign:
	default:
		return false
	}
	last := s.Latest[f.Kind]
	if last == nil || s.Now-last.At >= record.Second {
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

// FilesFromEtcd reports for each file whether it is an etcd log. If one file of a rotated log is, they all are.
func (r *Logs) FilesFromEtcd() []bool {
	groups := map[string]bool{}
	hasLog := slices.ContainsFunc(r.Files, func(f File) bool { return f.FromEtcd && f.HasRecords })
	for _, f := range r.Files {
		if hasLog && !f.HasRecords && !f.hasErrors { // It may be somebody's notes, which quote the logs.
			continue
		}
		// A panic may not name its program. If the user gave us no other file, assume that it is etcd's.
		isLonePanic := f.hasPanic && len(r.Files) == 1
		if f.FromEtcd || f.Facts > 0 && !hasLog || isLonePanic {
			groups[f.Rotation] = true
		}
	}
	all := make([]bool, len(r.Files))
	for i, f := range r.Files {
		all[i] = groups[f.Rotation]
	}
	return all
}
