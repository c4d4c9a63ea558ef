package view

import (
	"slices"

	"glassraft/core"
)

// TermRun is a run of consecutive entries of the same term.
type TermRun struct {
	Term  core.Term
	Count int
}

// TermRuns returns the terms of the log's entries, run-length encoded. There are far fewer
// runs than entries, which makes it cheap to compare logs after every event. Callers must
// not change the slice: the frame owns it.
func (l Log) TermRuns() []TermRun {
	if countEntries(l.runs) != len(l.Entries) {
		return extendTermRuns(nil, 0, l.Entries) // the log was not made by Capture
	}
	return l.runs
}

// extendTermRuns returns the term runs of entries. known holds the runs of an earlier version of the log, and unchanged
// is the number of leading entries that both versions share. Only the entries after those are read.
func extendTermRuns(known []TermRun, unchanged int, entries []Entry) []TermRun {
	if unchanged > 0 && unchanged == len(entries) && unchanged == countEntries(known) {
		return known
	}
	var runs []TermRun
	for left := unchanged; left > 0; {
		run := known[len(runs)]
		run.Count = min(run.Count, left)
		left -= run.Count
		runs = append(runs, run)
	}
	for _, e := range entries[unchanged:] {
		if last := len(runs) - 1; last >= 0 && runs[last].Term == e.ID.Term {
			runs[last].Count++
			continue
		}
		runs = append(runs, TermRun{e.ID.Term, 1})
	}
	return slices.Clip(runs)
}

// commonPrefixLength returns the number of leading entries that have the same IDs in both logs.
func commonPrefixLength(a, b *Log) int {
	if a.Compacted != b.Compacted {
		return 0
	}
	length := 0
	runsA, runsB := a.TermRuns(), b.TermRuns()
	for i := range min(len(runsA), len(runsB)) {
		if runsA[i].Term == runsB[i].Term {
			length += min(runsA[i].Count, runsB[i].Count)
		}
		if runsA[i] != runsB[i] {
			break
		}
	}
	return length
}

func countEntries(runs []TermRun) int {
	count := 0
	for _, run := range runs {
		count += run.Count
	}
	return count
}
