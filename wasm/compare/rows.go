package compare

import (
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/narration/situation"
)

// Row is one figure, measured on both sides.
type Row struct {
	Name    say.Text
	About   say.Text // what it measures
	Cells   [2]Cell
	Verdict say.Text // what the repeats say about the changed side; empty if they say nothing
	Differs bool     // the repeats show a clear difference, or a safety violation
}

// Cell is a figure on one side.
type Cell struct {
	Text   say.Text // the median of the repeats
	Detail say.Text // their range, or why there is no value; may be empty
	Place  Place    // where it happens in the example or, for a violation that the example lacks, in a repeat
}

// results holds all pairs of an experiment.
type results struct {
	*experiment
	example pair
	repeats []pair
	counted []pair // the repeats in which all actions kept their meaning
}

func newResults(x *experiment, pairs []pair) results {
	r := results{experiment: x, example: pairs[Example], repeats: pairs[Example+1:]}
	r.counted = slices.DeleteFunc(slices.Clone(r.repeats), func(p pair) bool { return !p.keptMeaning() })
	return r
}

// canTell reports whether enough repeats count for a verdict.
func (r results) canTell() bool { return len(r.counted) >= repeatsMin }

func count[T any](list []T, holds func(T) bool) (n int) {
	for _, each := range list {
		if holds(each) {
			n++
		}
	}
	return n
}

// trends returns the trend of each figure, the most important first. If too few repeats count, the example stands in for
// them, so no difference is consistent. If the example doesn't count either, there are no figures.
func (r results) trends() []trend {
	pairs := r.counted
	switch {
	case r.canTell():
	case r.example.keptMeaning():
		pairs = []pair{r.example}
	default:
		return nil
	}
	return mapped(figuresOf(r.actions), func(f figure) trend { return trendOf(f, pairs) })
}

// rows returns the table. It leaves out a figure that is always zero or unknown, except for the outage.
func (r results) rows(trends []trend) []Row {
	var clear, others []Row
	for _, t := range trends {
		row := Row{Name: t.name, About: t.about, Verdict: t.verdict(), Differs: t.isClear()}
		if timeout := r.example.tallies[Original].clientTimeout; t.name == outage.name && timeout > 0 {
			row.About = say.Sentences(row.About, say.Fill("On both sides, a client waits up to {time} for an answer, which can hide a shorter outage.", situation.Duration(timeout)))
		}
		for side := range row.Cells {
			row.Cells[side] = t.cell(side)
			if r.example.keptMeaning() {
				row.Cells[side].Place = Place{Example, side, t.read(r.example.tallies[side]).event}
			}
		}
		switch {
		case row.Differs:
			clear = append(clear, row)
		case !t.isAlwaysZero() || t.name == outage.name:
			others = append(others, row)
		}
	}
	unsafe := r.safetyRows()
	if len(unsafe) == 0 {
		others = append(others, Row{Name: "Safety violations", About: aboutSafety, Cells: [2]Cell{{Text: "none found"}, {Text: "none found"}}})
	}
	return slices.Concat(unsafe, clear, others)
}
