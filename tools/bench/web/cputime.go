package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
)

// threadCounters are Chromium's counters for its main thread, with the names that we print.
// They measure the thread's own time, which doesn't grow when the machine is busy.
var threadCounters = []struct{ counter, name string }{
	{"ThreadTime", "main thread"},
	{"ScriptDuration", "scripts"},
	{"RecalcStyleDuration", "styles"},
	{"LayoutDuration", "layout"},
}

// readCounters reads the tab's counters, in seconds.
func readCounters(tab context.Context) (map[string]float64, error) {
	result, err := chromedp.Call(tab, performance.GetMetrics, cdp.Empty{})
	if err != nil {
		return nil, err
	}
	values := map[string]float64{}
	for _, m := range result.Metrics {
		values[m.Name] = m.Value
	}
	return values, nil
}

// addCPUTime adds the processor time between two readings of the counters to the result.
func (r *result) addCPUTime(before, after map[string]float64) {
	ms := func(counter string) float64 { return 1000 * (after[counter] - before[counter]) }
	var parts []string
	for _, s := range threadCounters {
		parts = append(parts, fmt.Sprintf("%s %.0f ms", s.name, ms(s.counter)))
	}
	r.Text += "\nprocessor: " + strings.Join(parts, ", ")
	r.Timings = append(r.Timings, timing{"processor time of the main thread", ms("ThreadTime")})
}
