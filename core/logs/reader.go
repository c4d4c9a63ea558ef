package logs

import (
	"errors"
	"fmt"
	"io"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
)

// ErrNoRaft is returned if no file has a line about raft.
var ErrNoRaft = errors.New("no line of etcd about raft (expected lines such as \"8e9e05c52164694d became leader at term 2\", in a log of etcd 2.2 or later)")

// writesMax limits the slow writes that merge leaves alone.
const writesMax = 200_000

// Reader reads logs and keeps what they say about raft, disks and members.
type Reader struct {
	files   []file
	streams []*stream
	pages   [][]fact.Fact // see keep
	writes  int           // slow writes that merge left alone
	budget  budget
	fact    fact.Fact // of the record at hand
	partial bool      // Read has left out a part of a log
	broken  []error   // why ReadAll could not read all
	remarks remarks
	orphans []*fact.Fact // of no known cluster
	told    []*story     // what the facts mean, once somebody has asked
}

// file is what is known of a file besides its facts.
type file struct {
	name    string
	lines   int
	foreign int // lines that etcd did not write
	facts   int
	worries bool // it has a line that is not known to be harmless
	etcds   bool // such a line shows that etcd wrote it
}

// NewReader returns a reader without any logs. Read all of them before you ask for a report.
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

// ReadAll reads logs. If it can't read one to its end, it goes on with the next, and the report says so.
func (r *Reader) ReadAll(sources []Source) {
	for _, s := range sources {
		if err := s.read(func(from io.Reader) error { return r.Read(s.Name, from) }); err != nil {
			r.broken = append(r.broken, quote.Error(err))
		}
	}
}

// missingMax limits the logs that Missing names. A folder may have many that the user is not allowed to read.
const missingMax = 10

// Missing says which logs ReadAll could not read to their end. The reports of Explain say so, too.
func (r *Reader) Missing(o Options) []Claim {
	if len(r.broken) == 0 {
		return nil
	}
	if o.Anonymous { // The errors name files.
		return []Claim{{Text: fmt.Sprintf("A part of %s is missing here, because reading it failed.", count(len(r.broken), "log"))}}
	}
	var all []Claim
	for _, err := range r.broken[:min(len(r.broken), missingMax)] {
		all = append(all, Claim{Text: "A part of the logs is missing here, because reading it failed: " + o.quote(err.Error())})
	}
	if more := len(r.broken) - len(all); more > 0 {
		all = append(all, Claim{Text: fmt.Sprintf("The same happened with %s.", count(more, "other log"))})
	}
	return all
}

// Read reads one log. Logs of several members may come in any order, also in one file. It
// returns an error if reading fails or the logs exceed a limit; what was read before that still counts.
func (r *Reader) Read(name string, from io.Reader) (err error) {
	name = quote.Visible(name)
	if r.told != nil {
		return fmt.Errorf("%s: read all logs before the first report", name)
	}
	defer func() { r.partial = r.partial || err != nil }()
	index := len(r.files)
	if index == filesMax {
		return fmt.Errorf("%s: %w", name, tooMany(filesMax, "files"))
	}
	r.files = append(r.files, file{name: name})
	file := &r.files[index]
	records := record.NewReader(from)
	records.Stray = func(rec *record.Record) {
		fact.Match(rec, &r.fact)
		r.judge(rec, &r.fact, origin{index, noStream})
	}
	writers := map[string]*stream{}
	defer func() { file.lines, file.foreign = records.Lines, records.Foreign }()
	for records.Next() {
		if err := r.take(&records.Record, writers); err != nil {
			return fmt.Errorf("%s: line %d: %w", name, records.Record.Line, err)
		}
	}
	if err := records.Err(); err != nil {
		return fmt.Errorf("%s: line %d: %w", name, records.Lines+1, quote.Error(err))
	}
	return nil
}

// take keeps what a record of the last file says. writers are the latest streams of that file. It returns an
// error if the record exceeds a limit.
func (r *Reader) take(rec *record.Record, writers map[string]*stream) error {
	index, f := len(r.files)-1, &r.fact
	is := fact.Match(rec, f)
	if r.budget.runs >= runsMax {
		return tooMany(runsMax, "starts of etcd and jumps back in time")
	}
	s := writers[rec.Writer]
	if s == nil || s.jumpsBack(rec) {
		s = &stream{file: index, index: len(r.streams), writer: rec.Writer}
		r.streams, writers[rec.Writer] = append(r.streams, s), s
	}
	runs := len(s.runs)
	s.see(rec, f.Kind)
	r.budget.runs += len(s.runs) - runs
	if is {
		r.files[index].facts++
	}
	r.judge(rec, f, origin{index, s.index})
	if !is && f.Remark == 0 || r.merge(s, f) {
		return nil
	}
	if err := r.budget.spend(f); err != nil {
		return err
	}
	r.keep(s, *f)
	return nil
}

// pageFacts is the number of facts in a page. Pages never move, so that a long log needs no
// copying, and pointers stay valid.
const pageFacts = 4096

func (r *Reader) keep(s *stream, f fact.Fact) {
	last := len(r.pages) - 1
	if last < 0 || len(r.pages[last]) == pageFacts {
		r.pages = append(r.pages, make([]fact.Fact, 0, pageFacts))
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

// merge adds a fact to an equal one within the same second. Busy servers write some of these
// lines thousands of times.
func (r *Reader) merge(s *stream, f *fact.Fact) bool {
	if f.Kind == fact.SlowRequest && f.Text != "" && r.writes < writesMax {
		r.writes++
		return false // If the write failed for its client, its key shows that it was applied after all.
	}
	switch f.Kind {
	case fact.SlowRequest, fact.LateHeartbeat, fact.BrokeOff, fact.Unreachable, fact.Ignored, fact.AboutPeer, fact.Leaderless, fact.SlowAnswer:
	default:
		return false
	}
	last := s.latest[f.Kind]
	if last == nil || last.Peer != f.Peer || last.Pre != f.Pre || last.Fault != f.Fault || last.Remark != f.Remark || s.now-last.At >= record.Second {
		return false
	}
	last.Count++
	last.Took = max(last.Took, f.Took)
	return true
}
