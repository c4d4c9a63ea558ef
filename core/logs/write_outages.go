package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// impact says in the summary which requests failed, and whether they were applied after all.
func (w *writer) impact() (claims []Claim) {
	if len(w.outages) == 0 && !w.understood() { // The other lines may be about failed requests.
		return nil
	}
	if len(w.outages) == 0 {
		return []Claim{w.claim(nil, "These logs show no failed request, but etcd logs only some of them.")}
	}
	worst := slices.MaxFunc(w.outages, func(a, b *outage) int { return cmp.Compare(len(a.failed), len(b.failed)) })
	begin, when := "At least", ""
	if n := len(w.outages); n > 1 {
		begin = fmt.Sprintf("Requests failed in %d periods. In the worst, at least", n)
	}
	if w.end > 0 {
		when = fmt.Sprintf(" between %s and %s", w.clock(worst.from, true), w.clock(worst.to, true))
	}
	what, through := w.whatFailed(worst)
	claims = append(claims, w.claim(worst.failed, "%s %s failed%s%s.", begin, what, when, through))
	if n := len(worst.written); n > 0 {
		claims = append(claims, w.claim(worst.written, "%s.", writtenAfterAll(n)))
	}
	return claims
}

// outage explains which requests failed, and what happened to them.
func (w *writer) outage(o *outage) Incident {
	what, _ := w.whatFailed(o)
	i := Incident{When: w.clock(o.from, o.failed[0].Coarse), Title: fmt.Sprintf("at least %s failed", what)}
	add := func(c ...Claim) { i.Claims = append(i.Claims, c...) }
	them := "any of them took effect after all. Check before you repeat one."
	if len(o.failed) == 1 {
		them = "it took effect after all. Check before you repeat it."
	} else if w.end > 0 {
		i.Title += " until " + w.clock(o.to, true)
	}
	all := w.byMember(o)
	for _, by := range all {
		add(w.failures(by, len(all) == 1))
	}
	switch {
	case len(o.written) > 0:
		add(w.claim(o.written, "%s, so a write that fails may still take effect.", writtenAfterAll(len(o.written))))
	case requestNoun(o.failed) != "read":
		add(w.claim(nil, "These logs do not show whether %s", them))
	}
	if o != w.outages[len(w.outages)-1] {
		return i
	}
	longest := slices.MaxFunc(o.failed, func(a, b *fact.Fact) int { return cmp.Compare(a.Took, b.Took) }).Took
	log := w.byID[all[0][0].Member]
	if len(all) > 1 {
		log = nil
	}
	add(w.over(log, o.to, longest, "failed "+requestNoun(o.failed), "there may be more")...)
	return i
}

func writtenAfterAll(n int) string {
	if n == 1 {
		return "The key of at least one of them was written after all"
	}
	return fmt.Sprintf("The keys of at least %d of them were written after all", n)
}

// byMember returns the failed requests of an outage for each member that they went through. Those
// through an unknown member come last.
func (w *writer) byMember(o *outage) (all [][]*fact.Fact) {
	for _, m := range append(w.members[:len(w.members):len(w.members)], &member{}) {
		var through []*fact.Fact
		for _, f := range o.failed {
			if f.Member == m.id {
				through = append(through, f)
			}
		}
		if len(through) > 0 {
			all = append(all, through)
		}
	}
	return all
}

// whatFailed writes "4 writes through etcd-1" or, if they went through several members, "5 writes"
// and ": 4 through etcd-1 and one through etcd-2".
func (w *writer) whatFailed(o *outage) (what, through string) {
	all := w.byMember(o)
	what = count(len(o.failed), requestNoun(o.failed))
	if len(all) == 1 {
		return what + w.through(all[0][0]), ""
	}
	var parts []string
	for _, by := range all {
		number, _, _ := strings.Cut(count(len(by), ""), " ")
		parts = append(parts, number+w.through(by[0]))
	}
	return what, ": " + list(parts)
}

func (w *writer) through(f *fact.Fact) string {
	if m := w.byID[f.Member]; m != nil {
		return " through " + m.name
	}
	return ""
}

// failures says how long the clients of one member waited without an answer. If there is no other member, the
// title has already said which requests failed.
func (w *writer) failures(failed []*fact.Fact, titled bool) Claim {
	first, last := failed[0], failed[len(failed)-1]
	shortest, longest := first.Took, first.Took
	for _, f := range failed {
		shortest, longest = min(shortest, f.Took), max(longest, f.Took)
	}
	text := upper(count(len(failed), requestNoun(failed))) + w.through(first)
	switch {
	case titled && len(failed) == 1:
		text = "It"
	case titled:
		text = "They"
	}
	text += " failed"
	switch {
	case longest == 0:
	case length(shortest) == length(longest):
		text += " after " + length(longest)
	default:
		text += " after up to " + length(longest)
	}
	if len(failed) > 1 {
		text += ", the last one"
	}
	return w.claim(failed, "%s at %s.", text, w.clock(last.At, last.Coarse))
}

// requestNoun returns "write" or "read" if all requests are of that kind.
func requestNoun(requests []*fact.Fact) string {
	all := func(kinds ...fact.Kind) bool {
		return !slices.ContainsFunc(requests, func(f *fact.Fact) bool { return !slices.Contains(kinds, f.Kind) })
	}
	switch {
	case all(fact.FailedRead, fact.BrokenRead):
		return "read"
	case all(fact.FailedWrite):
		return "write"
	}
	return "request"
}

// over says whether something may go on that the log of a member (nil: any log) last showed at a
// moment. what is the noun for it. Another one needs some time to show, so an earlier end of the log proves nothing.
func (w *writer) over(m *member, last, needs record.Time, what, doubt string) []Claim {
	if w.end == 0 {
		return nil
	}
	end, log, shows, its := w.end, "these logs end", "These logs show", "their"
	if m != nil && len(m.runs) > 0 {
		end, log = m.runs[len(m.runs)-1].to, fmt.Sprintf("the log of %s ends", m.name)
		shows, its = fmt.Sprintf("The log of %s shows", m.name), "its"
	}
	switch rest := end - last; {
	case rest >= needs:
		return []Claim{w.claim(nil, "%s no other %s in %s last %s.", shows, what, its, length(rest))}
	case rest < record.Millisecond:
		return []Claim{w.claim(nil, "%s there, so %s.", upper(log), doubt)}
	default:
		return []Claim{w.claim(nil, "%s %s later, so %s.", upper(log), length(rest), doubt)}
	}
}
