package logs

import (
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
)

// writeHarmless lists the lines that look alarming but are not.
func (w *reportWriter) writeHarmless() {
	add := func(c Claim) { w.out.Harmless = append(w.out.Harmless, c) }
	var late []*fact.Fact
	lateLines, allLate, longest := 0, 0, record.Time(0)
	requests, slowest := 0, record.Time(0)
	var old []*fact.Fact
	proofs, explains := w.gapEvidenceSeconds(), map[*fact.Fact]bool{}
	for _, g := range w.gaps {
		for _, f := range g.evidence {
			explains[f] = true
		}
	}
	for _, f := range w.facts {
		switch {
		case f.Kind == fact.SlowRequest:
			requests, slowest = requests+int(f.Count), max(slowest, f.Took)
		case f.Kind == fact.LateHeartbeat:
			allLate += int(f.Count)
			if !proofs.near(f) {
				late, lateLines, longest = append(late, f), lateLines+int(f.Count), max(longest, f.Took)
			}
		case f.Kind == fact.IgnoredVoteRequest && !explains[f], f.Kind == fact.RefusedVote && w.isLateVoteRejection(f):
			old = append(old, f)
		}
	}
	doubted := w.unexplained.kinds
	if requests > 0 && slowest < record.Second && !doubted[fact.SlowRequest] && !doubted[fact.SlowResponse] {
		add(w.claim(nil, "\"Took too long\", %s: no request took longer than %s. %s reports everything above 100 ms.", formatOccurrences(requests), formatDuration(slowest), w.programName()))
	}
	if len(late) > 0 && !doubted[fact.LateHeartbeat] {
		which := ""
		if lateLines < allLate { // The remaining lines coincide with a lost leader, so they are not harmless.
			which = fmt.Sprintf(", %d of %d lines", lateLines, allLate)
		}
		add(w.claim(late, "\"Failed to send out heartbeat on time\"%s: at most %s late, and no member lost its leader over it. The line blames a slow disk, whatever the reason.", which, formatDuration(longest)))
	}
	if len(old) > 0 && len(w.leaderships) > 0 {
		add(w.claim(old, "\"Ignored MsgVote\" or \"rejected MsgVote\" after an election, also with MsgPreVote: a member that has a leader does not vote for another. Old requests can arrive late, and all at once."))
	}
	for _, f := range w.facts {
		if f.Kind == fact.Started && len(w.leaderships) > 0 && f.At > w.leaderships[0].from+record.Second {
			add(w.claim([]*fact.Fact{f}, "After its start at %s, %s repeats old terms and member changes with new times. It reads them from its disk or from the leader.", w.formatTime(f.At, f.Coarse), w.byID[f.Member].name))
			break
		}
	}
}

// isLateVoteRejection reports whether a refusal answers the request of a candidate that has already won.
func (w *reportWriter) isLateVoteRejection(f *fact.Fact) bool {
	r := w.leaderAt(f.At - record.Millisecond)
	return r != nil && r.term >= f.Term && f.At > r.from
}

// memberSeconds is a set of (member, second) pairs, each of which says that the member logged a line in
// that second.
type memberSeconds map[memberSecond]bool

type memberSecond struct {
	member fact.ID
	second record.Time
}

// gapEvidenceSeconds returns the seconds in which members wrote the lines that explain the loss of a
// leader.
func (w *reportWriter) gapEvidenceSeconds() memberSeconds {
	all := memberSeconds{}
	for _, g := range w.gaps {
		for _, f := range g.evidence {
			all[memberSecond{f.Member, f.At / record.Second}] = true
		}
	}
	return all
}

// near reports whether the set has the fact's member with the same or an adjacent second. This catches the
// copies of a line that etcd logs once for each peer.
func (m memberSeconds) near(f *fact.Fact) bool {
	second := f.At / record.Second
	return m[memberSecond{f.Member, second}] || m[memberSecond{f.Member, second - 1}] || m[memberSecond{f.Member, second + 1}]
}

// writeUnknowns lists what the logs cannot show, so that readers don't mistake silence for health.
func (w *reportWriter) writeUnknowns() {
	add := func(format string, args ...any) {
		c := w.claim(nil, format, args...)
		if len(w.out.Unknown) < incidentsMax && !slices.ContainsFunc(w.out.Unknown, func(o Claim) bool { return o.Text == c.Text }) {
			w.out.Unknown = append(w.out.Unknown, c)
		}
	}
	for _, missing := range w.missingParts() {
		add("%s", missing)
	}
	var doubts []string
	who := map[string][]string{} // the members that each open question is about
	for _, a := range w.absences {
		d := openQuestion(a)
		if w.cannotRun(a.member) && a.last != nil && a.isUnaccounted() && a.ending != endSudden {
			continue
		}
		if who[d] == nil {
			doubts = append(doubts, d)
		}
		if !slices.Contains(who[d], a.member.name) {
			who[d] = append(who[d], a.member.name)
		}
	}
	for _, d := range doubts {
		if d != "" {
			add(d, say.List(who[d]))
		}
	}
	for _, g := range w.gaps {
		switch g.cause {
		case causeNoQuorum:
			if len(g.absences) == 0 && !g.planned {
				add("Whether the members that %s could not reach were down or cut off.", g.before.leader.name)
			}
		case causeDisk:
			add("What made the disk slow. Writes of less than a second leave no line, though they do almost as much harm.")
		case causePause:
			add("What froze the process: a signal, a frozen virtual machine or swapping, for example.")
		}
	}
	if w.isEtcd() && slices.ContainsFunc(w.leaderless, w.isIsolation) {
		add("When exactly a member was cut off: it notices one election timeout later, and from etcd 3.5 the others may say nothing at all.")
	}
	if len(w.outages) > 0 {
		add("How many requests failed in all: %s logs only some of those that waited long.", w.programName())
	}
	if silent := w.membersWithoutLog(); len(silent) > 0 {
		add("What %s saw: %s missing.", namesOf(silent), english.Choose(len(silent), "its log is", "their logs are"))
	}
}

// openQuestion returns a format string that says what the logs leave unknown about a stopped process, with
// %s for the member's name. It returns "" if there is nothing to say.
func openQuestion(a *absence) string {
	switch {
	case a.failed() || a.timedOut() || a.ending == endRemoval:
		return ""
	case a.unseen():
		return "Whether %s ran at that address before."
	case a.ending == endSignal:
		return "Who or what sent the stop signal to %s, and why."
	case a.ending != endSudden:
		return "Whether %s stopped on purpose, and why."
	case a.hostWasUp():
		return "Why %s stopped: killed, out of memory or an error whose text went elsewhere."
	}
	return "Why %s stopped: killed, out of memory, a power cut or an error whose text went elsewhere."
}
