package logview

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"glassraft/core"
	"glassraft/core/logs/recording"
	"glassraft/core/say"
	"glassraft/core/view"
)

// Reports holds the analysis of the most recently opened logs, which can be about several clusters. The zero value
// holds no logs. Events are numbered from 1, and event 0 is the time before the first.
type Reports struct {
	Passage int    // the passage whose log lines are expanded, from 1; 0 if none
	Opened  uint64 // a bit set of the expanded incidents; see incidentBit

	accounts []*recording.Account
	labels   []string // a display name for each cluster
	chosen   int      // index of the cluster that is shown
}

// Decode parses an answer of wasm/worker.
func Decode(answer []byte) (Reports, error) {
	accounts, err := recording.Decode(answer)
	if err == nil && len(accounts) == 0 {
		err = recording.ErrDamaged
	}
	m := Reports{accounts: accounts}
	m.labelClusters()
	return m, err
}

// labelClusters names each cluster by the time of its first incident: 16:08, or 18 Dec 16:08 if the days differ.
func (m *Reports) labelClusters() {
	for i := range m.accounts {
		of := Reports{accounts: m.accounts[i : i+1]}
		clock := of.Clock(of.MainIncident())
		if minute, _, hasSeconds := strings.CutLast(clock, ":"); hasSeconds && !slices.Contains(m.labels, minute) {
			clock = minute
		}
		if clock == "" || slices.Contains(m.labels, clock) {
			clock = say.Fill("Cluster {number}", i+1)
		}
		m.labels = append(m.labels, clock)
	}
}

// ChooseChangedCluster selects the first cluster that is new or different compared with the reports in before, since
// the user has just added its logs. If there is no such cluster, it keeps the earlier selection.
func (m *Reports) ChooseChangedCluster(before *Reports) {
	same := func(a, b *recording.Account) bool {
		x, y := a.Recording.Moments, b.Recording.Moments
		return len(x) == len(y) && (len(x) == 0 || slices.Equal(x[0].Lines, y[0].Lines))
	}
	for i, a := range m.accounts {
		if !slices.ContainsFunc(before.accounts, func(b *recording.Account) bool { return same(a, b) }) {
			m.chosen = i
			return
		}
	}
	m.chosen = min(before.chosen, len(m.accounts)-1)
}

// Clusters returns how many clusters the logs are about; 0 if there are no logs.
func (m *Reports) Clusters() int { return len(m.accounts) }

// Cluster returns the number of the cluster that is shown, from 1.
func (m *Reports) Cluster() int { return m.chosen + 1 }

// Label returns a cluster's display name, which is usually the time of its first incident. Clusters count from 1.
func (m *Reports) Label(cluster int) string { return m.labels[cluster-1] }

// Choose selects the cluster with the given number, from 1. It returns false if there is no such cluster.
func (m *Reports) Choose(cluster int) bool {
	if cluster < 1 || cluster > len(m.accounts) {
		return false
	}
	m.chosen = cluster - 1
	return true
}

func (m *Reports) account() *recording.Account { return m.accounts[m.chosen] }

// Report returns the report about the cluster.
func (m *Reports) Report() recording.Report { return m.account().Report }

// Basis says what the report is based on.
func (m *Reports) Basis() string { return m.account().Basis }

// Chart returns the report's timeline.
func (m *Reports) Chart() *recording.Chart { return &m.account().Chart }

// HasPicture reports whether the logs say enough about any member for a picture of the cluster.
func (m *Reports) HasPicture() bool {
	moments := m.account().Recording.Moments
	for i := range moments {
		if moments[i].State.KnowsRole {
			return true
		}
	}
	return false
}

// EventAt returns the last event at or before a time of the chart, or 0 if there is none.
func (m *Reports) EventAt(at core.Time) int {
	moments := m.account().Recording.Moments
	return sort.Search(len(moments), func(i int) bool { return moments[i].At > at })
}

// IsOpened reports whether an incident is expanded. passage is the number of the incident's title.
func (m *Reports) IsOpened(passage int) bool { return m.Opened&m.incidentBit(passage) != 0 }

// incidentBit returns the bit in Opened of the incident that a passage belongs to. A report has fewer incidents than Opened has bits.
func (m *Reports) incidentBit(passage int) uint64 {
	bit := uint64(1)
	for _, p := range m.Report()[:passage] {
		if p.Kind == recording.Incident {
			bit <<= 1
		}
	}
	return bit
}

