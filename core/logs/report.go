package logs

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/advice"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/logs/recording"
	"glassraft/core/say/english"
)

// Options says how a report is written.
type Options struct {
	Anonymous bool // replaces the names of members, hosts and files, and quotes only etcd's fixed phrases
}

// Report explains what happened in one cluster.
type Report struct {
	Date      string     // the date of the first line, with its time zone: "18 December 2026, UTC"; empty if unknown
	Causes    []string   // the IDs of the problems found, such as "wal-damaged", the most important first
	Summary   []Claim    // the main points in a few sentences; the first gives the overall verdict
	Seen      []Claim    // how each member last started, and the last error and the last line of each log
	Incidents []Incident // sorted by time
	Omitted   int        // the number of less harmful incidents that were left out of Incidents
	// Unexplained lists the warnings, errors and unreadable lines that the report cannot explain: fatal
	// errors first, then the most frequent.
	Unexplained []Claim
	Leaders     []Claim  // the leader of each term, sorted by term
	Harmless    []Claim  // lines that look worse than they are
	Next        []Advice // what to do now, the most urgent first
	Unknown     []Claim  // what the logs cannot show
	Members     []Claim  // sentences that list the members, and say whose log is missing
	Roster      []Member // the members as structured data, sorted by name
	// Replaced is true if the logs later show the members in a different cluster, for example after a restore.
	// In that case, Next is empty.
	Replaced bool
}

// Incident is one occurrence in the report, such as a lost leader, with its explanation.
type Incident struct {
	When   string // the time as the logs show it, such as "16:06:15.340", or "" if the logs have no times
	Title  string
	Claims []Claim

	gap *analysis.LeaderGap // the period without a leader that the incident describes; nil for other incidents
}

// Claim is a sentence with the lines that prove it.
type Claim struct {
	Text   string // commands and log quotations appear between backticks, and contain no backticks or control characters
	Guess  bool   // the sentence is likely true, but the lines do not prove it
	Lines  []Line
	Status recording.Status // marks good news or a remaining risk; only meaningful in Report.Summary
}

// Line is the position of a line in a log file.
type Line = recording.Line

// Advice is a recommended next step. The first sentence of its text is a short instruction.
type Advice struct {
	Text   string
	Link   string // the URL of related documentation, usually etcd's; may be empty
	Lesson string // the URL fragment of a related lesson, such as "lesson.prevote"; may be empty
	// Destructive is true if the step is part of a repair that can destroy data. Earlier steps then recommend a
	// read-only check and a backup.
	Destructive bool
}

// Explain returns a report for each cluster in the logs, sorted by time. If none of the lines came from etcd or
// etcd/raft, it returns an error that matches ErrNoRaft. That error also quotes the last error and the last line of
// each file that contains an error.
func (r *Reader) Explain(o Options) ([]*Report, error) {
	all := analysis.Map(r.analyse(), func(an *analysis.Cluster) *Report { return r.report(an, o) })
	if len(all) == 0 {
		return nil, r.noRaftError(o)
	}
	return all, nil
}

// reportWriter writes the report about one cluster.
type reportWriter struct {
	*wording.Voice

	descriptions []description // one for each finding
	out          *Report
}

// report returns the report about one of the reader's clusters.
func (r *Reader) report(cluster *analysis.Cluster, o Options) *Report {
	v, done := wording.NewVoice(cluster, o.Anonymous)
	defer done()
	w := &reportWriter{Voice: v, out: &Report{Causes: slices.Clone(cluster.Causes)}}
	if cluster.Start > 0 {
		w.out.Date = fmt.Sprintf("%s, %s", wording.FormatDate(cluster.Start+cluster.Zone), v.ZoneName())
	}
	w.describeFindings()
	w.writeIncidents() // must come first, because the summary may list the incidents
	w.writeSummary()
	w.writeSeen()
	w.writeUnexplained()
	w.writeLeaders()
	w.writeHarmless()
	for _, s := range advice.For(v) {
		w.out.Next = append(w.out.Next, Advice{Text: s.Text, Link: s.Link, Lesson: s.Lesson, Destructive: s.Destroys != 0})
	}
	w.identifyMembers()
	w.writeUnknowns()
	w.writeFileNotes()
	w.out.Unknown = append(w.out.Unknown, r.Missing(o)...)
	w.writeMembers() // must come after every section that cites a line
	w.writeRoster()
	w.writeProgramNotes()
	w.markReplaced()
	w.out.dropRepeats()
	return w.out
}

