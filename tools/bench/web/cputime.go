package main

import (
	"context"
	"fmt"
	"slices"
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

// addCPUTime adds the processor time between two readings of the counters to the result, in total or for each frame.
func (r *result) addCPUTime(before, after map[string]float64, perFrame bool) {
	name, count := "processor time", 1
	if perFrame {
		name, count = "processor time for a frame", r.Frames
	}
	ms := func(counter string) float64 { return 1000 * (after[counter] - before[counter]) / float64(count) }
	var parts []string
	for _, s := range threadCounters {
		parts = append(parts, fmt.Sprintf("%s %.1f ms", s.name, ms(s.counter)))
	}
	r.Text += "\n" + name + ": " + strings.Join(parts, ", ")
	r.Timings = append(r.Timings, timing{name, ms("ThreadTime")})
}

const stepCount = 150

// addStepTimes runs a step again and again, and adds the main thread's time for one to the result.
func (r *result) addStepTimes(tab context.Context, step string) error {
	if _, err := evaluate(tab, "globalThis.measuredStep = async (i) => { "+step+" return i; };"); err != nil {
		return err
	}
	before, err := readCounters(tab)
	if err != nil {
		return err
	}
	var times []float64
	for i := range stepCount {
		if _, err := chromedp.Run(tab, chromedp.Evaluate[int](fmt.Sprintf("measuredStep(%d)", i), chromedp.EvalAwaitPromise)); err != nil {
			return err
		}
		after, err := readCounters(tab)
		if err != nil {
			return err
		}
		times = append(times, 1000*(after["ThreadTime"]-before["ThreadTime"]))
		before = after
	}
	r.addSpread("processor time for a step", times)
	return nil
}

const stopCount = 40

// addStopTimes steps from stop to stop, and adds the main thread's time for a step's longest frame to the result. The press counts
// towards the first frame.
func (r *result) addStopTimes(tab context.Context) error {
	if _, err := evaluate(tab, heldFramesJS); err != nil {
		return err
	}
	before, err := readCounters(tab)
	if err != nil {
		return err
	}
	longest := make([]float64, stopCount)
	for i := 0; i < stopCount; {
		isMoving, err := chromedp.Run(tab, chromedp.Evaluate[bool]("measuredFrame()", chromedp.EvalAwaitPromise))
		if err != nil {
			return err
		}
		after, err := readCounters(tab)
		if err != nil {
			return err
		}
		longest[i] = max(longest[i], 1000*(after["ThreadTime"]-before["ThreadTime"]))
		before = after
		if !isMoving {
			i++
		}
	}
	r.addSpread("processor time for a step's longest frame", longest)
	return nil
}

// addSpread adds the median and the 95th percentile of some times to the result.
func (r *result) addSpread(name string, times []float64) {
	slices.Sort(times)
	middle, high := median(times), times[len(times)*95/100]
	r.Text += fmt.Sprintf("\n%s: median %.1f, 95th percentile %.1f ms", name, middle, high)
	r.Timings = append(r.Timings, timing{name + ", median", middle}, timing{name + ", 95th percentile", high})
}
