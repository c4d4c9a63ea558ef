package bench

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
)

// Platform pairs a Report with the name of the platform that it was measured on: native or wasm.
type Platform struct {
	Name string
	Report
}

// Print writes the results of the platforms side by side, next to the goals.
func Print(out io.Writer, platforms ...Platform) {
	fmt.Fprintln(out, "Events through Cluster.Do (without Frames), compared with a bare raft.RawNode loop that carries the same messages.")
	fmt.Fprintln(out, "The ratio is the time for the same proposals divided by that of the bare loop, as the median of all turns.")
	fmt.Fprintln(out, "The goal is at most 1.5 for Cluster.Do and 2.0 with checks. The rows in between add what every driver needs: copies of the messages, and a state machine.")
	printWorkloads(out, platforms)
	printHistory(out, platforms)
	printConditions(out, platforms)
	printStates(out, platforms)
}

func printWorkloads(out io.Writer, platforms []Platform) {
	w := newTable(out)
	fmt.Fprint(w, "nodes\t")
	for _, p := range platforms {
		fmt.Fprintf(w, "\t%s events/s\tns/message\tratio", p.Name)
	}
	fmt.Fprintln(w, "\t")
	for i, first := range platforms[0].Workloads {
		fmt.Fprintf(w, "%d\t%s", first.Nodes, first.Name)
		for _, p := range platforms {
			row := p.Workloads[i]
			fmt.Fprintf(w, "\t%.0f\t%.0f\t%.2f", row.EventsPerSecond, row.NsPerMessage, row.Ratio)
		}
		fmt.Fprintln(w, "\t")
	}
	w.Flush()
}

// printHistory prints the cost of virtual time and histories.
func printHistory(out io.Writer, platforms []Platform) {
	first := platforms[0].History
	fmt.Fprintf(out, "\nTime and histories: five nodes; a history of %d events of three clients at work, with checks.\n", first.Events)
	w := newTable(out)
	printHeader(w, platforms)
	for _, row := range []struct {
		name string
		of   func(HistoryResult) float64
		goal string
	}{
		{"idle virtual seconds per second", func(t HistoryResult) float64 { return t.IdleSpeed }, "1200 native, 300 wasm"},
		{"the same, asynchronous writes", func(t HistoryResult) float64 { return t.IdleSpeedAsync }, ""},
		{"seek, median ms", func(t HistoryResult) float64 { return t.SeekMedianMs }, ""},
		{"seek, 95th percentile ms", func(t HistoryResult) float64 { return t.SeekP95Ms }, "under 16 in wasm"},
		{"seek, maximum ms", func(t HistoryResult) float64 { return t.SeekMaxMs }, ""},
		{"branch at the last event, ms", func(t HistoryResult) float64 { return t.BranchMs }, "under 300 in wasm"},
		{fmt.Sprintf("MB of a history of %d events", first.LongEvents), func(t HistoryResult) float64 { return t.MemoryMB }, "under 150"},
		{"kB of that history when saved", func(t HistoryResult) float64 { return t.SavedKB }, ""},
	} {
		fmt.Fprint(w, row.name)
		for _, p := range platforms {
			fmt.Fprintf(w, "\t%.1f", row.of(p.History))
		}
		fmt.Fprintf(w, "\t%s\t\n", row.goal)
	}
	w.Flush()
}

// printConditions prints how the cost of a condition grows with the logs.
func printConditions(out io.Writer, platforms []Platform) {
	for i, first := range platforms[0].Conditions {
		fmt.Fprintf(out, "\nTime for a script with three nodes: %s.\n", first.Name)
		w := newTable(out)
		printHeader(w, platforms)
		for _, row := range []struct {
			name, format string
			of           func(ConditionResult) float64
			goal         string
		}{
			{fmt.Sprintf("ms to %d entries", first.ShortEntries), "%.0f", func(u ConditionResult) float64 { return u.ShortMs }, ""},
			{fmt.Sprintf("ms to %d entries", first.LongEntries), "%.0f", func(u ConditionResult) float64 { return u.LongMs }, ""},
			{"ratio", "%.1f", func(u ConditionResult) float64 { return u.Ratio }, "at most 12"},
		} {
			fmt.Fprint(w, row.name)
			for _, p := range platforms {
				fmt.Fprintf(w, "\t"+row.format, row.of(p.Conditions[i]))
			}
			fmt.Fprintf(w, "\t%s\t\n", row.goal)
		}
		w.Flush()
	}
}

func newTable(out io.Writer) *tabwriter.Writer {
	return tabwriter.NewWriter(out, 0, 0, 2, ' ', tabwriter.AlignRight)
}

func printHeader(w io.Writer, platforms []Platform) {
	var names []string
	for _, p := range platforms {
		names = append(names, p.Name)
	}
	fmt.Fprintf(w, "\t%s\tgoal\t\n", strings.Join(names, "\t"))
}