// dropRepeats removes a sentence from an incident if it already appears in the summary or earlier in the incidents.
func (r *Report) dropRepeats() {
	said := map[string]bool{}
	for _, c := range r.Summary {
		said[c.Text] = true
	}
	for i := range r.Incidents {
		r.Incidents[i].Claims = slices.DeleteFunc(slices.Clone(r.Incidents[i].Claims), func(c Claim) bool {
			isRepeat := said[c.Text]
			said[c.Text] = true
			return isRepeat
		})
	}
}

// citedLinesMax limits the lines that a claim cites.
const citedLinesMax = 100

// claim formats a sentence that cites the log lines of proofs. It skips nil facts.
func (w *reportWriter) claim(proofs []*fact.Fact, format string, args ...any) Claim {
	c := Claim{Text: fmt.Sprintf(format, args...)}
	for _, f := range proofs {
		if len(c.Lines) == citedLinesMax {
			break
		}
		if f == nil {
			continue
		}
		if line := w.LineOf(f); !slices.Contains(c.Lines, line) {
			c.Lines = append(c.Lines, line)
		}
	}
	return c
}

func (w *reportWriter) guess(proofs []*fact.Fact, format string, args ...any) Claim {
	c := w.claim(proofs, format, args...)
	c.Guess = true
	return c
}

// String returns the report as text, which Markdown also displays well.
func (r *Report) String() string { return r.passages(nil).String() }

// String returns the sentence and the first lines that prove it.
func (c Claim) String() string { return c.passage(recording.Sentence).String() }

// String returns the advice with its links.
func (a Advice) String() string { return a.passage().String() }

// passages returns the report's passages in display order. script is optional: it generates the script that
// reproduces the election at the end of a gap.
func (r *Report) passages(script func(*analysis.LeaderGap) string) recording.Report {
	var all recording.Report
	add := func(p recording.Passage) { all = append(all, p) }
	section := func(title string) { add(recording.Passage{Kind: recording.Section, Text: title}) }
	list := func(title string, claims []Claim) {
		if len(claims) > 0 {
			section(title)
		}
		for _, c := range claims {
			add(c.passage(recording.Point))
		}
	}
	for _, c := range r.Summary {
		add(c.passage(recording.Summary))
	}
	if len(r.Next) > 0 {
		section("What to do now")
	}
	for _, a := range r.Next {
		add(a.passage())
	}
	list("What was seen", r.Seen)
	if len(r.Incidents) > 0 {
		title := "What happened"
		if r.Date != "" {
			title += " (" + r.Date + ")"
		}
		section(title)
	}
	for _, incident := range r.Incidents {
		title := recording.Passage{Kind: recording.Incident, When: incident.When, Title: incident.Title, Text: incident.Title}
		if title.When != "" {
			title.Text = title.When + " " + title.Title
		}
		if incident.gap != nil && incident.gap.After != nil && script != nil {
			title.Script = script(incident.gap)
		}
		add(title)
		for _, c := range incident.Claims {
			add(c.passage(recording.Sentence))
		}
	}
	if r.Omitted > 0 {
		text := fmt.Sprintf("%d less serious %s not shown.", r.Omitted, english.Choose(r.Omitted, "incident is", "incidents are"))
		add(recording.Passage{Kind: recording.Note, Text: text})
	}
	list("Lines that this report cannot explain", r.Unexplained)
	list("Leaders", r.Leaders)
	list("Lines that look worse than they are", r.Harmless)
	list("What these logs cannot show", r.Unknown)
	list("Members", r.Members)
	return all
}

func (c Claim) passage(kind recording.Kind) recording.Passage {
	return recording.Passage{Kind: kind, Text: c.Text, Guess: c.Guess, Status: c.Status, Lines: c.Lines}
}

func (a Advice) passage() recording.Passage {
	return recording.Passage{Kind: recording.Step, Text: a.Text, Link: a.Link, Lesson: a.Lesson}
}

// Member is a member of the cluster that appears in the logs.
type Member struct {
	Name   string
	ID     string // in hexadecimal; empty in an anonymous report
	HasLog bool   // its own log is among those that were read
}
