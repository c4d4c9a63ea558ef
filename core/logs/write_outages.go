package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// summariseOutages says which requests failed.
func (w *reportWriter) summariseOutages() Claim {
	worst := slices.MaxFunc(w.Cluster.Outages, func(a, b *analysis.Outage) int { return cmp.Compare(len(a.Failed), len(b.Failed)) })
	begin, when := "At least", ""
	if n := len(w.Cluster.Outages); n > 1 {
		begin = fmt.Sprintf("Requests failed during %d periods. In the worst period, at least", n)
	}
	if w.Cluster.End > 0 {
		when = fmt.Sprintf(" between %s and %s", w.FormatTime(worst.From, true), w.FormatTime(worst.To, true))
	}
	requests, through := w.describeFailures(worst)
	return w.claim(worst.Failed, "%s %s failed%s%s.", begin, requests, when, through)
}

// outageIncident explains which requests failed, and what happened to them.
func (w *reportWriter) outageIncident(o *analysis.Outage) Incident {
	requests, _ := w.describeFailures(o)
	i := Incident{When: w.FormatTime(o.From, o.Failed[0].Coarse), Title: fmt.Sprintf("at least %s failed", requests)}
	add := func(c ...Claim) { i.Claims = append(i.Claims, c...) }
	them := "any of these requests took effect anyway. Check before you retry them."
	if len(o.Failed) == 1 {
		them = "the request took effect anyway. Check before you retry it."
	} else if w.Cluster.End > 0 {
		i.Title += ", the last at " + w.FormatTime(o.To, true)
	}
	all := w.failuresByMember(o)
	for _, by := range all {
		add(w.explainFailures(by, len(all) == 1))
	}
	switch {
	case len(o.AppliedAnyway) > 0:
		add(w.claim(o.AppliedAnyway, "%s, so a write that fails may still take effect.", appliedWritesPhrase(len(o.AppliedAnyway))))
	case wording.RequestNoun(o.Failed) != "read":
		add(w.claim(nil, "These logs do not show whether %s", them))
	}
	return i
}

func byDuration(a, b *fact.Fact) int { return cmp.Compare(a.Took, b.Took) }

func appliedWritesPhrase(n int) string {
	if n == 1 {
		return "The key of at least one failed write was written anyway"
	}
	return fmt.Sprintf("The keys of at least %d failed writes were written anyway", n)
}

// failuresByMember groups the failed requests of an outage by the member that received them. Those of
// an unknown member come last.
func (w *reportWriter) failuresByMember(o *analysis.Outage) (all [][]*fact.Fact) {
	for _, m := range append(w.Cluster.Members[:len(w.Cluster.Members):len(w.Cluster.Members)], &analysis.Member{}) {
		through := analysis.Filter(o.Failed, func(f *fact.Fact) bool { return f.Member == m.ID })
		if len(through) > 0 {
			all = append(all, through)
		}
	}
	return all
}

// describeFailures returns a phrase for the failed requests, such as "4 writes through etcd-1". If they
// went through several members, it returns the total ("5 writes") and a breakdown (": 4 through etcd-1 and
// one through etcd-2").
func (w *reportWriter) describeFailures(o *analysis.Outage) (requests, through string) {
	all := w.failuresByMember(o)
	requests = english.CountInProse(len(o.Failed), wording.RequestNoun(o.Failed))
	if len(all) == 1 {
		return requests + w.throughPhrase(all[0][0]), ""
	}
	var parts []string
	for _, by := range all {
		number := english.Choose(len(by), "one", strconv.Itoa(len(by)))
		parts = append(parts, number+cmp.Or(w.throughPhrase(by[0]), " through an unknown member"))
	}
	return requests, ": " + say.List(parts)
}

func (w *reportWriter) throughPhrase(f *fact.Fact) string {
	if m := w.Cluster.ByID[f.Member]; m != nil {
		return " through " + m.Name
	}
	return ""
}

// explainFailures says how long the clients of one member waited without an answer. If titled is set, the
// incident's title already names the requests, and the sentence uses a pronoun.
func (w *reportWriter) explainFailures(failed []*fact.Fact, titled bool) Claim {
	first, last := failed[0], failed[len(failed)-1]
	shortest, longest := slices.MinFunc(failed, byDuration).Took, slices.MaxFunc(failed, byDuration).Took
	text := say.Capitalise(english.CountInProse(len(failed), wording.RequestNoun(failed))) + w.throughPhrase(first)
	switch {
	case titled && len(failed) == 1:
		text = "The " + wording.RequestNoun(failed)
	case titled:
		text = "The " + wording.RequestNoun(failed) + "s"
	}
	format, waited := "%[1]s failed at %[3]s%[2]s.", ""
	switch {
	case longest == 0:
	case wording.FormatDuration(shortest) == wording.FormatDuration(longest):
		waited = " after waiting " + wording.FormatDuration(longest)
	default:
		waited = " after waiting up to " + wording.FormatDuration(longest)
	}
	if len(failed) > 1 {
		format = "%s failed%s, the last of them at %s."
	}
	return w.claim(failed, format, text, waited, w.FormatTime(last.At, last.Coarse))
}
