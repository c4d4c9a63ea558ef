package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
)

// timingPair holds the timings of the baseline page and of the current page, in the same order.
type timingPair [2][]timing

// compare measures two pages alternately, so that other load affects both equally, and prints their times side by side.
func compare(allocator context.Context, before, now string, chosen []measurement, turns int) error {
	fmt.Printf("Medians of %d turns, in ms unless stated. A ratio below 1 means that the page is better now.\n", turns)
	fmt.Printf("%-52s %8s %8s  ratio (lowest to highest)\n", "", "before", "now")
	urls := [...]string{before, now}
	for _, m := range chosen {
		done := make([]timingPair, turns)
		for i := range done {
			for _, page := range []int{i % 2, 1 - i%2} { // Neither page always goes first.
				r, err := measure(allocator, urls[page], m)
				if err != nil {
					return fmt.Errorf("%s: %w", m.name, err)
				}
				done[i][page] = r.Timings
			}
		}
		fmt.Println(m.name)
		printComparison(os.Stdout, done)
	}
	return nil
}

// printComparison prints a line for each timing: both medians, and the median and range of the pairwise ratios.
func printComparison(out io.Writer, turns []timingPair) {
	for i, f := range turns[0][0] {
		var before, now, ratios []float64
		for _, t := range turns {
			before = append(before, t[0][i].Ms)
			now = append(now, t[1][i].Ms)
			ratios = append(ratios, t[1][i].Ms/t[0][i].Ms)
		}
		fmt.Fprintf(out, "  %-50s %8.1f %8.1f  %.2f (%.2f to %.2f)\n",
			f.Name, median(before), median(now), median(ratios), slices.Min(ratios), slices.Max(ratios))
	}
}

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}
