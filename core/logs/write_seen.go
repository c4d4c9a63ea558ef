package logs

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say/english"
)

// seenLogsMax limits the number of logs whose last lines a report quotes.
const seenLogsMax = 12

// writeSeen says how each member last started and how each log ends. These are plain observations that don't depend on
// the findings.
func (w *reportWriter) writeSeen() {
	for _, m := range w.Cluster.Members {
		if start := m.LastStart(); start != nil && !w.Cluster.Logs.Streams[start.Stream].Mixed {
			w.out.Seen = append(w.out.Seen, w.describeStart(m, start))
		}
	}
	logs, isFromEtcd := w.Cluster.Logs, w.Cluster.Logs.FilesFromEtcd()
	w.out.Seen = append(w.out.Seen, describeEndings(w.Voice, func(file int) bool {
		isFromOtherCluster := slices.ContainsFunc(w.Cluster.Neighbours, func(an *analysis.Cluster) bool { return an.Sources[file] })
		return w.Cluster.Sources[file] || !isFromOtherCluster && (isFromEtcd[file] || logs.Files[file].HasError())
	})...)
}

// describeStart describes the last time that a member started its Raft node. The sentence says "last started" only if
// no later process or fatal error appears in the logs.
func (w *reportWriter) describeStart(m *analysis.Member, start *fact.Fact) Claim {
	state, when := fmt.Sprintf("was in term %d", start.Term), ""
	if analysis.IsFirstStart(start) {
		state = "had no data"
	}
	started := analysis.Filter(m.Processes, func(p reading.Process) bool { return p.HasStart && !p.Starting })
	if len(started) > 0 && started[len(started)-1].Revision > 1 { // An empty database has revision 1.
		state += fmt.Sprintf(" and had revision %d in its database", started[len(started)-1].Revision)
	}
	if start.At > 0 {
		when = " at " + w.FormatTime(start.At, true)
	}
	later := analysis.Filter(m.Processes, func(p reading.Process) bool { return p.To > start.At && (p.From > start.At || p.Failed()) })
	if i := slices.IndexFunc(later, func(p reading.Process) bool { return p.From > start.At && p.Starting && p.Failed() }); i >= 0 {
		return w.claim([]*fact.Fact{start, later[i].ExitReason()}, "%s %s when it started%s. A later attempt to start it failed.", m.Name, state, when)
	}
	follows := func(p reading.Process) bool { return p.HasRun() && p.FirstLine > start.Line }
	hasOtherCluster := w.Cluster.Successor != nil || len(w.Cluster.Logs.OwnClusterStarts[m.ID]) > 0
	if len(later) > 0 || hasOtherCluster || slices.ContainsFunc(w.Cluster.Logs.Streams[start.Stream].Processes, follows) {
		return w.claim([]*fact.Fact{start}, "%s %s when it started%s.", m.Name, state, when)
	}
	return w.claim([]*fact.Fact{start}, "%s %s when it last started%s.", m.Name, state, when)
}

// logEnding holds the last line and the last error of one writer's log. The log may have been rotated into several
// files, so the two can be in different files.
type logEnding struct {
	record.Ending

	lineFile, errorFile int // indexes in Logs.Files
}

// endingsOf returns the ending of each log in the files that isWanted accepts.
func endingsOf(logs *reading.Logs, isWanted func(file int) bool) (all []logEnding) {
	files := make([]int, len(logs.Files))
	for file, position := range logs.FileOrder() {
		files[position] = file
	}
	indexOf := map[[2]string]int{}
	for _, file := range analysis.Filter(files, isWanted) {
		for _, e := range logs.Files[file].Endings {
			key := [2]string{logs.Files[file].Rotation, e.Writer}
			if _, has := indexOf[key]; !has {
				indexOf[key], all = len(all), append(all, logEnding{})
			}
			last := &all[indexOf[key]]
			last.Writer, last.Last, last.lineFile = e.Writer, e.Last, file
			if e.Error.Line > 0 {
				last.Error, last.errorFile = e.Error, file
			}
		}
	}
	return all
}

// describeEndings quotes the last error and the last line of each log in the files that isWanted accepts.
func describeEndings(v *wording.Voice, isWanted func(file int) bool) (claims []Claim) {
	all := endingsOf(v.Cluster.Logs, isWanted)
	for i, e := range all[:min(len(all), seenLogsMax)] {
		add := func(format string, file int, m record.Message) {
			name, text := quote.File(v.Files[file]), v.Quote(string(m.Text))
			if len(v.Cluster.Logs.Files[file].Endings) > 1 {
				name = strings.Replace(v.Quote(e.Writer), wording.Redacted, fmt.Sprint("writer ", i+1), 1) + " in " + name
			}
			if m.Line > 0 && text != wording.Redacted {
				claims = append(claims, Claim{Text: fmt.Sprintf(format, name, text), Lines: []Line{v.LineAt(reading.Position{File: file, Line: m.Line})}})
			}
		}
		if e.errorFile == e.lineFile && e.IsError() {
			add("The last line of %s is the error %s.", e.lineFile, e.Last)
			continue
		}
		add("The last error in %s is %s.", e.errorFile, e.Error)
		add("The last line of %s is %s.", e.lineFile, e.Last)
	}
	if more := len(all) - seenLogsMax; more > 0 {
		claims = append(claims, Claim{Text: "This list omits " + english.CountInProse(more, "log") + "."})
	}
	return claims
}

// noRaftError returns ErrNoRaft, joined with the last error and the last line of each file that contains an error.
func (r *Reader) noRaftError(o Options) error {
	v, done := wording.NewVoice(&analysis.Cluster{Logs: &r.logs}, o.Anonymous)
	defer done()
	all := []error{ErrNoRaft}
	for _, c := range describeEndings(v, func(file int) bool { return r.logs.Files[file].HasError() }) {
		all = append(all, errors.New(c.String()))
	}
	if len(all) == 1 {
		return ErrNoRaft
	}
	return errors.Join(all...)
}