// openMainIncident collapses everything except the main incident, which is the one that cites the verdict's first log
// line. If no incident does, it expands the first incident.
func (m *Reports) openMainIncident() {
	m.Passage, m.Opened = 0, 1<<1
	report := m.Report()
	for i, p := range report {
		if p.Kind == recording.Sentence && len(report[0].Lines) > 0 && slices.Contains(p.Lines, report[0].Lines[0]) {
			m.Opened = m.incidentBit(i)
			return
		}
	}
}

// Text returns the report as text. If anonymous is set, it omits the names of members, hosts and files. page is the web
// app's URL, which is used in links to lessons.
func (m *Reports) Text(anonymous bool, page string) string {
	text := m.account().Text
	if anonymous {
		text = m.account().Anonymous
	}
	parts := strings.Split(text, "`")
	for i := 0; i < len(parts); i += 2 { // The odd parts are quotations from the logs, which must not change.
		parts[i] = strings.ReplaceAll(parts[i], recording.Page+"#", page+"#")
	}
	return strings.Join(parts, "`")
}

// Quote returns the text of a line, or "" if it is unknown.
func (m *Reports) Quote(line recording.Line) string { return m.account().Quote(line) }

// Total returns the number of events.
func (m *Reports) Total() int { return len(m.account().Recording.Moments) }

// Frame returns what is known after an event.
func (m *Reports) Frame(event int) *view.Frame { return m.account().Recording.Frame(event - 1) }

// Clock returns the time of an event in the logs, such as 16:06:15.340. If the logs cover several days, the date
// comes first.
func (m *Reports) Clock(event int) string {
	if event == 0 {
		return ""
	}
	return m.account().Recording.Moments[event-1].Clock
}

// TimeOfDay returns the time of an event without the date, for places with little room.
func (m *Reports) TimeOfDay(event int) string {
	clock := m.Clock(event)
	return clock[max(strings.IndexByte(clock, ':')-len("16"), 0):]
}

// Explain explains an event, with the log lines that are the evidence for it.
func (m *Reports) Explain(event int) view.Explanation {
	if event == 0 {
		return view.Explanation{Sentence: say.Text("The logs begin after this.")}
	}
	moment := &m.account().Recording.Moments[event-1]
	x := view.Explanation{Sentence: moment.Sentence, Changes: Changes(m.Frame(event-1), m.Frame(event))}
	for _, l := range moment.Lines {
		x.Source = l.String()
		x.Raft = append(x.Raft, m.Quote(l))
	}
	return x
}

// Step returns the event at from+by, clamped to the recording; by may be negative. If toMilestone is set, it continues
// in the same direction to an important event, such as a change of role or term (see history.Mark.Matters).
func (m *Reports) Step(from, by int, toMilestone bool) int {
	to := from + by
	for toMilestone && to > 0 && to < m.Total() && !m.account().Recording.Moments[to-1].Mark.Matters() {
		to += cmp.Compare(by, 0)
	}
	return min(max(to, 0), m.Total())
}

// EventOf returns the event that a passage is about, or 0 if there is none. For an incident's title, it uses the
// sentences below the title. Passages are numbered from 1.
func (m *Reports) EventOf(passage int) int {
	report := m.Report()
	for i := passage - 1; i < len(report) && (i == passage-1 || report[i].Kind == recording.Sentence); i++ {
		if moment := m.account().Recording.MomentOf(report[i].Lines); moment >= 0 {
			return moment + 1
		}
		if report[i].Kind != recording.Incident && report[i].Kind != recording.Sentence {
			break
		}
	}
	return 0
}

// MainIncident returns the event of the main incident, which is the incident that the report's summary explains. If
// there is no main incident, it returns the event of the earliest incident, or the last event if there are no
// incidents.
func (m *Reports) MainIncident() int {
	report, first := m.Report(), m.Total()
	headline := slices.IndexFunc(report, func(p recording.Passage) bool { return len(p.Lines) > 0 })
	for i, p := range report {
		switch p.Kind {
		case recording.Sentence:
			if slices.Contains(p.Lines, report[headline].Lines[0]) {
				return m.EventOf(headline + 1)
			}
		case recording.Incident:
			if event := m.EventOf(i + 1); event > 0 {
				first = min(first, event)
			}
		}
	}
	return first
}
