package figure16

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"

	"glassraft/core"
)

// variant is an alternative value for a parameter that the paper doesn't specify.
type variant struct {
	name   string
	change func(*Options) // modifies the default options; nil leaves them unchanged
}

// variants are the rows of the second table, for each range for which the paper gives a number.
var variants = []variant{
	{"as above", nil},
	{"equal logs", func(o *Options) { o.EqualLogs = true }},
	{"a round of 9 ms", func(o *Options) { o.Broadcast.Write = 8_600 }},
	{"0.2 ms each way, never varying", func(o *Options) { o.Broadcast = BroadcastTime{LatencyMin: 200, LatencyMax: 200, Write: 14_600} }},
	{"2 ms each way, write 11 ms", func(o *Options) { o.Broadcast = BroadcastTime{LatencyMin: 2_000, LatencyMax: 2_000, Write: 11_000} }},
	{"7.5 ms each way, no write", func(o *Options) { o.Broadcast = BroadcastTime{LatencyMin: 7_500, LatencyMax: 7_500} }},
	{"5 to 10 ms each way, no write", func(o *Options) { o.Broadcast = BroadcastTime{LatencyMin: 5_000, LatencyMax: 10_000} }},
	{"candidates write before they ask", func(o *Options) { o.Broadcast.WriteFirst = true }},
}

// Print runs all measurements and writes both tables. It returns the errors of Measure.
func Print(ctx context.Context, w io.Writer, o Options) error {
	b := o.Broadcast
	fmt.Fprintf(w, "Time without a leader after a crash, in ms of virtual time: five nodes, seed %d; messages take %v to %v, answers\n", o.Seed, b.LatencyMin, b.LatencyMax)
	fmt.Fprintf(w, "another %v for the disk write. The last column is the Raft paper's result (extended version, §9.3, Figure 16).\n\n", b.Write)
	results, err := printTimeoutRanges(ctx, w, o)
	if err != nil {
		return err
	}
	fmt.Fprint(w, explanation)
	return printVariants(ctx, w, o, results)
}

// explanation is printed between the two tables.
const explanation = `
Later: the election took more than one term. Hopeless: the first node to time out had a log too short to win. The library
restarts the election timer of a node that refuses a vote of a higher term, but the paper's servers did not. So nearly all
of these trials wait for a second timeout. The median of the others shows the results without that effect.

The same measurements with other choices, where the paper leaves something open:

`

// printTimeoutRanges writes the first table and returns the trials for each of the TimeoutRanges.
func printTimeoutRanges(ctx context.Context, w io.Writer, o Options) ([][]Trial, error) {
	var results [][]Trial
	tw := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(tw, "timeouts\ttrials\tmin\tmedian\tmean\tp95\tmax\tlater\thopeless\tmedian of the others\tpaper\t")
	for _, s := range TimeoutRanges() {
		trials, err := Measure(ctx, s, o)
		if err != nil {
			return nil, fmt.Errorf("%v: %w", s, err)
		}
		results = append(results, trials)
		sum := Summarize(Downtimes(trials))
		fair := slices.DeleteFunc(slices.Clone(trials), isHopeless)
		fairMedian := Summarize(Downtimes(fair)).Median
		fmt.Fprintf(tw, "%v\t%d\t", s, len(trials))
		printMillis(tw, o, sum.Min, sum.Median, sum.Mean, sum.P95, sum.Max)
		fmt.Fprintf(tw, "%.0f%%\t%.0f%%\t", 100*Fraction(trials, tookSeveralTerms), 100*Fraction(trials, isHopeless))
		printMillis(tw, o, fairMedian)
		fmt.Fprintf(tw, "%s\t\n", s.Published)
	}
	return results, tw.Flush()
}

// printVariants writes the second table. results are the trials of the first one.
func printVariants(ctx context.Context, w io.Writer, o Options, results [][]Trial) error {
	tw := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(tw, "\ttimeouts\tmin\tmedian\tmean\tmax\tlater\tpaper\t")
	for i, s := range TimeoutRanges() {
		if s.Published == "" {
			continue
		}
		for _, v := range variants {
			trials, changed := results[i], o
			if v.change != nil {
				v.change(&changed)
				var err error
				trials, err = Measure(ctx, s, changed)
				if errors.Is(err, ErrNoStableLeader) {
					fmt.Fprintf(tw, "%s\t%v\tno leader lasts\t\t\t\t\t%s\t\n", v.name, s, s.Published)
					continue
				}
				if err != nil {
					return fmt.Errorf("%s, %v: %w", v.name, s, err)
				}
			}
			sum := Summarize(Downtimes(trials))
			fmt.Fprintf(tw, "%s\t%v\t", v.name, s)
			printMillis(tw, o, sum.Min, sum.Median, sum.Mean, sum.Max)
			fmt.Fprintf(tw, "%.0f%%\t%s\t\n", 100*Fraction(trials, tookSeveralTerms), s.Published)
		}
	}
	return tw.Flush()
}

func tookSeveralTerms(t Trial) bool { return t.Terms != 1 }
func isHopeless(t Trial) bool       { return t.Hopeless }

// formatMillis formats a time in milliseconds. A trial without a new leader took longer than the limit, so
// its time gets a ">".
func formatMillis(t core.Time, o Options) string {
	if t >= o.DowntimeMax {
		return fmt.Sprintf(">%d", o.DowntimeMax/core.Millisecond)
	}
	return fmt.Sprintf("%.0f", float64(t)/float64(core.Millisecond))
}

// printMillis prints each time as a cell of a table.
func printMillis(w io.Writer, o Options, times ...core.Time) {
	for _, t := range times {
		fmt.Fprint(w, formatMillis(t, o), "\t")
	}
}
