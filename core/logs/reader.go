package logs

import (
	"errors"
	"fmt"
	"io"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say/english"
)

// ErrNoRaft is returned if no file has a line about Raft.
var ErrNoRaft = errors.New("found no etcd log lines about Raft (expected lines such as \"8e9e05c52164694d became leader at term 2\", in a log from etcd 2.2 or later)")

// Reader reads logs and keeps what they say about raft, disks and members.
type Reader struct {
	logs     reading.Logs
	clusters []*analysis.Cluster // the cached result of analyse
}

// NewReader returns an empty reader. Read all logs before you ask for a report.
func NewReader() *Reader { return &Reader{} }

// Source is a named log file or archive. If the reader that Open returns is an io.Closer, it is closed after reading.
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

// Read reads one log, or all logs in a zip or tar archive. The logs of different members can be read in any order. One
// file can also contain several members' logs, but the report says less unless each line has a prefix that names its
// pod or host.
//
// Read returns an error if reading fails or the logs exceed a size limit. The lines read up to that point are still
// used.
func (r *Reader) Read(name string, from io.Reader) error {
	return errors.Join(r.logs.ReadLogs(name, from)...)
}

// ReadAll reads all sources. If one can't be read to its end, ReadAll continues with the next, and the reports mention
// the error.
func (r *Reader) ReadAll(sources []Source) {
	for _, s := range sources {
		err := s.read(func(from io.Reader) error {
			r.logs.NoteErrors(r.logs.ReadLogs(s.Name, from)...)
			return nil
		})
		if err != nil {
			r.logs.NoteErrors(err)
		}
	}
}

// MayBeLog reports whether a file is worth passing to Read, given its first 4 KiB. That is true for text, and for the
// formats that Read can unpack. It is also true for those that Read only identifies in its error, such as xz, a binary
// systemd journal or etcd's data files. Use it to choose among the files in a directory.
func MayBeLog(head []byte) bool { return record.MayBeLog(head) }

// listedReadErrorsMax is the maximum number of read errors that Missing lists. A folder may have many logs that the
// user is not allowed to read.
const listedReadErrorsMax = 10

// Missing returns claims about the logs that ReadAll could not read to their end, and the files that are not logs. The reports of
// Explain include them.
func (r *Reader) Missing(o Options) []Claim {
	all := r.unreadLogs(o)
	for i := 0; !o.Anonymous && i < min(len(r.logs.NoLogs), listedNoLogsMax); i++ {
		all = append(all, Claim{Text: "A file was skipped: " + wording.QuoteError(r.logs.NoLogs[i])})
	}
	return all
}

// listedNoLogsMax limits how many non-log files Missing lists. An etcd data directory has many such files.
const listedNoLogsMax = 3

func (r *Reader) unreadLogs(o Options) []Claim {
	if o.Anonymous && len(r.logs.ReadErrors) > 0 { // The errors contain file names, so give only their number.
		return []Claim{{Text: fmt.Sprintf("Part of %s could not be read, and is missing from this report.", english.CountInProse(len(r.logs.ReadErrors), "log"))}}
	}
	var all []Claim
	for _, err := range r.logs.ReadErrors[:min(len(r.logs.ReadErrors), listedReadErrorsMax)] {
		all = append(all, Claim{Text: "Part of the logs could not be read, and is missing from this report: " + wording.QuoteError(err)})
	}
	if more := len(r.logs.ReadErrors) - len(all); more > 0 {
		all = append(all, Claim{Text: fmt.Sprintf("The same happened with %s.", english.CountInProse(more, "other log"))})
	}
	return all
}

// analyse returns the clusters that get a report, sorted by time. No further log can be read afterwards.
func (r *Reader) analyse() []*analysis.Cluster {
	if !r.logs.IsFinished {
		r.logs.Finish()
		r.clusters = analysis.Analyse(&r.logs)
	}
	return r.clusters
}
