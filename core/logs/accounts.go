package logs

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/timeline"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// Accounts reads logs and returns everything that the web app shows for each cluster: the report, the timeline, and the
// text of the cited lines. Replaced clusters (see Report.Replaced) come last. Accounts opens each source twice. If
// the logs say nothing about Raft, it returns an error that matches ErrNoRaft.
func Accounts(sources []Source) ([]*recording.Account, error) {
	sources = withUniqueNames(sources)
	r := NewReader()
	r.ReadAll(sources)
	current := analysis.Filter(r.analyse(), func(d *analysis.Cluster) bool { return d.Successor == nil })
	replaced := analysis.Filter(r.analyse(), func(d *analysis.Cluster) bool { return d.Successor != nil })
	all := analysis.Map(slices.Concat(current, replaced), r.account)
	if len(all) == 0 {
		errs := append(r.logs.ReadErrors, r.logs.NoLogs...)
		if errs = errs[:min(len(errs), listedReadErrorsMax)]; len(errs) > 0 && len(r.logs.Files) == 0 {
			return nil, unreadError{errors.Join(errs...)}
		}
		return nil, errors.Join(append(errs, r.noRaftError(Options{}))...)
	}
	addQuotes(all, sources, r.citedNames())
	return all, nil
}

// unreadError says why no log could be read. It matches ErrNoRaft in errors.Is, but omits the text of ErrNoRaft, which
// would distract from the real reason.
type unreadError struct{ error }

func (e unreadError) Unwrap() []error { return []error{e.error, ErrNoRaft} }

// withUniqueNames gives each source a unique name without its folder: the logs of all members are often
// called etcd.log.
func withUniqueNames(sources []Source) []Source {
	all := make([]Source, len(sources))
	taken, duplicates := map[string]bool{}, map[string]int{}
	for i, s := range sources {
		base := path.Base(quote.Escape(s.Name))
		for strings.HasSuffix(base, ".gz") { // A log may have been compressed twice.
			base = strings.TrimSuffix(base, ".gz")
		}
		s.Name = base
		for taken[s.Name] {
			duplicates[base]++
			s.Name = fmt.Sprintf("%s (%d)", base, duplicates[base]+1)
		}
		taken[s.Name] = true
		all[i] = s
	}
	return all
}

// account returns the complete result for a cluster, except the text of the cited lines.
func (r *Reader) account(cluster *analysis.Cluster) *recording.Account {
	scriptFor := func(g *analysis.LeaderGap) string { return writeScript(cluster, g, Options{}) }
	report := r.report(cluster, Options{})
	a := &recording.Account{
		Report:    report.passages(scriptFor),
		Basis:     strings.TrimSuffix(english.Count(cmp.Or(len(cluster.Sources), len(r.logs.Files)), "log")+", "+report.Date, ", "),
		Anonymous: r.report(cluster, Options{Anonymous: true}).String(),
	}
	v, done := wording.NewVoice(cluster, false)
	defer done()
	a.Recording, a.Chart = timeline.ForPage(v)
	if first := gapEndedByTerm(cluster, 0); len(cluster.Gaps) == 0 && len(report.Causes) == 0 && first != nil {
		a.Report[0].Script = scriptFor(first) // No leader was lost, so offer a script of the first election instead.
	}
	a.Text = a.Report.String()
	names := slices.Concat(a.Recording.Names, a.Chart.Rows)
	for i := range a.Report {
		a.Report[i].Title = capitaliseTitle(a.Report[i].Title, names)
	}
	return a
}

// capitaliseTitle capitalises a title, unless it begins with a member's name or a word that contains anything but
// letters.
func capitaliseTitle(title string, names []string) string {
	if word, _, _ := strings.Cut(title, " "); word == "" || strings.TrimFunc(word, unicode.IsLetter) != "" || slices.Contains(names, word) {
		return title
	}
	return say.Capitalise(title)
}

// Limits for the lines that an account quotes.
const (
	quotesMax     = 20_000
	quoteBytesMax = 2_000
)

// citedNames maps the full name of each log to the short name under which reports cite it.
func (r *Reader) citedNames() map[string]string {
	names := map[string]string{}
	for i, name := range wording.FileNames(&r.logs) {
		names[r.logs.Files[i].Name] = name
	}
	return names
}

// addQuotes reads the logs again and adds the text of each cited line to the accounts. If an account cites
// more than quotesMax lines, those in its report take priority over those in its timeline.
func addQuotes(accounts []*recording.Account, sources []Source, names map[string]string) {
	cited := map[recording.Line][]*recording.Account{}
	for _, a := range accounts {
		count := 0
		cite := func(lines []Line) {
			for _, l := range lines {
				if by := cited[l]; count < quotesMax && (len(by) == 0 || by[len(by)-1] != a) {
					cited[l] = append(by, a)
					count++
				}
			}
		}
		for _, p := range a.Report {
			cite(p.Lines)
		}
		for i := range a.Recording.Moments {
			cite(a.Recording.Moments[i].Lines)
		}
	}
	for _, s := range sources[:min(len(sources), reading.FilesMax)] {
		_ = s.read(func(from io.Reader) error { // The report already mentions logs that cannot be read.
			record.Walk(s.Name, from, func(name string, content io.Reader, err error) bool {
				if name = names[quote.Escape(name)]; err != nil || name == "" {
					return true
				}
				record.Lines(content, func(number int, text []byte) bool {
					line := Line{File: name, Number: number}
					for _, a := range cited[line] {
						a.Quotes = append(a.Quotes, recording.Quote{Line: line, Text: quote.Escape(english.ClipMiddle(quote.HideTokens(string(text)), quoteBytesMax))})
					}
					return true
				})
				return true
			})
			return nil
		})
	}
}
