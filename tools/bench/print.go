package bench

import (
	"fmt"
	"io"
	"text/tabwriter"
)

// Run measures the engine, and prints each result as soon as it has it. platform is the heading.
func Run(out io.Writer, platform string) {
	fmt.Fprintf(out, "== %s ==\n\n", platform)
	fmt.Fprintln(out, "Events through Cluster.Do (without Frames), compared with a bare raft.RawNode loop that carries the same messages.")
	fmt.Fprintln(out, "The ratio is the time for the same proposals divided by that of the bare loop, as the median of all turns.")
	fmt.Fprintln(out, "The goal is at most 1.5 for Cluster.Do and 2.0 with checks. The rows in between add what every driver needs: copies of the messages, and a state machine.")
	printWorkloads(out, measureWorkloads(3))
	printWorkloads(out, measureWorkloads(5))
	printHistory(out, measureHistory())

	fmt.Fprintf(out, "\nTime for a script with three nodes, up to %d and up to %d entries. The goal is a ratio of at most 12.\n", shortEntries, longEntries)
	fmt.Fprintln(out, "  short ms   long ms  ratio")
	for _, s := range conditionScripts {
		printCondition(out, s.measure())
	}

	fmt.Fprintf(out, "\nEvery order of up to %d events of three nodes, with one election each and one request:\n", statesDepth)
	fmt.Fprintf(out, "  %d different states, which must be the same on every platform\n\n", countStates())
}

func printWorkloads(out io.Writer, rows []workloadResult) {
	w := newTable(out)
	fmt.Fprintln(w, "nodes\t\tevents/s\tns/message\tratio\t")
	for _, row := range rows {
		fmt.Fprintf(w, "%d\t%s\t%.0f\t%.0f\t%.2f\t\n", row.Nodes, row.Name, row.EventsPerSecond, row.NsPerMessage, row.Ratio)
	}
	w.Flush()
}

// printHistory prints the cost of virtual time and histories.
func printHistory(out io.Writer, h historyResult) {
	fmt.Fprintf(out, "\nTime and histories: five nodes; a history of %d events of three clients at work, with checks.\n", h.Events)
	w := newTable(out)
	fmt.Fprintln(w, "\t\tgoal\t")
	for _, row := range []struct {
		name  string
		value float64
		goal  string
	}{
		{"idle virtual seconds per second", h.IdleSpeed, "1200 native, 300 wasm"},
		{"the same, asynchronous writes", h.IdleSpeedAsync, ""},
		{"seek, median ms", h.SeekMedianMs, ""},
		{"seek, 95th percentile ms", h.SeekP95Ms, "under 16 in wasm"},
		{"seek, maximum ms", h.SeekMaxMs, ""},
		{"branch at the last event, ms", h.BranchMs, "under 300 in wasm"},
		{fmt.Sprintf("MB of a history of %d events", h.LongEvents), h.MemoryMB, "under 150"},
		{"kB of that history when saved", h.SavedKB, ""},
	} {
		fmt.Fprintf(w, "%s\t%.1f\t%s\t\n", row.name, row.value, row.goal)
	}
	w.Flush()
}

// printCondition prints how the cost of a condition grows with the logs. Its columns have fixed widths, so that a row
// needn't wait for the next.
func printCondition(out io.Writer, c conditionResult) {
	fmt.Fprintf(out, "%10.0f%10.0f%7.1f  %s\n", c.ShortMs, c.LongMs, c.LongMs/c.ShortMs, c.Name)
}

func newTable(out io.Writer) *tabwriter.Writer {
	return tabwriter.NewWriter(out, 0, 0, 2, ' ', tabwriter.AlignRight)
}
