package logs

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// harmless lists lines that frighten people without need.
func (w *writer) harmless() {
	add := func(c Claim) { w.to.Harmless = append(w.to.Harmless, c) }
	var late []*fact.Fact
	lateLines, allLate, longest := 0, 0, record.Time(0)
	requests, slowest := 0, record.Time(0)
	var old []*fact.Fact
	proofs, explains := w.proofs(), map[*fact.Fact]bool{}
	for _, g := range w.gaps {
		for _, f := range g.proofs {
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
		case f.Kind == fact.Ignored && !explains[f], f.Kind == fact.Refused && w.tooLate(f):
			old = append(old, f)
		}
	}
	doubted := w.unexplained.kinds
	if requests > 0 && slowest < record.Second && !doubted[fact.SlowRequest] && !doubted[fact.SlowAnswer] {
		add(w.claim(nil, "\"Took too long\", %s: no request took longer than %s. etcd reports everything above 100 ms.", times(requests), length(slowest)))
	}
	if len(late) > 0 && !doubted[fact.LateHeartbeat] {
		which := ""
		if lateLines < allLate { // The others were written when a leader was lost.
			which = fmt.Sprintf(", %d of %d lines", lateLines, allLate)
		}
		add(w.claim(late, "\"Failed to send out heartbeat on time\"%s: at most %s late, and no member lost its leader over it. The line blames a slow disk, whatever the reason.", which, length(longest)))
	}
	if len(old) > 0 && len(w.reigns) > 0 {
		add(w.claim(old, "\"Ignored MsgVote\" or \"rejected MsgVote\" after an election, also with MsgPreVote: a member that has a leader does not vote for another. Old requests can arrive late, and all at once."))
	}
	for _, f := range w.facts {
		if f.Kind == fact.Started && len(w.reigns) > 0 && f.At > w.reigns[0].from+record.Second {
			add(w.claim([]*fact.Fact{f}, "After its start at %s, %s repeats old terms and member changes with new times. It reads them from its disk or from the leader.", w.clock(f.At, f.Coarse), w.byID[f.Member].name))
			break
		}
	}
}

// tooLate reports whether a refusal answers the request of a candidate that has already won.
func (s *story) tooLate(f *fact.Fact) bool {
	r := s.leaderAt(f.At - record.Millisecond)
	return r != nil && r.term >= f.Term && f.At > r.from
}

// moments are the seconds in which members wrote something.
type moments map[moment]bool

type moment struct {
	who    fact.ID
	second record.Time
}

// proofs returns when members wrote the lines that explain the loss of a leader.
func (s *story) proofs() moments {
	all := moments{}
	for _, g := range s.gaps {
		for _, f := range g.proofs {
			all[moment{f.Member, f.At / record.Second}] = true
		}
	}
	return all
}

// near reports whether a fact belongs to one of these lines. etcd writes one for each peer.
func (m moments) near(f *fact.Fact) bool {
	second := f.At / record.Second
	return m[moment{f.Member, second}] || m[moment{f.Member, second - 1}] || m[moment{f.Member, second + 1}]
}

// unknown says what the logs cannot show, so that nobody takes silence for health.
func (w *writer) unknown() {
	add := func(format string, args ...any) {
		c := w.claim(nil, format, args...)
		if len(w.to.Unknown) < incidentsMax && !slices.ContainsFunc(w.to.Unknown, func(o Claim) bool { return o.Text == c.Text }) {
			w.to.Unknown = append(w.to.Unknown, c)
		}
	}
	var doubts []string
	who := map[string][]string{} // by doubt
	for _, a := range w.absences {
		d := a.doubt()
		if who[d] == nil {
			doubts = append(doubts, d)
		}
		if !slices.Contains(who[d], a.who.name) {
			who[d] = append(who[d], a.who.name)
		}
	}
	for _, d := range doubts {
		if d != "" {
			add(d, list(who[d]))
		}
	}
	for _, g := range w.gaps {
		switch g.cause {
		case causeNoQuorum:
			if len(g.absent) == 0 {
				add("Whether the members that %s could not reach were down or cut off.", g.before.leader.name)
			}
		case causeDisk:
			add("What made the disk slow. Writes of less than a second leave no line, though they do almost as much harm.")
		case causePause:
			add("What froze the process: a signal, a frozen virtual machine or swapping, for example.")
		}
	}
	if slices.ContainsFunc(w.lonely, func(l *lonely) bool { return w.alone(l)-l.from > w.patience }) {
		add("When exactly a member was cut off: it notices one election timeout later, and from etcd 3.5 the others may say nothing at all.")
	}
	if len(w.outages) > 0 {
		add("How many requests failed in all: etcd logs only some of those that waited long.")
	}
	if silent := w.unlogged(); len(silent) > 0 {
		add("What %s saw: %s missing.", list(silent), choose(len(silent), "its log is", "their logs are"))
	}
}

// unlogged returns the members whose logs are missing.
func (w *writer) unlogged() (names []string) {
	for _, m := range w.members {
		if !m.logged {
			names = append(names, m.name)
		}
	}
	return names
}

// doubt says what is not known of the end of a process, with %s for the member; "" if nothing is.
func (a *absence) doubt() string {
	switch {
	case a.died != nil || a.silent:
		return ""
	case a.signal != nil:
		return "Who or what sent the stop signal to %s, and why."
	case a.last == nil:
		return "Whether %s stopped on purpose, and why."
	case a.answered():
		return "Why %s stopped: killed, out of memory or an error whose text went elsewhere."
	}
	return "Why %s stopped: killed, out of memory, a power cut or an error whose text went elsewhere."
}
