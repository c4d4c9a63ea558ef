package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// Limits for the list of unexplained lines.
const (
	unexplainedMax = 10
	fatalMax       = 5 // fatal errors, so that the most frequent lines have room
)

// listUnexplained lists the worrying lines that the report does not account for.
func (w *writer) listUnexplained() {
	rest, fatal := w.unexplained.dropped, 0
	for _, t := range w.unexplained.sorted() {
		if t.weight == weightFatal {
			fatal++
		}
		if len(w.to.Unexplained) == unexplainedMax || t.weight == weightFatal && fatal > fatalMax {
			rest += t.count
			continue
		}
		amount := count(t.count, "line") + " of a stack trace"
		switch t.weight {
		case weightFatal, weightError, weightWarning, weightInfo:
			amount = count(t.count, [...]string{"fatal error", "error", "warning", "info line"}[t.weight]) + ": " + w.wording(t)
		case weightUnknown:
			amount = count(t.count, "line") + " without a level: " + w.wording(t)
		}
		if w.unexplained.dropped > 0 {
			amount = "at least " + amount
		}
		c := Claim{Text: upper(amount)}
		for _, p := range t.places {
			c.Lines = append(c.Lines, Line{File: w.files[p.file], Number: p.line})
		}
		w.to.Unexplained = append(w.to.Unexplained, c)
	}
	if rest > 0 {
		w.to.Unexplained = append(w.to.Unexplained, w.claim(nil, "%s", upper(count(rest, "other line"))))
	}
}

// wording quotes the message of some lines, and their error.
func (w *writer) wording(t *tally) string {
	text := w.o.quote(phrase(t.message))
	if len(t.cause) > 0 {
		text += ", with the error " + w.o.quote(phrase(t.cause))
	}
	return text
}

func phrase(words []string) string {
	return strings.Join(slices.CompactFunc(slices.Clone(words), func(a, b string) bool { return a == varies && b == varies }), " ")
}

// mentionUnexplained says in the summary that the report is not the whole truth.
func (w *writer) mentionUnexplained(add func(Claim)) {
	if !w.unexplained.any() {
		return
	}
	all := w.unexplained.sorted()
	known, unknown := 0, w.unexplained.dropped
	for _, t := range all {
		if t.weight < weightUnknown {
			known += t.count
		} else {
			unknown += t.count
		}
	}
	var parts []string
	if known > 0 {
		parts = append(parts, count(known, "warning")+choose(known, " or error", " or errors"))
	}
	switch {
	case unknown > 0 && known > 0:
		parts = append(parts, count(unknown, "other line"))
	case unknown > 0:
		parts = append(parts, count(unknown, "line"))
	}
	text := fmt.Sprintf("The logs have %s that this report cannot explain.", list(parts))
	if len(all) > 0 && all[0].weight < weightUnknown && w.o.show(phrase(slices.Concat(all[0].message, all[0].cause))) != leftOut {
		which := "The most frequent one is"
		switch {
		case known+unknown == 1:
			which = "It is"
		case all[0].weight == weightFatal:
			which = "The worst one is"
		}
		text += fmt.Sprintf(" %s %s.", which, w.wording(all[0]))
	}
	add(Claim{Text: text})
}

// understood reports whether the report may reassure: it has read everything, there was a leader, and it
// accounts for every worrying line.
func (s *story) understood() bool {
	return len(s.reader.broken) == 0 && !s.reader.partial && len(s.reigns) > 0 && !s.unexplained.any()
}

// allClear says that there was no trouble, unless something leaves room for doubt.
func (w *writer) allClear(add func(Claim)) {
	drifts := slices.ContainsFunc(w.facts, func(f *fact.Fact) bool { return f.Kind == fact.ClockDiffers })
	if !w.understood() || len(w.to.Incidents) > 0 || drifts {
		return
	}
	var skipped []string
	for i, is := range w.reader.etcdsFiles() {
		if !is && w.reader.files[i].worries {
			skipped = append(skipped, quote.File(w.files[i]))
		}
	}
	switch n := len(skipped); {
	case n == 0:
		add(w.claim(nil, "There was no trouble."))
	case len(w.unlogged()) > 0: // It may be the missing log, in a form that we cannot read.
		add(w.claim(nil, "This report cannot read %s, so it may miss something.", listFiles(skipped)))
	default:
		add(w.claim(nil, "There was no trouble in the logs that this report can read. It skipped %s.", listFiles(skipped)))
	}
}
