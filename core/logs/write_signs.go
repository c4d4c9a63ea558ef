package logs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
)

// signFindings returns a finding for each row of the table of causes that some line shows, in the table's order.
func (w *reportWriter) signFindings() (all []*finding) {
	byRow := map[uint16][]*fact.Fact{}
	for _, f := range w.signs {
		byRow[f.Sign] = append(byRow[f.Sign], f)
	}
	told := map[cause.Topic]cause.Rank{} // the rank of the finding that stands for each topic
	for _, row := range slices.Sorted(maps.Keys(byRow)) {
		slices.SortStableFunc(byRow[row], func(a, b *fact.Fact) int { return cmp.Compare(w.timeOf(a), w.timeOf(b)) })
		found, topic := w.signFinding(byRow[row]), byRow[row][0].Cause().Topic
		if rank, is := told[topic]; is && topic != 0 && rank <= found.rank {
			found.rank = cause.Symptom
		} else if !found.over {
			told[topic] = found.rank
		}
		all = append(all, found)
	}
	return all
}

// signFinding writes the finding for the lines of one row, which must be sorted by time.
func (w *reportWriter) signFinding(lines []*fact.Fact) *finding {
	first, last := lines[0], lines[len(lines)-1]
	row := first.Cause()
	found := &finding{id: row.ID, rank: row.Rank, at: w.timeOf(first), over: w.isOver(lines)}
	count := 0
	for _, f := range lines {
		count += int(f.Count)
		if m := w.byID[f.Member]; m != nil && !slices.Contains(found.members, m) {
			found.members = append(found.members, m)
		}
	}
	fill := w.placeholders(lines)
	says := w.claim(lines, "%s", fill(row.Says))
	when := ""
	switch from, to := w.formatTime(found.at, true), w.formatTime(w.timeOf(last), true); {
	case found.at == 0:
	case from == to:
		when = " at " + from
	default:
		when = fmt.Sprintf(" between %s and %s", from, to)
	}
	evidence := w.claim(lines, "The logs have %s about it%s: %s.", english.CountInProse(count, "line"), when, w.options.quote(first.Quote))
	found.summary = []Claim{says}
	found.incident = Incident{When: unknownTime, Title: strings.TrimSuffix(says.Text, "."), Claims: []Claim{evidence}}
	if found.at > 0 {
		found.incident.When = w.formatTime(found.at, first.Coarse)
	}
	if found.over {
		found.summary = append(found.summary, w.claim([]*fact.Fact{last}, "The last sign of that is at %s; the logs go on without it.", w.formatTime(w.timeOf(last), true)))
		return found
	}
	for _, step := range row.Remedy {
		advice := Advice{Text: fill(step.Text)}
		if step.Docs != "" {
			advice.Link = etcdDocs + step.Docs
		}
		found.advice = append(found.advice, advice)
	}
	return found
}

// timeOf returns the time of a fact by the cluster's clock. alignClocks doesn't correct secondary facts.
func (an *analysis) timeOf(f *fact.Fact) record.Time {
	if m := an.byID[f.Member]; m != nil && f.Kind.IsSecondary() {
		return f.At - m.clockOffset
	}
	return f.At
}

// isOver reports whether the logs show that a trouble has ended: a later line says so, or each member that had a fatal error has
// since joined its cluster.
func (an *analysis) isOver(lines []*fact.Fact) bool {
	topic, end := lines[0].Cause().Topic, an.timeOf(lines[len(lines)-1])
	if slices.ContainsFunc(an.signs, func(f *fact.Fact) bool { return f.Cause().Ends && f.Cause().Topic == topic && an.timeOf(f) > end }) {
		return true
	}
	last := map[fact.ID]record.Time{}
	for _, f := range lines {
		last[f.Member] = an.timeOf(f)
	}
	for id, at := range last {
		m := an.byID[id]
		if m == nil || at == 0 || !slices.ContainsFunc(factsBetween(m.facts, at+1, an.end), func(f *fact.Fact) bool { return f.Kind == fact.Published }) {
			return false
		}
	}
	return lines[0].Cause().Rank == cause.Fatal
}

// listedNamesMax limits the members that a sentence names.
const listedNamesMax = 5

// placeholders returns a function that fills in the placeholders of a row's sentence from its lines.
func (w *reportWriter) placeholders(lines []*fact.Fact) func(string) string {
	var writers, peers []string
	add := func(names *[]string, name string) {
		if name != "" && len(*names) < listedNamesMax && !slices.Contains(*names, name) {
			*names = append(*names, name)
		}
	}
	longest := record.Time(0)
	for _, f := range lines {
		add(&writers, w.writerName(f))
		add(&peers, w.memberName(f.Peer))
		longest = max(longest, f.Took)
	}
	took := "too long"
	if longest > 0 {
		took = formatDuration(longest)
	}
	member, peer := cmp.Or(english.List(writers), "this member"), cmp.Or(english.List(peers), "a peer")
	replacer := strings.NewReplacer("{member}", member, "{peer}", peer, "{took}", took)
	return func(text string) string {
		name := strings.HasPrefix(text, "{member}") && len(writers) > 0 && !strings.HasPrefix(member, "the ") || strings.HasPrefix(text, "{peer}") && len(peers) > 0
		if text = replacer.Replace(text); name { // A name keeps its small letter.
			return text
		}
		return english.Capitalise(text)
	}
}

// memberName returns the name of a member, or else its id. It returns "" if the report has neither, or may not show the id.
func (w *reportWriter) memberName(id fact.ID) string {
	switch m := w.byID[id]; {
	case m != nil:
		return m.name
	case id == 0 || w.options.Anonymous:
		return ""
	}
	return fmt.Sprintf("%x", id)
}

// writerName says who wrote a line, even if no line has that member's id. It returns "" if there is only one writer, without a name.
func (w *reportWriter) writerName(f *fact.Fact) string {
	if m := w.byID[f.Member]; m != nil {
		return m.name
	}
	s := w.reader.streams[f.Stream]
	name := s.writer
	if named := s.latest[fact.Named]; named != nil && !s.mixed {
		name, _, _ = strings.Cut(named.Text, "\n")
	}
	switch {
	case name != "default" && name != "" && isName(name) && !w.options.Anonymous:
		return name
	case len(w.files) > 1:
		return "the member that wrote " + quote.File(w.files[s.file])
	}
	return ""
}
