package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// Limits for the list of unexplained lines.
const (
	listedUnexplainedMax = 10
	listedFatalErrorsMax = 5 // the maximum number of fatal errors in the list, to leave room for frequent warnings
)

// writeUnexplained lists the warnings that the report does not account for.
func (w *reportWriter) writeUnexplained() {
	rest, fatal := w.Cluster.Unexplained.Dropped, 0
	for _, t := range w.Cluster.Unexplained.Sorted() {
		if t.Severity == reading.SeverityFatal {
			fatal++
		}
		if len(w.out.Unexplained) == listedUnexplainedMax || t.Severity == reading.SeverityFatal && fatal > listedFatalErrorsMax {
			rest += t.Count
			continue
		}
		amount := english.CountInProse(t.Count, "line") + " of a stack trace"
		switch t.Severity {
		case reading.SeverityFatal, reading.SeverityError, reading.SeverityWarning, reading.SeverityInfo:
			amount = english.CountInProse(t.Count, [...]string{"fatal error", "error", "warning", "info line"}[t.Severity]) + ": " + w.quoteTemplate(t)
		case reading.SeverityUnknown:
			amount = english.CountInProse(t.Count, "line") + " without a log level: " + w.quoteTemplate(t)
		}
		if w.Cluster.Unexplained.Dropped > 0 {
			amount = "at least " + amount
		}
		c := Claim{Text: say.Capitalise(amount)}
		for _, p := range t.Positions {
			c.Lines = append(c.Lines, w.LineAt(p))
		}
		w.out.Unexplained = append(w.out.Unexplained, c)
	}
	if rest > 0 {
		w.out.Unexplained = append(w.out.Unexplained, w.claim(nil, "%s", say.Capitalise(english.CountInProse(rest, "other line"))))
	}
}

// quoteTemplate quotes the message and the error of a template, which represents lines that differ only in details such
// as numbers and addresses.
func (w *reportWriter) quoteTemplate(t *reading.TemplateCount) string {
	text := w.Quote(joinTemplateWords(t.Message))
	if len(t.Cause) > 0 {
		text += ", with the error " + w.Quote(joinTemplateWords(t.Cause))
	}
	return text
}

func joinTemplateWords(words []string) string {
	return strings.Join(slices.CompactFunc(slices.Clone(words), func(a, b string) bool { return a == reading.Wildcard && b == reading.Wildcard }), " ")
}

// mentionUnexplained says in the summary that there are warnings that the report cannot explain.
func (w *reportWriter) mentionUnexplained(add func(...Claim)) {
	if !w.Cluster.Unexplained.Any() {
		return
	}
	all := w.Cluster.Unexplained.Sorted()
	crashed := slices.ContainsFunc(w.Cluster.Findings, func(f *analysis.Finding) bool { return f.Rank == cause.Fatal }) // A crash explains a stack trace.
	withLevel, withoutLevel := 0, w.Cluster.Unexplained.Dropped
	for _, t := range all {
		switch {
		case t.Severity == reading.SeverityFatal && crashed: // The first error has been quoted, and the others follow from it.
		case t.Severity < reading.SeverityUnknown:
			withLevel += t.Count
		case t.Severity != reading.SeverityTrace || !crashed:
			withoutLevel += t.Count
		}
	}
	if withLevel+withoutLevel == 0 {
		return
	}
	var parts []string
	if withLevel > 0 {
		parts = append(parts, english.CountInProse(withLevel, "warning")+english.Choose(withLevel, " or error", " or errors"))
	}
	switch {
	case withoutLevel > 0 && withLevel > 0:
		parts = append(parts, english.CountInProse(withoutLevel, "other line"))
	case withoutLevel > 0:
		parts = append(parts, english.CountInProse(withoutLevel, "line"))
	}
	text := fmt.Sprintf("The logs contain %s that this report cannot explain.", say.List(parts))
	if len(all) > 0 && len(w.Cluster.Findings) == 0 && w.isWorthQuoting(all[0]) {
		which := "The most frequent message is"
		switch {
		case withLevel+withoutLevel == 1:
			which = "The message is"
		case all[0].Severity == reading.SeverityFatal:
			which = "The most serious message is"
		}
		text += fmt.Sprintf(" %s %s.", which, w.quoteTemplate(all[0]))
	}
	if w.Cluster.Logs.HasUnattributed {
		text += " A line that begins with its level in brackets may be from another program."
	}
	add(Claim{Text: text})
}

// isWorthQuoting reports whether the summary should quote t, the most important of the unexplained messages.
func (w *reportWriter) isWorthQuoting(t *reading.TemplateCount) bool {
	isAllThereIs := len(w.out.Summary) == 0 && t.Severity != reading.SeverityTrace
	return (t.Severity < reading.SeverityUnknown || isAllThereIs) && w.Sanitise(joinTemplateWords(slices.Concat(t.Message, t.Cause))) != wording.Redacted
}
