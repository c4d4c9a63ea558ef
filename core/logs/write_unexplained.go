package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/say"
)

// Limits for the list of unexplained lines.
const (
	listedUnexplainedMax = 10
	listedFatalErrorsMax = 5 // the maximum number of fatal errors in the list, to leave room for frequent warnings
)

// writeUnexplained lists the warnings that the report does not account for.
func (w *reportWriter) writeUnexplained() {
	rest, fatal := w.unexplained.dropped, 0
	for _, t := range w.unexplained.sorted() {
		if t.severity == severityFatal {
			fatal++
		}
		if len(w.out.Unexplained) == listedUnexplainedMax || t.severity == severityFatal && fatal > listedFatalErrorsMax {
			rest += t.count
			continue
		}
		amount := english.CountInProse(t.count, "line") + " of a stack trace"
		switch t.severity {
		case severityFatal, severityError, severityWarning, severityInfo:
			amount = english.CountInProse(t.count, [...]string{"fatal error", "error", "warning", "info line"}[t.severity]) + ": " + w.quoteTemplate(t)
		case severityUnknown:
			amount = english.CountInProse(t.count, "line") + " without a level: " + w.quoteTemplate(t)
		}
		if w.unexplained.dropped > 0 {
			amount = "at least " + amount
		}
		c := Claim{Text: say.Capitalise(amount)}
		for _, p := range t.positions {
			c.Lines = append(c.Lines, w.lineAt(p))
		}
		w.out.Unexplained = append(w.out.Unexplained, c)
	}
	if rest > 0 {
		w.out.Unexplained = append(w.out.Unexplained, w.claim(nil, "%s", say.Capitalise(english.CountInProse(rest, "other line"))))
	}
}

// quoteTemplate quotes the message and the error of a template.
func (w *reportWriter) quoteTemplate(t *templateCount) string {
	text := w.quote(joinTemplateWords(t.message))
	if len(t.cause) > 0 {
		text += ", with the error " + w.quote(joinTemplateWords(t.cause))
	}
	return text
}

func joinTemplateWords(words []string) string {
	return strings.Join(slices.CompactFunc(slices.Clone(words), func(a, b string) bool { return a == wildcard && b == wildcard }), " ")
}

// mentionUnexplained says in the summary that there are warnings that the report cannot explain.
func (w *reportWriter) mentionUnexplained(add func(Claim)) {
	if !w.unexplained.any() {
		return
	}
	all := w.unexplained.sorted()
	crashed := slices.ContainsFunc(w.findings, func(f *finding) bool { return f.rank == cause.Fatal }) // which accounts for a stack trace
	known, unknown := 0, w.unexplained.dropped
	for _, t := range all {
		switch {
		case t.severity == severityFatal && crashed: // The first error has been quoted, and the others follow from it.
		case t.severity < severityUnknown:
			known += t.count
		case t.severity != severityTrace || !crashed:
			unknown += t.count
		}
	}
	if known+unknown == 0 {
		return
	}
	var parts []string
	if known > 0 {
		parts = append(parts, english.CountInProse(known, "warning")+english.Choose(known, " or error", " or errors"))
	}
	switch {
	case unknown > 0 && known > 0:
		parts = append(parts, english.CountInProse(unknown, "other line"))
	case unknown > 0:
		parts = append(parts, english.CountInProse(unknown, "line"))
	}
	text := fmt.Sprintf("The logs have %s that this report cannot explain.", say.List(parts))
	if len(all) > 0 && len(w.findings) == 0 && w.isWorthQuoting(all[0]) {
		which := "The most frequent one is"
		switch {
		case known+unknown == 1:
			which = "It is"
		case all[0].severity == severityFatal:
			which = "The worst one is"
		}
		text += fmt.Sprintf(" %s %s.", which, w.quoteTemplate(all[0]))
	}
	add(Claim{Text: text})
}

// writeAllClear says that the logs show no trouble, unless something leaves room for doubt.
func (w *reportWriter) writeAllClear(add func(Claim)) {
	if !w.allowsAllClear() || len(w.out.Incidents) > 0 || len(w.findings) > 0 {
		return
	}
	var skipped []string
	for i, is := range w.reader.filesFromEtcd() {
		if !is && w.reader.files[i].hasWarnings {
			skipped = append(skipped, quote.File(w.files[i]))
		}
	}
	switch n := len(skipped); {
	case n == 0 && !w.hasEtcdServer():
		add(w.claim(nil, "The raft lines show no trouble."))
	case n == 0 && !w.isComplete():
		add(w.claim(nil, "These lines show no trouble, but they are only a part of the cluster's logs."))
	case n == 0:
		add(w.claim(nil, "These logs show no trouble."))
	case len(w.membersWithoutLog()) > 0: // A skipped file may be a missing member's log in an unknown format.
		add(w.claim(nil, "This report cannot read %s, so it may miss something.", listFiles(skipped)))
	default:
		add(w.claim(nil, "The logs that this report can read show no trouble. It skipped %s.", listFiles(skipped)))
	}
}

// isWorthQuoting reports whether the summary should quote the most important of the unexplained lines.
func (w *reportWriter) isWorthQuoting(t *templateCount) bool {
	isAllThereIs := len(w.out.Summary) == 0 && t.severity != severityTrace
	return (t.severity < severityUnknown || isAllThereIs) && w.sanitise(joinTemplateWords(slices.Concat(t.message, t.cause))) != redacted
}
